import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { run } from '../../../src/cli/cli.ts';
import { rumor, rumorHere, COMMANDS, expectRefusal } from '../support/cli.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';

describe('what makes no sense gets one sentence that says what is allowed', () => {
  test.each([
    [['catch-up'], `missing step number; expected a step from 1 to ${ALL_STEPS.length}`],
    [['play', `${ALL_STEPS.length + 1}`], `there is no step "${ALL_STEPS.length + 1}"; expected a step from 1 to ${ALL_STEPS.length}`],
    [['play', '3', '--level', '1'], '--level applies only to step 9'],
    [['play', '9', '--key', 'nope'], '--key nope: this run never writes that key'],
    [['play', '2', '3'], 'expected only one step, but also got 3'],
    [['play', '2', '--colour'], 'play has no flag --colour; valid flags: --nodes'],
    [['play', '2', '--seed'], '--seed needs a value: --seed N'],
    [['play', '2', '--plain=yes'], '--plain takes no value'],
    [['play', '2', '--fanout', '0'], 'fanout is 0; expected an integer from 1 to'],
    [['play', '2', '--nodes', '1001', '--fanout', '1000'], 'fanout is 1000; expected at most 999'],
    [['play', '5', '--nodes', '25001', '--rounds', '1'], 'nodes is 25001; expected at most 6000 from step 05 on'],
    [['play', '8', '--nodes', '22001', '--probe-order', 'random'], 'nodes is 22001; expected at most 10000'],
    [['play', '2', '--nodes', '500001'], 'nodes is 500001; expected at most 500000'],
    [['play', '9', '--nodes', '4001'], 'nodes is 4001; expected at most 4000 in step 09'],
    [['play', '5', '--rounds', '50001'], 'rounds is 50001; expected at most 50000 with 40 nodes'],
    [['play', '2', '--loss', '1.5'], 'loss is 1.5; expected a probability from 0 to 1'],
    [['play', '2', '--latency', '20,200'], '--latency 20,200: expected a number of milliseconds, such as 50, or a range'],
    [['play', '5', '--ping-timeout', '0.3'], 'from 1 to 999 (a number of milliseconds, such as 300)'],
    [['play', '4', '--value-bytes', '1.500'], '--value-bytes 1.500: this could mean 1.5 or 1500; expected a number of bytes'],
    [['play', '2', '--nodes', '10.000'], '--nodes 10.000: this could mean 10 or 10000; expected a number'],
    [['incident', '6', '--answer', '1', '500'], '--answer 1 500: write the number without spaces, as in --answer 1500'],
    [['play', '2', '--nodes', 'many'], '--nodes many: expected a number'],
    [['play', '2', '--nodes', 'NaN'], '--nodes NaN: expected a number'],
    [['play', '2', '--nodes', ''], '--nodes : expected a number'],
    [['play', '2', '--rounds=-3'], 'rounds is -3; expected an integer from 1'],
    [['play', '2', '--latency', '9-2'], 'latency[1] is 2; expected an integer from 9'],
    [['play', '4', '--decay', 'slow'], 'decay is "slow"; expected one of feedback-counter'],
    [['play', '5', '--kill', '99@3'], '--kill 99@3: there is no node 99; expected 0 to 39'],
    [['play', '5', '--kill', '17'], '--kill 17: expected NODE@ROUND, for example --kill 17@5'],
    [['play', '5', '--kill', '17@500'], '--kill 17@500: this run has rounds 1 to 20'],
    [['cluster', '--host', ''], '--host "": expected an address of this machine; set the port with --port'],
    [['cluster', '--host', '127.0.0.1:7946'], '--host 127.0.0.1:7946: expected an address of this machine; set the port with --port'],
    [['play', '2', '--cut', '0@1-2'], '--cut 0@1-2: expected a node from 1 to 39'],
    [['play', '3', '--write', 'a'], '--write a: expected NODE=VALUE@ROUND'],
    [['play', '2', '--scenario', 'nowhere.json'], '--scenario nowhere.json: the file cannot be read'],
    [['play', '2', '--scenario', 'Package.json.txt'], '--scenario Package.json.txt: no such file, but package.json exists'],
    [['play', '2', '--scenario', 'package'], '--scenario package: no such file, but package.json exists'],
    // Copied from slides or a chat, where two hyphens are one long dash.
    [['play', '5', '—kill', '99@3'], '--kill 99@3: there is no node 99; expected 0 to 39'],
    [['play', '2', '--latency', '9–2'], 'latency[1] is 2'],
    [['cluster', '--host', '127.0.0.1/8'], 'expected an address of this machine'],
    [['play', '5', '--cut', '20@8–3'], '--cut 20@8-3: the end round (3) must be after'],
    [['play', '2', '--scenario', 'README.md'], '--scenario README.md: the file is not valid JSON'],
    [['play', '2', '--code', 'elsewhere'], '--code elsewhere: no such folder'],
    [['play', '2', '--code', 'src'], '--code src: that folder has no 02-push/push.ts'],
    [['play', '2', '--round', 'x'], '--round x: expected an integer from 0 to'],
    [['play', '2', '--json', '--plain'], '--json and --plain cannot be used together'],
    [['play', '2', '--animate'], '--animate needs --svg FILE'],
    [['play', '2', '--svg', 'steps/02-push/push.ts'], '--svg steps/02-push/push.ts: the file name must end in .svg'],
    [['play', '2', '--cast', 'run.json'], '--cast run.json: the file name must end in .cast'],
    [['play', '2', '--plain', '--svg', 'run.svg'], '--svg and --cast cannot be combined with --json or --plain'],
    [['step', '0'], 'there is no step "0"'],
    [['dance'], 'unknown command "dance"; run node rumor help for a list'],
    [['toString'], 'unknown command "toString"'],
    [['catchup', '4'], 'unknown command "catchup" (did you mean catch-up?); run node rumor help for a list'],
    [['st'], 'unknown command "st"; run node rumor help'],
    [['reset'], `expected one step from 1 to ${ALL_STEPS.length}, or all`],
    [['catch-up', '1'], 'there is nothing to catch up on before step 1'],
  ])('rumor %j', (args, sentence) => expectRefusal(args, sentence));
});

test('a whole process ends with exit code 2 and no stack trace', async () => {
  const { code, stdout, stderr } = await rumor(['play', '2', '--loss', '1.5']);
  expect({ code, stdout, lines: stderr.trimEnd().split('\n').length }).toEqual({ code: 2, stdout: '', lines: 1 });
});

test('--help names the flags of a command, and help the commands', async () => {
  const [play, overview] = [await rumorHere(['play', '--help']), await rumorHere(['help'])];
  expect(play).toMatchObject({ code: 0, stderr: '' });
  expect(play.stdout).toContain('--kill NODE@ROUND');
  expect(await rumorHere(['help', 'play'])).toEqual(play);
  expect(overview).toMatchObject({ code: 0, stderr: '' });
  for (const name of ['start', 'step', 'play', 'hint', 'catch-up', 'undo']) expect(overview.stdout).toMatch(new RegExp(`^  ${name}[ ,]`, 'm'));
});

test('the overview fits on one screen, and names each command once, by who needs it', async () => {
  const lines = (await rumorHere(['help'])).stdout.trimEnd().split('\n');
  expect(lines.length).toBeLessThan(24);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(lines.slice(1, lines.indexOf('More commands')).length).toBeLessThanOrEqual(9);
  const described = lines.flatMap((line) => /^ {2}(.+?) {2}/.exec(line)?.[1]!.split(', ') ?? []).map((example) => example.split(' ')[0]);
  // The launcher answers these itself.
  const launched = ['doctor', 'test', 'ui'];
  const forAuthors = /^For authors: (.+?)\./.exec(lines.at(-1)!)![1]!.split(', ');
  expect([...described, ...forAuthors].sort()).toEqual([...Object.keys(COMMANDS), ...launched].sort());
});

test('a scenario whose numbers are anything else gets one sentence', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'rumor-scenario-')), 'odd.json');
  for (const nodes of ['{ "valueOf": 1, "toString": 1 }', `${'['.repeat(20_000)}${']'.repeat(20_000)}`]) {
    writeFileSync(file, `{ "nodes": ${nodes} }`);
    const { code, stderr } = await rumorHere(['play', '2', '--scenario', file]);
    expect(code).toBe(2);
    expect(stderr).toMatch(/^nodes is .*; expected an integer from 2 to \d+\n$/);
  }
});

test('a cluster says of a file why it cannot be run', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'rumor-cluster-'));
  mkdirSync(join(folder, '08-cluster'));
  const file = join(folder, '08-cluster', 'cluster.ts');
  writeFileSync(file, '<<<<<<< Updated upstream\n1;\n=======\n2;\n>>>>>>> Stashed changes\n');
  const conflict = await rumorHere(['cluster', '--code', folder]);
  expect(conflict.stderr).toContain('cluster.ts has git merge conflict markers');
  writeFileSync(file, '\ufeffexport const a = 1;', 'utf16le');
  const { code, stderr } = await rumorHere(['cluster', '--code', folder]);
  expect([code, stderr]).toEqual([2, expect.stringContaining('cluster.ts is encoded as UTF-16')]);
  writeFileSync(file, "import '../02-push/push.ts';");
  expect((await rumorHere(['cluster', '--code', folder])).stderr).toContain('02-push/push.ts is missing');
});
