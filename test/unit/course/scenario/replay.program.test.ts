import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { play } from '../../../../src/cli/commands/play.ts';
import { record, type RecordedRun } from '../../../../src/runner/recording/record.ts';
import { argumentsOf, type Spot } from '../../../../src/course/scenario/replay.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { parse } from '../../../../src/terminal/usage.ts';
import { wantedRun } from '../../../../src/course/scenario/command-line.ts';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { mistakeSource } from '../../support/variants.ts';

/** What the nodes of one run handled and answered, from first to last: two runs that differ anywhere differ here. */
interface Story {
  hash: number;
  events: number;
}

/** The code, with nodes that note what they live through. All nodes of a run share one list of members. */
function noting(code: string, notebook: string): string {
  const named = code.replace('export function createNode(', 'function createSilentNode(');
  if (named === code) throw new Error('there is no createNode to listen to');
  return `import { writeFileSync } from 'node:fs';
${named}
const stories = new Map();
let waiting = false;
function note(story, event) {
  const text = JSON.stringify(event);
  for (let i = 0; i < text.length; i++) story.hash = Math.imul(story.hash ^ text.charCodeAt(i), 16777619) >>> 0;
  story.events++;
  if (waiting) return;
  waiting = true;
  queueMicrotask(() => {
    waiting = false;
    writeFileSync(${JSON.stringify(notebook)}, JSON.stringify([...stories.values()]));
  });
}
export function createNode(setup, ...rest) {
  if (!stories.has(setup.members)) stories.set(setup.members, { hash: 2166136261, events: 0 });
  const story = stories.get(setup.members);
  const node = createSilentNode(setup, ...rest);
  const handle = node.handle.bind(node);
  node.handle = (event) => {
    const effects = handle(event);
    note(story, [setup.id, event, effects]);
    return effects;
  };
  return node;
}
`;
}

interface Replayed {
  readonly message: string;
  readonly recording: RecordedRun;
  readonly spot: Spot;
  readonly last: number;
}

let runner: TestRunner;
beforeAll(async () => {
  runner = await TestRunner.open({ root: ROOT, code: 'solutions' });
});
afterAll(() => runner.close());

/**
 * Runs the tests of a step against wrong code, and the replay that the failure of `title` gives: it must
 * be one of the runs that the tests saw, from its first event to its last.
 */
async function replayOf(step: Step, code: string, title: RegExp): Promise<Replayed> {
  const folder = temporaryFolder();
  const notebook = join(folder, 'notebook.json');
  const stories = (): Story[] => JSON.parse(readFileSync(notebook, 'utf8')) as Story[];
  cpSync(join(ROOT, 'solutions'), folder, { recursive: true });
  const source = noting(code, notebook);
  writeFileSync(join(folder, fileOf(step)), source);

  const { tests } = await runner.run(step, { source, patience: 60 });
  const seen = stories();
  const { message = '', explanation } = tests.find((each) => !each.passed && title.test(each.title)) ?? {};
  const replay = explanation?.replay;
  expect(replay, `a replay for ${title}, in: ${message}`).toBeDefined();
  const { request, spot } = wantedRun(parse(play, argumentsOf(replay!)), folder);
  const recording = await record(request);
  const shown = stories();
  expect(shown).toHaveLength(1);
  expect(seen).toContainEqual(shown[0]);
  const last = recording.film!.frames.at(-1)!.round;
  expect(spot.round, 'the round to look at').toBeGreaterThan(0);
  expect(spot.round).toBeLessThanOrEqual(last);
  return { message, recording, spot, last };
}

const [, PUSH, MERGE, DECAY, DETECTION] = STEPS as [Step, Step, Step, Step, Step];
const solution = (step: Step): string => readFileSync(join(ROOT, 'solutions', fileOf(step)), 'utf8');

test('step 02, a rumor that stops short of some: all 300 rounds, and somebody who never heard it', async () => {
  const forgetful = solution(PUSH).replace(
    'this.merge(this.known, event.message.updates);',
    'if (this.setup.members.length < 40 || this.id < 35) this.merge(this.known, event.message.updates);',
  );
  const { message, recording, spot, last } = await replayOf(PUSH, forgetful, /even with 50% message loss/);
  expect(message).toMatch(/40 nodes.* 300 rounds\n.*left 5 of them without the rumor/);
  expect(last).toBe(300);
  expect(spot).toEqual({ round: 300, node: 35 });
  expect(recording.film!.frames.at(-1)!.knowing).toBe(35);
});

test('step 02, a rumor that is not told for long enough', async () => {
  const { recording, last } = await replayOf(PUSH, mistakeSource(PUSH, 'Tells a rumor five times'), /even with 50% message loss/);
  expect(last).toBe(300);
  expect(recording.film!.frames.at(-1)!.knowing).toBeLessThan(40);
});

test('step 03, values that never agree: all rounds, also those in which nothing is learned', async () => {
  const { message, spot, last } = await replayOf(MERGE, mistakeSource(MERGE, 'Compares the versions with `>`'), /two concurrent writes/);
  expect(message).toContain(`  ${last} rounds passed`);
  expect(spot).toMatchObject({ round: 150 });
});

test('step 04, a residue that is off: the run in the middle, at its end', async () => {
  const { message, recording, spot, last } = await replayOf(DECAY, mistakeSource(DECAY, 'Needs one contact too many'), /^matches the residue and traffic/);
  const left = 100 - recording.film!.frames.at(-1)!.knowing;
  expect(message).toContain(`${left / 100} of the nodes never heard the rumor`);
  expect(spot).toEqual({ round: last });
});

test('step 05, a false positive: the node that declares it, in that round', async () => {
  const { message, recording, spot } = await replayOf(DETECTION, mistakeSource(DETECTION, 'The ack goes straight to the origin'), /one broken link/);
  expect(message).toMatch(new RegExp(`  ${spot.round} rounds passed\\n.*node [24] alive or dead`));
  expect([2, 4]).toContain(spot.node);
  expect(recording.film!.frames[spot.round!]!.everFalselyDead).toBeGreaterThan(0);
  expect(recording.film!.frames[spot.round! - 1]!.everFalselyDead).toBe(0);
});

