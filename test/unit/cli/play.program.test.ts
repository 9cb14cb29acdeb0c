import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { rumor, rumorHere } from '../support/cli.ts';
import { solutionsWith } from '../support/code-folder.ts';

describe('play prints', () => {
  test('one line a round into a pipe, without colours, and the same for the same seed', async () => {
    const play = ['play', '2', '--code', 'solutions', '--seed', '7'];
    const first = await rumor(play);
    expect(first.code).toBe(0);
    expect(first.stdout).toMatch(/^ +1 +2 of 40 {2}##\.{38}$/m);
    expect(first.stdout).toMatch(/^end: all nodes reached in round \d+/m);
    expect(first.stdout).toMatch(/--plain.*\n$/);
    expect(first.stdout).not.toContain('\x1b');
    expect(await rumorHere(play)).toEqual(first);
  });

  test('the trace as JSON Lines, and nothing else on standard output', async () => {
    const noisy = solutionsWith('02-push/push.ts', (code) => code.replace("case 'message':", "case 'message':\n        console.log('heard');"));
    const { code, stdout, stderr } = await rumor(['play', '2', '--json', '--nodes', '8', '--code', noisy]);
    const events = stdout.trimEnd().split('\n').map((line) => JSON.parse(line) as { type: string });
    expect(code).toBe(0);
    expect(new Set(events.map(({ type }) => type))).toEqual(new Set(['round', 'wrote', 'learned', 'sent', 'delivered']));
    expect(stderr).toContain('heard');
  });

  test('what it has written to files, in place of the run', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'rumor-'));
    const [svg, cast] = [join(folder, 'run.svg'), join(folder, 'deep', 'run.cast')];
    const { code, stdout } = await rumorHere(['play', '4', '--code', 'solutions', '--svg', svg, '--animate', '--cast', cast]);
    expect(code).toBe(0);
    expect(stdout).toBe(`Wrote ${svg}.\nWrote ${cast}.\n`);
    expect(readFileSync(svg, 'utf8')).toMatch(/^<svg [^]*@keyframes [^]*<\/svg>\n$/);
    expect(readFileSync(cast, 'utf8')).toMatch(/^{"version":2,/);
    rmSync(folder, { recursive: true });
  });

  test('what two writers leave behind, which is another picture than that of a rumor', async () => {
    const { stdout } = await rumorHere(['play', '2', '--write', '0=a@1', '--write', '20=b@1', '--code', 'solutions']);
    expect(stdout).toMatch(/^end: not converged: \d+ hold "a", \d+ hold "b"\./m);
  });
});

describe('code that goes wrong gets a sentence that names step, node, round and what came back', () => {
  const ROUND = "case 'round':\n        return push(";
  const inARound = (statement: string) => solutionsWith('02-push/push.ts', (code) => code.replace(ROUND, `case 'round':\n        ${statement}\n        return push(`));

  // What counts as nonsense is tested with the simulator; here, that the sentence reaches the reader.
  test('an answer that is none', async () => {
    const { code, stdout, stderr } = await rumorHere(['play', '2', '--code', inARound('return undefined as never;')]);
    expect(stdout).not.toMatch(/^ +at \w+ \(/m);
    expect(stderr).toContain("step 02, node 0, round 1: handle({ type: 'round' }) returned undefined; it must return an array of effects");
    expect(code).toBe(1);
  });

  test('a loop without end is stopped, and named', async () => {
    const { code, stderr } = await rumorHere(['play', '2', '--code', inARound('while (true);')]);
    expect(stderr).toContain('step 02, node 0, round 1: handle did not return within 2 s of CPU time and was stopped: this is probably an infinite loop');
    expect(code).toBe(1);
  });

  test('many calls that are slow together are no loop without end', async () => {
    const slow = inARound('for (let i = 0; i < 100_000; i++) JSON.stringify([i]);');
    const { stdout } = await rumorHere(['play', '2', '--nodes', '1000', '--code', slow, '--plain']);
    expect(stdout).toMatch(/round \d+ did not return .* too slow for this many nodes/);
  });

  test('a file that does not parse is named, with the line', async () => {
    const broken = solutionsWith('02-push/push.ts', (code) => code.replace('return peers.map', 'return peers map'));
    const { code, stderr } = await rumorHere(['play', '2', '--code', broken]);
    expect(stderr).toMatch(/push\.ts:\d+/);
    expect(code).toBe(1);
  });

  test('ending the process is not a way out', async () => {
    const leaving = inARound("(globalThis as any).process.exit(0);");
    const { code, stderr } = await rumorHere(['play', '2', '--code', leaving]);
    expect(stderr).toContain('in round 1 the code terminated the process (exit code 0)');
    expect(code).toBe(1);
  });
});

test('a variant that is not written is said, beside the picture and in its title, and in a trace', async () => {
  const required = solutionsWith('04-rumor-decay/rumor-decay.ts', (code) => code.replace('  constructor(setup: NodeSetup) {', "  constructor(given: NodeSetup) {\n    const setup: NodeSetup = { ...given, decay: 'feedback-counter' };"));
  const note = 'This code does not implement blind-coin yet (a bonus task in step 04). Running feedback-counter instead.\n';
  const shown = await rumorHere(['play', '4', '--decay', 'blind-coin', '--code', required]);
  expect(shown.stdout).toMatch(/^Rumor decay, feedback-counter \(no blind-coin yet\): 40 nodes/);
  expect(shown).toMatchObject({ code: 0, stderr: note });
  expect((await rumor(['play', '4', '--decay', 'blind-coin', '--json', '--code', required])).stderr).toBe(note);
});

test.each(['7', '10'])('in step %s, --budget says that it has no effect without its bonus task', async (step) => {
  const play = ['play', step, '--nodes', '8', '--budget', '1', '--plain', '--code'];
  expect((await rumorHere([...play, 'plain'])).stderr).toContain('--budget has no effect');
  expect((await rumorHere([...play, 'solutions'])).stderr).toBe('');
});

test('a node that lost the rumor in a restart is not said to have never heard it', async () => {
  const play = 'play 4 --nodes 4 --fanout 3 --restart 1@9 --code solutions --plain';
  expect((await rumorHere(play.split(' '))).stdout).toContain('residue 1 of 4 (0 never heard the rumor, 1 lost it)');
});

test('a run that is over before all know the same says why', async () => {
  const plain = async (...args: string[]): Promise<string> => (await rumorHere(['play', ...args, '--code', 'solutions', '--plain'])).stdout;
  expect(await plain('2', '--rounds', '3')).toMatch(/^finished after round 3: round limit reached; raise it with --rounds\.$/m);
  expect(await plain('4', '--kill', '0@2')).toMatch(/^finished after round \d+: all nodes are idle\.$/m);
});
