import { expect, onTestFinished, test, vi } from 'vitest';
import type { RunRequest } from '../../../../src/course/scenario/wanted-run.ts';
import { patienceForAccused } from '../../../../src/runner/jobs/guard.ts';
import { progressTeller } from '../../../../src/runner/recording/record.ts';
import { rerun } from '../../../../src/runner/recording/show-run.ts';
import { refuseIfTooLarge } from '../../../../src/runner/recording/too-large.ts';
import { toggleCut } from '../../../../src/sim/changes.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { neverTellBusy } from '../../../../src/terminal/progress.ts';

const TIMEOUT = { kind: 'timeout', limit: '3 s', printed: 0 } as const;
const STOPPED = { fault: { sentence: 'any wording', round: 1, failure: TIMEOUT } };
const LARGE = { step: 4, code: 'mine', scenario: defineScenario({ nodes: 20_000 }), trace: false };

test('code that times out only in a large cluster is reported as slow, not as an infinite loop', async () => {
  await expect(refuseIfTooLarge(LARGE, STOPPED, async () => ({}))).rejects.toThrow('too slow for this run');
  const endless = async ({ code }: RunRequest) => (code === 'mine' ? STOPPED : {});
  await expect(refuseIfTooLarge(LARGE, STOPPED, endless)).resolves.toBeUndefined();
});

test('a small run with very long values may be too large, too', async () => {
  const writes = [{ round: 1, node: 0, key: 'a', value: 'v'.repeat(1e6), version: 1 }];
  const long = { ...LARGE, scenario: defineScenario({ nodes: 900, writes }) };
  const refusal = refuseIfTooLarge(long, STOPPED, async ({ scenario }) => (scenario.nodes > 40 ? STOPPED : {}));
  await expect(refusal).rejects.toThrow('shorter values');
});

test('a run in which the reference is stopped too is refused, with the limit', async () => {
  const refusal = refuseIfTooLarge(LARGE, STOPPED, async ({ scenario }) => (scenario.nodes > 40 ? STOPPED : {}));
  await expect(refusal).rejects.toThrow('too large even for the reference solution (did not return within 3 s');
});

test('does not replay a whole large run on the reference after a timeout', async () => {
  const runsAfter = async (outcome: Partial<typeof STOPPED>): Promise<string[]> => {
    const runs: string[] = [];
    await refuseIfTooLarge(LARGE, STOPPED, async ({ scenario }) => {
      runs.push(`${scenario.nodes} nodes to round ${scenario.rounds}`);
      return outcome;
    }).catch(() => undefined);
    return runs;
  };
  expect(await runsAfter(STOPPED)).toEqual(['40 nodes to round 100']);
  expect(await runsAfter({})).toEqual(['40 nodes to round 100', '20000 nodes to round 1']);
});

test('a key of the viewer cannot start a run that the command line would refuse', async () => {
  const { scenario } = toggleCut(defineScenario({ nodes: 2000 }), 4);
  const film = rerun({ ...LARGE, step: 5, scenario }, new AbortController().signal);
  await expect(film).rejects.toThrow(/too many membership updates; .* at most \d+ nodes/);
});

test('a long run reports progress periodically, whatever its size', () => {
  // Test files share modules, and an earlier one may have turned status lines off.
  neverTellBusy(false);
  onTestFinished(() => void vi.restoreAllMocks());
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const tellers = [{}, { rounds: 500 }].map((knobs) => progressTeller(defineScenario(knobs)));
  for (const round of [1, 2, 3, 4]) {
    now.mockReturnValue(round * 10_000);
    for (const tell of tellers) tell({ type: 'playing', round });
  }
  expect(write.mock.calls).toEqual([
    ['Still running: round 3 of at most 30. Press Ctrl-C to stop.\n'],
    [expect.stringContaining('round 3 of at most 500')],
  ]);
});

test('many membership updates extend the time limit, but not in a 40-node cluster', () => {
  expect(patienceForAccused(400, 2, 400)).toBeGreaterThan(60_000);
  expect(patienceForAccused(400, 2, 1)).toBe(0);
  expect(patienceForAccused(40, 2, 40)).toBe(0);
});

test('a small cluster can be too large if every node is a proxy', async () => {
  const many = { ...LARGE, step: 5, scenario: defineScenario({ nodes: 99, proxies: 97 }) };
  const refusal = refuseIfTooLarge(many, STOPPED, async ({ scenario }) => (scenario.nodes > 40 ? STOPPED : {}));
  await expect(refusal).rejects.toThrow('too large even for the reference');
});
