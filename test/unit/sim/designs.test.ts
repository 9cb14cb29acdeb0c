/** One server in place of gossip, versions that the host assigns, and a deploy that adds a field. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { measureRun, parseReading } from '../../../src/course/claims/claims.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { viewsOf } from '../../../src/course/content/step-runs.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { recordNodes, replayNodes } from '../../../src/course/source/recorded-nodes.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { Session } from '../../../src/recording/session.ts';
import { storyOf } from '../../../src/recording/story/story.ts';
import { solutionWith } from '../recording/events/load-source.ts';

async function runOf(args: string) {
  const { request } = runForArguments(args.split(' '), 'solutions');
  const step = ALL_STEPS[request.step - 1]!;
  return { step, scenario: request.scenario, reference: await loadCode(join(ROOT, 'solutions'), step) };
}

async function measure(args: string, measures: string, createNode?: CreateNode) {
  const run = await runOf(args);
  return measureRun({ ...run, conditions: measures.split(' ').map(parseReading) }, createNode ?? run.reference);
}

async function tell(args: string, createNode?: CreateNode) {
  const { step, scenario, reference } = await runOf(args);
  const options = { scenario, features: step.features, view: viewsOf(step, scenario)[0]!, motion: 'full' } as const;
  const session = new Session(options, createNode ?? reference);
  session.record();
  const { moments, ending } = storyOf(session.recording);
  return [...moments.map(({ sentence }) => sentence), ending].join('\n');
}

test.each([
  ['3 --server 20', '--server applies only to step 02'],
  ['2 --versions clock', '--versions applies only to steps 03 to 08'],
  ['3 --versions clock --write 0=a@1:v4', '--write cannot set one'],
  ['3 --versions clock --fast-clock 40:60', 'a node ID from 0 to 39'],
  ['3 --fast-clock 25', 'a node and its lead in seconds'],
  ['7 --send-field 3+3', '--send-field applies only to step 08'],
  ['8 --read-field 3', 'the first round and the rounds between nodes'],
])('%s is refused', async (args, message) => {
  await expect(runOf(args)).rejects.toThrow(message);
});

describe('one server', () => {
  const COST = 'allReached sentToReach busiestSender';

  test('sends each client one push, which it acknowledges', async () => {
    expect(await measure('2 --nodes 8 --server 3', COST)).toEqual([3, 14, 7]);
  });

  test("takes a client's write in one more round, and does not send it back", async () => {
    expect(await measure('2 --nodes 8 --server 3 --write 5=a@1', COST)).toEqual([3, 14, 7]);
  });

  test('retries a client that was down, without holding up the others', async () => {
    const args = '2 --nodes 8 --server 1 --kill 1@1 --revive 1@12';
    expect(await measure(args, 'missed@7 allReached')).toEqual([0, 12]);
    expect(await tell(args)).toContain('The server has no reply from node 1, so it sends the rumor again.');
  });

  test('reaches nobody after its crash', async () => {
    const args = '2 --nodes 8 --server 3 --kill 0@2';
    expect(await measure(args, COST)).toEqual(['never', 'n/a', 'n/a']);
    expect(await tell(args)).toContain('The server is down, so the rumor stops at 3 of 7 nodes.');
  });
});

describe('assigned versions', () => {
  const RUN =
    '3 --nodes 4 --fanout 3 --fast-clock 2:60 --restart 0@3 ' +
    '--write 3=a@1 --write 0=b@3 --write 2=c@5 --write 1=d@6 --write 0=e@9 --partition 2@5-7';

  test.each([
    ['counter', [1, 0, 1], 'The writes of "b" and "d" were lost.'],
    ['clock', [0, 1, 1], 'The writes of "d" and "e" were lost.'],
    ['hybrid', [0, 0, 1], 'The write of "d" was lost.'],
  ])('a %s loses %j writes after a restart, a fast clock, and a partition', async (rule, lost, ending) => {
    const args = `${RUN} --versions ${rule}`;
    expect(await measure(args, 'lostAfterRestart lostWhenInformed lostWhenConcurrent')).toEqual(lost);
    expect(await tell(args)).toContain(ending);
  });

  test('the story has the versions that the writes really got', async () => {
    const story = await tell(`${RUN} --versions hybrid`);
    expect(story).toContain('Node 2 writes "c" as version 65, the time on its fast clock.');
    expect(story).toContain(`as version 6, the time on its clock. But node 2's earlier "c" has version 65.`);
    expect(story).toContain('Node 0 writes "e" as version 66, one above the version that it holds.');
  });
});

describe('a deploy that adds a field', () => {
  const DEPLOY = '8 --nodes 6 --send-field 8+6 --rounds 30';

  test('is a one-way link, unless every node can read the field first', async () => {
    expect(await tell(DEPLOY)).toMatch(/decode does not know the new field[^]*one-way link[^]*declares node \d dead/);
    expect(await measure(`${DEPLOY} --read-field 1+1`, 'falseDeaths lost')).toEqual([0, 0]);
  });

  test('does no harm to a decode that ignores unknown fields', async () => {
    const lenient = solutionWith(8, 'const shape = SHAPES', 'delete message.zone;\nconst shape = SHAPES');
    expect(await measure(DEPLOY, 'falseDeaths lost', lenient)).toEqual([0, 0]);
  });

  test('tells the same story on published nodes', async () => {
    const { scenario, reference } = await runOf(DEPLOY);
    const published = replayNodes(JSON.parse(JSON.stringify(recordNodes(scenario, reference))));
    expect(await tell(DEPLOY, published)).toBe(await tell(DEPLOY));
  });
});
