/**
 * Checks that everything in the recorded public interface still exists. The release script runs this file with
 * RECORD_INTERFACE set, which adds whatever is new to the record.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { examine, FACTS } from '../../../src/cli/bootstrap/doctor.js';
import { solutionOf } from '../../../src/course/content/material.ts';
import { fileOf, STEPS } from '../../../src/course/content/steps.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { treeWith } from '../verify/copied-tree.ts';
import { ROOT, rumor, rumorHere, type Finished } from '../support/cli.ts';
import { keepSteps, temporaryFolder } from '../support/code-folder.ts';
import { acceptedForms, flagsWithoutProbe } from './accepted-forms.ts';
import { acceptedValues } from './accepted-values.ts';
import { commandsAndFlags, exportedNames, keysIn, membersIn, scripts, slideAttributes } from './public-interface.ts';

const RECORD = 'test/release/public-interface.txt';
const recorded = (): string[] => readFileSync(join(ROOT, RECORD), 'utf8').split(/\r?\n/).filter(Boolean);

/** Numbers such as 5.000 and 7.500 have two readings, and are refused. CHANGELOG.md has the upgrade step. */
const withoutWithdrawn = (entry: string): string =>
  entry.replace(',["50","50.000"]', '').replaceAll(/,"[57]\.[05]00"/g, '');
const promised = (): string[] => recorded().map(withoutWithdrawn);

const keysOf = ({ stdout }: Finished): string[] => keysIn(JSON.parse(stdout));
const runJson = async (command: string): Promise<string[]> =>
  keysOf(await rumorHere([...command.split(' '), '--json']));

/** The keys in JSON Lines, under the type of their line if it has one. */
async function runJsonLines(command: string): Promise<string[]> {
  const { stdout } = await rumor([...command.split(' '), '--code', 'solutions', '--json']);
  const values = stdout.trim().split('\n');
  return values.map((line) => JSON.parse(line)).flatMap((value) => keysIn(value, value.type));
}

/** Two identical submissions with a failing test, so that the optional keys appear. */
function submissions(): string {
  const folder = temporaryFolder();
  const wrong = solutionOf(ROOT, STEPS[0]!).replace('random.int(last + 1)', 'random.int(last)');
  for (const name of ['ann', 'ben']) replaceFile(join(folder, name, 'steps', fileOf(STEPS[0]!)), wrong);
  return folder;
}

/** The keys of a result that takes minutes to produce, or that few inputs have, are read from its types. */
const SECTIONS: Readonly<Record<string, () => string[] | Promise<string[]>>> = {
  command: commandsAndFlags,
  value: acceptedValues,
  form: () => acceptedForms(promised().flatMap((entry) => /^form: (.*)/.exec(entry)?.[1] ?? [])),
  script: scripts,
  export: exportedNames,
  member: () => [
    ...membersIn('src/gossip'),
    ...membersIn('test/support/simulation', ['Cluster', 'DrivenNode', 'Links', 'MessageFilter', 'SentMessage']),
    ...membersIn('take-home', ['Gossip', 'Options', 'Peer', 'Events', 'Store']),
  ],
  'gossip-sim': slideAttributes,
  'play --json': async () => [
    ...(await runJsonLines('play 7 --write 0=a@1 --kill 17@2 --restart 17@9 --loss 0.3 --duplicate 0.1 --rounds 12')),
    ...(await runJsonLines('play 2 --kill 17@2 --revive 17@3 --rounds 4')),
  ],
  'cluster --json': async () => [
    ...(await runJsonLines('cluster --nodes 2 --round 100 --rounds 2')),
    ...membersIn('src/cluster/report.ts', ['RoundReport']),
  ],
  'lab --json': async () => [
    ...(await runJson('lab --code solutions --trials 1')),
    ...(await runJson('lab push-pull --code solutions --trials 1')),
  ],
  'verify --json': async () => [
    ...(await runJson('verify --step 1 --soak 1')),
    ...membersIn('src/verify', ['Report', 'Caught', 'Finding']),
  ],
  'grade --json': async () => [
    ...keysOf(await rumorHere(['grade', submissions(), '--steps', '1', '--shard', '1/1', '--json'])),
    ...membersIn('src/grade/result.ts'),
  ],
  async 'check --json'() {
    const root = treeWith();
    keepSteps(root, 1);
    return keysOf(await rumor(['check', '--json'], {}, root));
  },
  'bench --json': async () => [
    ...(await runJson('bench sim wire readers --nodes 10 --datagrams 10 --seconds 1')),
    ...membersIn('bench/frames.ts'),
    ...membersIn('bench/watch-latency.ts'),
    ...membersIn('bench/serf', ['Comparison', 'Figures', 'SustainedFigures', 'VirtualFigures']),
  ],
  async 'doctor --json'() {
    let output = '';
    // A Node that is too old gives one finding a remedy.
    await examine({ ...FACTS, node: '18.0.0', port: 0 }, ['--json'], (text: string) => (output += text));
    return keysIn(JSON.parse(output));
  },
};

test.each(Object.keys(SECTIONS))('every recorded entry still exists: %s', async (section) => {
  const current = new Set((await SECTIONS[section]!()).map((entry) => `${section}: ${entry}`));
  expect(current.size).toBeGreaterThan(0);
  expect(promised().filter((entry) => entry.startsWith(`${section}: `) && !current.has(entry))).toEqual([]);
  if (process.env.RECORD_INTERFACE === undefined) return;
  writeFileSync(join(ROOT, RECORD), `${[...new Set([...recorded(), ...current])].sort().join('\n')}\n`);
});

test('every recorded section, and every command with --json, is checked', async () => {
  const withJson = (await commandsAndFlags()).filter((entry) => entry.endsWith(' --json'));
  const needed = new Set([...withJson, ...recorded().map((entry) => entry.split(': ')[0]!)]);
  expect([...needed].filter((section) => !Object.hasOwn(SECTIONS, section))).toEqual([]);
});

test('the forms of every flag that has a syntax are checked', async () => {
  expect(await flagsWithoutProbe()).toEqual([]);
});

test.runIf(existsSync(join(ROOT, '.git')))('no entry was ever removed from the record', () => {
  const args = ['log', '--patch', '--no-color', '--format=', '--', RECORD];
  const history = spawnSync('git', args, { cwd: ROOT, encoding: 'utf8', maxBuffer: Infinity }).stdout;
  const current = new Set(recorded());
  const added = [...history.matchAll(/^\+([a-z].*)/gm)].map(([, entry]) => entry!);
  expect(added.filter((entry) => !current.has(entry))).toEqual([]);
});
