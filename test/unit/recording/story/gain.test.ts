import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { featuredArguments } from '../../../../src/course/content/step-runs.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { alternativesOf } from '../../../../src/course/content/variants.ts';
import { styledFolder } from '../../../../src/course/source/code-folder.ts';
import { inCopyOfSteps } from '../../../../src/course/source/workspace.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { contextOf } from '../../../../src/recording/views/scene.ts';
import { storyOf } from '../../../../src/recording/story/story.ts';
import { baselineOf, hasGain } from '../../../../src/runner/recording/measure-gain.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { drawPlayer } from '../../../../src/terminal-viewer/layout/frame.ts';
import { advance, cueOf, openPlayer, seek } from '../../../../src/playback/player.ts';
import { found, GREEN, openSession, tested } from '../../watch/fake-session.ts';
import { runOf } from '../step-runs.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { spotlightCards } from '../../../../src/recording/story/spotlight.ts';
import { isKnownToPass } from '../../../../src/learner/progress/listed-results.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

function requestFor(args: string) {
  return runForArguments(args.split(' '), 'solutions').request;
}

async function compared(step: number | string, seed = 1) {
  const { film } = await record(requestFor(`${step} --seed ${seed}`));
  return { ...film!, gain: film!.gain! };
}

const suspicion = await compared(6);

test.each([
  [1, /would take 1,560 messages\. With 2 random peers per node, it takes 80 messages\.$/],
  [2, /^With push gossip, the rumor spread from one node to all 40 nodes in \d+ rounds\.$/],
  [3, /^Without a merge rule, .* 2 different values\. With it, all 40 nodes agreed on "b"\.$/],
  [4, /^Without decay, nodes still sent 40 messages in round 100\. .* after round \d+, but 2 of 40 nodes never heard/],
  [5, /^Without failure detection, no node noticed the crash\. With it, all 39 live nodes knew/],
  [7, /^Without anti-entropy, 800 false positives remained\. With it, .* from round 3\d on\.$/],
  ['7 --write 0=a@6', /^Without anti-entropy, .* only 20 of 40 nodes\. With it, all 40 .* by round 25\.$/],
])('play %s ends on what its mechanism gained, which is whole in watch mode at 81x10', async (step, sentence) => {
  const recording = await compared(step);
  const { ending } = storyOf(recording);
  expect(ending).toMatch(sentence);
  const inset = drawPlayer(
    seek(openPlayer(recording), Infinity),
    { columns: 81, rows: 7 },
    { unicode: true, isInset: true },
  );
  expect(inset.map(textOf).join(' ').replaceAll(/\s+/g, ' ')).toContain(ending);
});

test.each([
  ['rumor', /^Without anti-entropy, the rumor reached only 20/],
  ['values', /^Without anti-entropy, the rumor reached only 20/],
  ['beliefs', /^40 live nodes were wrongly declared dead/],
] as const)("step 07's run with a write has an ending about what the %s view shows", async (view, ending) => {
  const { film } = await record({ ...requestFor('7 --write 0=a@6'), view });
  expect(film!.gain).toBeDefined();
  expect(storyOf(film!).ending).toMatch(ending);
});

test('step 06 compares the figures of two real runs, and explains the deaths that are left', async () => {
  const before = await runOf(5, suspicion.scenario);
  const [was, is] = [before, suspicion].map(({ frames }) => frames.at(-1)!.everFalselyDead);
  expect(storyOf(suspicion)).toMatchObject({
    ending:
      `Without suspicion, ${was} live nodes were wrongly declared dead in 40 rounds. ` +
      `With it, only ${is} nodes were.`,
    detail: expect.stringMatching(/normal\. In \d false deaths?, the refutation was still on its way/),
  });
});

test.each([
  [120, 40],
  [80, 24],
  [60, 10],
  [40, 12],
  [30, 7],
])('that sentence is whole in a viewer of %ix%i', (columns, rows) => {
  const lines = drawPlayer(seek(openPlayer(suspicion), Infinity), { columns, rows }, { unicode: true });
  expect(lines.map(textOf).join(' ').replaceAll(/\s+/g, ' ')).toContain(storyOf(suspicion).ending);
});

test('step 06 labels its total, and does not order nodes as if something had spread', () => {
  const size = { columns: 100, rows: 24 };
  const screen = drawPlayer(seek(openPlayer(suspicion), Infinity), size, { unicode: true })
    .map(textOf)
    .join('\n');
  expect(screen).toMatch(/live nodes ever declared dead:[^]*one column per node/);
});

test('watch mode shows it even where the picture does not fit', () => {
  const watch = openSession()
    .resize(81, 7)
    .after(tested(GREEN), found({ simulation: { recording: suspicion } }));
  expect(watch.words()).toContain(storyOf(suspicion).ending);
});

test('a run that gains nothing keeps its ordinary ending', () => {
  const recording = { ...suspicion, gain: { ...suspicion.gain, baseline: 0 } };
  expect(storyOf(recording).ending).toBe(storyOf({ ...suspicion, gain: undefined }).ending);
});

test('only a slow run of step 02 is called unlucky', async () => {
  const gain = { metric: 'reach', mechanism: 'push' } as const;
  const runs = await Promise.all(
    Array.from({ length: 12 }, async (_, seed) => ({ ...(await runOf(2, { seed })), gain })),
  );
  const verdicts = runs.map((run) => [run.frames.length - 1 >= 13, storyOf(run).detail?.includes('unlucky') === true]);
  expect(new Set(verdicts.map(String))).toEqual(new Set(['true,true', 'false,false']));
});

test.each(ALL_STEPS.slice(1, 7))('lesson $number quotes the run that follows a pass', (step) => {
  const [, afterPass] = readText(ROOT, `steps/${step.folder}/README.md`).split('## What you should see');
  expect(afterPass).toContain(`$ node rumor play ${featuredArguments(step)} --plain`);
});

test.each(alternativesOf(ROOT, ALL_STEPS[0]!))('the first rumor is typical with step 01 as: $title', ({ source }) =>
  inCopyOfSteps(
    ROOT,
    [],
    async (code) => {
      replaceFile(join(code, fileOf(ALL_STEPS[0]!)), source!);
      // This skips the comparison with larger clusters, which takes some solutions many seconds.
      const { film } = await record({ ...requestFor(featuredArguments(ALL_STEPS[1]!)), code, isUnfinished: true });
      const gain = { metric: 'reach', mechanism: 'push' } as const;
      expect(storyOf({ ...film!, gain }).ending).toMatch(/in (8|9|10|11) rounds/);
    },
    styledFolder(ROOT, 'plain'),
  ),
);

test('step 04 runs until its traffic stops, even if the rumor reaches every node', async () => {
  const recording = await compared(4, 3);
  expect(recording.frames.at(-1)).toMatchObject({ susceptible: 0, spreading: 0 });
  expect(storyOf(recording).ending).toMatch(/they stopped after/);
});

test.each([
  ['--k 6 --restart 5@25', /1 node had it, but lost it/],
  ['--k 6 --kill 5@1 --revive 5@25', /missed 1/],
])('with %s, no node is the last to hear a rumor that another lacks', async (flags, sentence) => {
  const { moments, ending } = storyOf((await record(requestFor(`4 ${flags}`))).film!);
  expect(ending).toMatch(sentence);
  expect(moments.map((each) => each.sentence).join()).not.toContain('last live node');
});

test('a plain delete is seen to fail', async () => {
  const { film } = await record(requestFor('7 --nodes 8 --write 0=a@1 --forget 0@12'));
  expect(storyOf(film!).moments.slice(-2)).toMatchObject([
    { round: 12, sentence: 'A client deletes the key on node 0, which simply removes it.' },
    { round: 15, sentence: expect.stringContaining('holds the deleted "a", and node 0 takes it back') },
  ]);
});

test('removing a tombstone is neither an expiry nor a delete', async () => {
  const { film } = await record(requestFor('7 --nodes 8 --write 0=a@1 --write 0=@5 --forget 0@12'));
  expect(
    storyOf(film!)
      .moments.map(({ sentence }) => sentence)
      .join(),
  ).not.toMatch(/Node 0 discards|holds the deleted|simply removes/);
});

test.each([
  ['7 --forget 0@12', /this run has none; add --write/],
  ['3 --forget 0@12', /needs step 04 or later/],
])('play %s is refused', (args, message) => {
  expect(() => requestFor(args)).toThrow(message);
});

test('a comparison uses the last step that has its own node, and names the new mechanism', () => {
  expect(baselineOf({ ...ALL_STEPS[6]!, number: 11, imports: [1, 2, 3, 4, 5, 6, 7, 8] })).toBe(7);
  const gain = { ...suspicion.gain, mechanism: 'flooding' };
  expect(storyOf({ ...suspicion, gain }).ending).toMatch(/^Without flooding, /);
});

test.each([
  ['6', true],
  ['6 --seed 9', true],
  ['6 --loss 0.1', false],
  ['8', false],
])('play %s has a gain: %s', (args, expected) => {
  expect(hasGain(requestFor(args))).toBe(expected);
});

test.each([
  [6, {}],
  [5, { loss: 0.2 }],
])('the symbols of step %i with %j keep one meaning to the last frame', async (step, changes) => {
  const recording = await runOf(step, changes);
  expect(new Set(recording.frames.map((frame) => contextOf(recording, frame).subject)).size).toBe(1);
});

test('a sentence is on screen only during its own round', async () => {
  const recording = await runOf(4);
  const { moments } = storyOf(recording);
  const seen = new Set<string>();
  for (let player = openPlayer(recording); player.isPlaying; player = advance(player, 50)) {
    const moment = moments.find(({ sentence }) => sentence === cueOf(player).caption?.text);
    if (moment !== undefined) expect(player.round).toBe(moment.round);
    if (moment !== undefined) seen.add(moment.sentence);
  }
  expect(seen.size).toBe(moments.length);
});

test('a card is left out when a second change in the same millisecond contradicts the caption', async () => {
  const recording = await compared(6, 3);
  const verdicts = storyOf(recording).moments.filter(({ sentence }) => /wrongly declares/.test(sentence));
  expect(verdicts).not.toEqual([]);
  for (const moment of verdicts) {
    const card = spotlightCards(recording, { moment, flown: 9, at: moment.at }).find(
      ({ node }) => node === moment.nodes[0],
    );
    expect(card?.entries[0]?.text ?? 'dead').toMatch(/dead$/);
  }
});

test('only code that is known to pass is compared', () => {
  expect(['solutions', 'steps', 'elsewhere'].map((code) => isKnownToPass(ROOT, code, 6))).toEqual([true, false, false]);
});

test('a harmless restart is named in the ending', async () => {
  const { film } = await record(requestFor('7 --nodes 8 --restart 3@30'));
  expect(storyOf(film!).ending).toBe('Node 3 restarted in round 30, and no live node was declared dead.');
});
