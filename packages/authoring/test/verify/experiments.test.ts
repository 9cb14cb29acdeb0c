import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkExperiments } from '../../verify/lessons.ts';
import { experimentsOf } from '../../../../src/course/content/experiments.ts';
import { conclude, type Prediction } from '../../../../src/course/claims/prediction.ts';
import { readDocument } from '../../../../src/course/content/read-document.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const PAGE = 'steps/02-push/README.md';
const LESSON = `## Now break it

**Experiment: drop packets.** How many nodes **miss** it?

a) none
b) a few
c) most

<details>
<summary>What happens?</summary>
<!-- id: packet-loss -->

\`\`\`console
$ node rumor play 2 --loss 0.3 --plain
…
\`\`\`
<!-- claim: missed = 0; median lastChange = 9..20 -->
<!-- claim play 2 --loss 1: missed = 39 -->
<!-- caption: {missed@5} had missed it in round 5, and {missed} at the end. -->

**a)** A later push makes up for a lost one.

</details>
`;

function read(lesson: string) {
  const root = temporaryFolder();
  mkdirSync(join(root, 'steps/02-push'), { recursive: true });
  writeFileSync(join(root, PAGE), lesson);
  const problems = checkExperiments(root, readDocument(root, PAGE)).map(({ problem }) => problem);
  return { experiments: experimentsOf(root, { folder: '02-push' }) as Prediction[], problems };
}

test.each(['\n', '\r\n'])('an experiment is read from a lesson with line ends %j', (end) => {
  const { experiments, problems } = read(LESSON.replaceAll('\n', end));
  expect(problems).toEqual([]);
  expect(experiments).toMatchObject([
    {
      title: 'drop packets',
      question: { text: 'How many nodes miss it?', answers: ['none', 'a few', 'most'], right: 'a' },
      run: ['2', '--loss', '0.3'],
      round: 5,
      conditions: [{ text: 'missed = 0' }],
      measurements: [{ readings: [{ round: undefined }, { round: 5 }, { round: undefined }] }],
    },
  ]);
});

test.each([
  ['b) a few\n', '', 'the options'],
  ['**a)** ', '', 'an answer'],
  ['node rumor play 2 --loss 0.3', 'node rumor lab', 'a play command'],
  ['missed = 0; ', '', 'a claim that holds on every seed'],
  ['caption:', 'note:', 'a caption'],
  ['{missed}', '{mised}', '"mised" is not a measure'],
  ['</details>', '', '<details>'],
])('with %j changed, verify reports it and watch mode offers nothing', (before, after, problem) => {
  expect(read(LESSON.replace(before, after))).toEqual({
    experiments: [],
    problems: [expect.stringContaining(problem)],
  });
});

test.each([
  ['a', 0, 'You predicted a) none. Correct.'],
  ['b', 0, 'You predicted b) a few. The answer is a) none.'],
  ['a', 2, 'This run is unusual. With most solutions, the answer is a) none.'],
  ['b', 2, 'This run is unusual. With most solutions, the answer is a) none.'],
])('prediction %s is judged by a run in which %i nodes missed the rumor', (prediction, missed, verdict) => {
  const [experiment] = read(LESSON).experiments;
  expect(conclude(experiment!, prediction, [missed, 31, missed])).toEqual({
    result: `31 had missed it in round 5, and ${missed} at the end.`,
    verdict,
    explanation: 'A later push makes up for a lost one.',
  });
});

test('a caption can compare the run with other runs', () => {
  expect(read(LESSON).experiments[0]!.measurements).toHaveLength(1);
  const [experiment] = read(
    LESSON.replace('caption: ', 'caption: Not {standard missed@4} or {sent --nodes 9}: '),
  ).experiments;
  expect(experiment!.round).toBe(5);
  expect(experiment!.measurements.slice(1)).toEqual([
    { run: ['2', '--seed', '18'], readings: [{ measure: 'missed', round: 4 }] },
    { run: [...experiment!.run, '--nodes', '9'], readings: [{ measure: 'sent' }] },
  ]);
  expect(conclude(experiment!, 'a', [0, 31, 0, 25, 7]).result).toMatch(/^Not 25 or 7: 31 had .* 0 at the end/);
});

test.each([
  ['goal: sent', 'goal: snet', 'expected MEASURE = VALUE'],
  ['messages in 17 of 20 runs', 'messages', 'a list of goals'],
  ['--rounds 30 --k 4', '--rounds 30 --k 9', 'the winning value'],
  [/(?<=-->\n\n)\*\*[^*]+\.\*\*/g, '', 'an explanation'],
])('with %s changed in a decision, verify reports it', (before, after, problem) => {
  const lesson = readText(ROOT, 'steps/04-rumor-decay/README.md');
  expect(read(lesson.replace(before, after)).problems).toEqual([expect.stringContaining(problem)]);
});

test('an experiment keeps its ID when it is reworded, and verify asks for a missing one', () => {
  expect(read(LESSON.replace('drop packets', 'lose messages')).experiments[0]!.id).toBe('packet-loss');
  const { experiments, problems } = read(LESSON.replace('<!-- id: packet-loss -->', ''));
  expect([experiments[0]!.id, problems]).toEqual([
    'drop-packets',
    [expect.stringContaining('<!-- id: drop-packets -->')],
  ]);
});
