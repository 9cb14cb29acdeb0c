/** A program that follows the manual of the last published release keeps working. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { gitOutput } from '../../../../src/platform/process/git-output.ts';
import type { Gossip } from '../../../library/template/index.ts';
import { ROOT, rumor, rumorHere, COMMANDS } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import { readDocument } from '../../../../src/course/content/read-document.ts';
import { quotesIn } from '../../verify/quotes/quotes.ts';

const RELEASE = '63e74378';
/** The first library with application stores, whose keys a running cluster may still hold. */
const FIRST_STORES = 'ee62a0a2';

const released = (file: string) => gitOutput(ROOT, ['show', `${RELEASE}:${file}`])!;
const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1]!);

const isInManual = (name: string) => /^(README|WORKSHOP|(docs|incidents|steps)\/.*)\.md$/.test(name);

function manual() {
  const files = gitOutput(ROOT, ['ls-tree', '-r', '--name-only', RELEASE])!.split('\n');
  return files.filter(isInManual).map(released).join('\n');
}

/** The commands whose output today's manual quotes. `verify` runs them, and compares that output. */
function quotedCommands() {
  const pages = gitOutput(ROOT, ['ls-files'])!.split('\n').filter(isInManual);
  const quotes = pages.flatMap((page) => quotesIn(readDocument(ROOT, page)));
  return new Set(quotes.map(({ lines }) => lines[0]!.replace('$ node rumor ', '')));
}

/** The examples of these commands, except for usage lines, and those that need a shell or a file of the reader's. */
function examplesOf(commands: string) {
  const lines = captures(manual(), new RegExp(`^(?:\\$ )?node rumor ((?:${commands})\\b.*?)(?: {2}.*| #.*)?$`, 'gm'));
  return [...new Set(lines)].filter((line) => !/[[<|>"]|--scenario (?!incidents)/.test(line));
}

/** The path of every key in a JSON value, such as `.reports[].step`. */
function keysIn(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((each) => keysIn(each, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => [`${path}.${key}`, ...keysIn(child, `${path}.${key}`)]);
}

test('every command, flag and npm script of that manual exists', async () => {
  const sections = released('docs/commands.md').split(/^## /m).slice(1);
  const documented = sections.filter((section) => section.includes(`node rumor ${section.split('\n')[0]}`));
  expect(documented.length).toBeGreaterThan(25);
  for (const section of documented) {
    const name = section.split('\n')[0]!;
    const help = await (name in COMMANDS ? rumorHere : rumor)([name, '--help']);
    const flags = captures(section, /^\| `(--[\w-]+)/gm);
    expect(captures(help.stdout, /^ +(--[\w-]+)/gm), name).toEqual(expect.arrayContaining(flags));
  }
  const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const wereThere = JSON.parse(released('package.json')).scripts;
  const shown = captures(manual(), /npm run ([\w:-]+)/g).filter((name) => name in wereThere);
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(shown));
});

async function expectToRun(examples: readonly string[]) {
  expect(examples).not.toEqual([]);
  const workshop = Workshop.fresh();
  for (const line of examples) {
    const onSolutions = line.startsWith('play') && !line.includes('--code') ? ['--code', 'solutions'] : [];
    const { code, stderr } = await workshop.run(...line.split(' '), ...onSolutions);
    // A wrong answer to a puzzle exits with 1.
    expect(code, `${line}\n${stderr}`).toBeLessThan(line.startsWith('play') ? 1 : 2);
  }
}

describe("that manual's simulations, puzzles and incidents", () => {
  const examples = examplesOf('play|liar|incident');
  const quoted = quotedCommands();

  test("the examples that today's manual does not quote run", async () => {
    expect(examples.length).toBeGreaterThan(70);
    await expectToRun(examples.filter((line) => !quoted.has(line)));
  });

  test("the examples that today's manual quotes run", { tags: 'thorough' }, async () => {
    await expectToRun(examples.filter((line) => quoted.has(line)));
  });
});

test('JSON output has every key that the release prints', async () => {
  const workshops = [Workshop.at(RELEASE), Workshop.fresh()];
  const commands = [
    'play 7 --code solutions --write 0=a@1 --kill 17@2 --restart 17@9 --loss 0.3 --duplicate 0.1 --rounds 12',
    'lab push-pull --code solutions --trials 1',
    'cluster --code solutions --nodes 2 --round 100 --rounds 2',
    'grade steps --steps 1 --shard 1/1',
    'bench sim --nodes 10',
  ];
  for (const command of commands) {
    const [before, now] = await Promise.all(
      workshops.map(async (workshop) => {
        const { stdout } = await workshop.run(...command.split(' '), '--json');
        const values = stdout.startsWith('{\n') ? [stdout] : stdout.trim().split('\n');
        return [...new Set(values.flatMap((json) => keysIn(JSON.parse(json))))];
      }),
    );
    expect(now, command).toEqual(expect.arrayContaining(before!));
  }
});

async function exportLibrary(workshop: Workshop) {
  const folder = join(temporaryFolder(), 'my-gossip');
  const measures = (await workshop.run('take-home', '--help')).stdout.includes('--no-measure');
  const exported = await workshop.run(
    'take-home',
    folder,
    '--code',
    'solutions',
    ...(measures ? ['--no-measure'] : []),
  );
  expect(exported.code, exported.stderr).toBe(0);
  const library = await import(pathToFileURL(join(folder, 'dist', 'index.js')).href);
  return async (name: string, peers: readonly Gossip[]): Promise<Gossip> => {
    const seeds = peers.map(({ address }) => address);
    const member = await library.join({ name, seeds, secret: 'for tests', round: 100 });
    onTestFinished(() => member.leave());
    return member;
  };
}

test.each([RELEASE, 'b41020be', '805260d0', FIRST_STORES])(
  'a cluster of the library of %s is upgraded one member at a time',
  async (commit) => {
    const [startOld, startNew] = await Promise.all([Workshop.at(commit), Workshop.fresh()].map(exportLibrary));
    const names = ['anna', 'ben', 'cleo'];
    const members: Gossip[] = [];
    for (const name of names) members.push(await startOld!(name, members));
    const everywhere = (read: (member: Gossip) => unknown, value: unknown) =>
      expect.poll(() => members.map(read)).toEqual(names.map(() => value));
    members[0]!.store('likes').set('total', '3');
    members[0]!.set('gone', 'soon');
    await everywhere((member) => member.get('gone'), 'soon');
    members[1]!.delete('gone');
    await everywhere((member) => member.get('gone'), undefined);

    for (const index of [2, 1, 0]) {
      await members[index]!.leave();
      members[index] = await startNew!(names[index]!, members.toSpliced(index, 1));
      await members[index].caughtUp();
      members[(index + 1) % 3]!.set('turn', String(index));
      await everywhere((member) => member.get('turn'), String(index));
    }
    await everywhere((member) => [member.store('likes').get('total'), member.get('gone')], ['3', undefined]);
  },
);
