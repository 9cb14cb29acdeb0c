import { expect, test } from 'vitest';
import { readIncidents } from '../../../../src/course/content/incidents.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { Recording } from '../../../../src/recording/recording.ts';
import { packRecording, unpackRecording } from '../../../../src/recording/packed-motion.ts';
import { factsOf } from '../../../../src/recording/story/facts.ts';
import { storyOf } from '../../../../src/recording/story/story.ts';
import { plainLines } from '../../../../src/terminal-viewer/plain.ts';
import { inspect, solutionWith } from '../events/load-source.ts';
import { runOf } from '../step-runs.ts';
import { isTrue } from './facts.ts';
import { recordRun } from '../../../../src/runner/recording/record-run.ts';
import { NODE } from '../../../../src/runner/jobs/node-runtime.ts';

function sentencesOf(recording: Recording): string[] {
  const { moments, ending } = storyOf(recording);
  return [...moments.map(({ sentence }) => sentence), ending!];
}

test('step 05 follows one failed probe, and plain text has the same sentences', async () => {
  const recording = await runOf(5);
  expect(sentencesOf(recording)).toEqual([
    'Node 14 pings node 3, and gets an ack (a reply) that shows it is alive. This check is called a probe.',
    'Node 17 crashes. No other node knows that yet.',
    'Node 9 pings node 17, and gets no ack.',
    'Node 9 asks nodes 13, 37 and 14 to ping node 17 for it. Its own link to node 17 might be the problem.',
    'No ack has arrived, so node 9 declares node 17 dead.',
    'The news spreads as a rumor: node 9 tells nodes 21 and 22.',
    'By round 11, all 39 live nodes know that node 17 is dead.',
  ]);
  for (const sentence of sentencesOf(recording)) expect(plainLines(recording).join('\n')).toContain(sentence);
});

test.each([
  [2, /starts a rumor.*spreads the rumor too.*the last live node/],
  [3, /Two clients.*replaces "a" with "b".*agreeing/],
  [4, /called feedback.*which stops pushing/],
  [6, /becomes slow(?=.*suspects healthy node).*is late.*suspects node 17.*is suspected, and refutes.*alive again/],
  [7, /partition splits.*heals(?=.*things get worse).*syncs with.*refutes/],
])('step %i tells its mechanism on other seeds', async (step, pattern) => {
  for (const seed of [2, 3]) expect(sentencesOf(await runOf(step, { seed, rounds: 26 })).join(' ')).toMatch(pattern);
});

test.each([
  [6, { suspicionTimeout: 2500 }, /28 live nodes were wrongly declared dead/],
  [5, { loss: 0.05, proxies: 0 }, /^Node \d+ pings[^.]*\. No ack/],
  [2, { rounds: 12 }, /The run ends with the rumor on 39 of 40/],
  [4, { decay: 'blind-counter' }, /\. The rumor cools on node/],
] as const)('step %i with %o says %s', async (step, changes, pattern) => {
  expect(sentencesOf(await runOf(step, changes)).join(' ')).toMatch(pattern);
});

const TIE_BREAK = 'update.writer > current.writer';

function play(args: string, createNode = solutionWith(parseInt(args))) {
  const { request } = runForArguments(args.split(' '), 'solutions');
  return recordRun(NODE, request, { loadDemo: () => createNode, motion: 'outline', hasReport: true, onRound() {} });
}

test('step 06 tells both causes of a false death, and the trace confirms them', async () => {
  const trace: object[] = [];
  const recording = await runOf(6, { seed: 2, rounds: 25 }, (event) => void trace.push(event));
  const deaths = storyOf(recording).moments.filter(({ sentence }) => sentence.includes('wrongly'));
  expect(deaths.map(({ sentence }) => sentence).join()).toMatch(/still on its way.*cooled before/);
  for (const { sentence, round } of deaths) expect(isTrue(sentence, round, trace, recording.scenario)).toBe(true);
});

test("an old suspicion's timer is not excused as a late refutation", async () => {
  const stale = solutionWith(6, 'this.versionOf(peer) !== version', "this.stateOf(peer) !== 'suspect'");
  expect((await play('6 --rounds 16', stale)).falseDeaths[0]).toMatchObject({ peer: 17, cause: 'early' });
});

test('code without a tie-break is not credited with one, and more rounds are not advised', async () => {
  const recording = await play('3', solutionWith(3, TIE_BREAK, 'false'));
  expect(sentencesOf(recording).join()).toContain('lower ID');
  expect(plainLines(recording).join()).not.toMatch(/higher ID|--rounds/);
});

test.each([
  ['2 --rounds 5', true],
  ['3 --rounds 7', true],
  ['7 --write 0=a@6 --rounds 21', true],
  ['2 --partition 20@1 --rounds 20', false],
  ['2 --write 0=a@1 --write 9=b@1', false],
  ['2 --loss 1', false],
  ['5 --write 0=a@1 --k 1 --fanout 1', false],
])('play %s advises more rounds only if they help: %s', async (args, helps) => {
  const [short, long] = [await play(args), await play(`${args} --rounds 60`)].map(factsOf);
  expect(short!.needsMoreRounds).toBe(helps);
  expect(long!.held[0]!.count > short!.held[0]!.count).toBe(helps);
});

test('a write is the story of its run, while the lines for scripts stay on membership', async () => {
  const text = plainLines(await play('7 --write 0=a@6')).join('\n');
  expect(text).toMatch(/20 of 40 nodes, and no node spreads it[^]*heals[^]*A sync carries the rumor/);
  expect(text).toMatch(/^round 45: for "rumor", 40 hold "a"\. sent 40 ping/m);
  expect(text).toMatch(
    /^end: the partition ended in round 20, .* 23982 sent, 1359 lost\. For "rumor", 40 hold "a"\.$/m,
  );
});

test('an expired tombstone is a moment', async () => {
  const flags = '7 --nodes 2 --write 0=a@1 --write 0=@10 --kill 1@9 --revive 1@50 --grace-rounds 15 --rounds 60';
  const recording = await runOf(7, runForArguments(flags.split(' '), 'solutions').request.scenario);
  expect(sentencesOf(recording).join(' ')).toMatch(/Node 0 discards its tombstone.*holds the deleted "a"/);
});

test.each([
  [0, 'The rumor stalls: it reaches only 1 of 40 nodes.'],
  [5, 'The code floods the network: it sends 200 push messages in one round.'],
])('code that sends each push %i times ends with "%s"', (times, ending) => {
  const reference = solutionWith(2);
  const createNode: CreateNode = (setup) => {
    const node = reference(setup);
    const handle = node.handle.bind(node);
    node.handle = (event) =>
      handle(event).flatMap((effect) => Array.from({ length: times }, () => structuredClone(effect)));
    return node;
  };
  expect(storyOf(inspect('2', createNode, 0).film).ending).toBe(ending);
});

test.each(readIncidents(ROOT))('incident $number names no node and no cause', async ({ run, remedies }) => {
  const requests = [run, ...remedies.map((remedy) => remedy.run)].map(
    (words) => runForArguments(words, 'solutions').request,
  );
  expect(requests.every(({ hidesCauses }) => hidesCauses)).toBe(true);
  const { scenario, hidesCauses } = requests[0]!;
  const recording = await runOf(7, scenario.nodes > 100 ? { ...scenario, rounds: 8 } : scenario);
  expect(sentencesOf({ ...recording, hidesCauses }).join(' ')).not.toMatch(
    /node \d|slow|expire|version|restart|writes/i,
  );
});

test.each(['--nodes 200 --fanout 2 --loss 0.1', '--latency 1500', '--fanout 4'])(
  'with %s, a rumor is said to cool after k redundant pushes',
  async (flags) => {
    for (const seed of [1, 2, 7]) {
      const recording = unpackRecording(packRecording(await play(`4 --k 2 ${flags} --seed ${seed}`)));
      expect(sentencesOf(recording).join()).toContain('After 2 redundant pushes in a row');
    }
  },
);

test.each([
  ['5 --rounds 7', /^So far, only 8 of 39/, true],
  ['6 --kill 3@2 --rounds 6', /considers it dead yet/, true],
  ['7 --rounds 25', /partition healed in round \d+, but so far/, true],
  ['6 --partition 20@2-5', /partition healed in round \d+, but at the end/, false],
  ['7 --write 20=a@8 --write 0=b@12:v1', /a sync carried "\w" to the other side\.$/, false],
  ['7 --rounds 10', /still partitioned/, false],
  ['5 --kill 3@2 --kill 9@4', /nodes 3 and 9 are dead/, false],
])('play %s ends on %s', async (args, ending, isCutShort) => {
  const recording = await play(args);
  expect(storyOf(recording).ending).toMatch(ending);
  expect(factsOf(recording).isCutShort).toBe(isCutShort);
});

test('with two crashes, the story tells the detection of the one in the last picture', async () => {
  expect(sentencesOf(await play('5 --kill 3@2 --kill 9@4')).join()).toContain('declares node 9 dead');
});
