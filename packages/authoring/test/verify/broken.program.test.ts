import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tellFinding } from '../../verify/finding.ts';
import { verify } from '../../verify/verify.ts';
import { COMMANDS } from '../../../../test/unit/support/cli.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { treeWith } from './copied-tree.ts';

const MISTAKES = 'test/mistakes/01-peer-selection.md';
const SOLUTION = 'solutions/01-peer-selection/select-peers.ts';

/** What is found in step 01, but for its known mistakes unless told. */
async function problemsIn(root: string, options: { readonly quotes?: boolean; readonly runners?: 0; readonly update?: true; readonly mistakes?: true } = {}): Promise<string[]> {
  const { mistakes, ...others } = options;
  const findings: string[] = [];
  const reports = verify({
    root,
    steps: STEPS.slice(0, 1),
    whole: false,
    outerSeeds: 0,
    update: false,
    compareSteps: true,
    quotes: false,
    wanted: ({ where }) => mistakes === true && where.startsWith('test/mistakes/'),
    commands: COMMANDS,
    runners: 1,
    ...others,
  });
  for await (const report of reports) findings.push(...report.findings.map(tellFinding));
  return findings;
}

test('a broken solution is found', async () => {
  const problems = await problemsIn(treeWith([SOLUTION, 'random.int(last + 1)', 'random.int(last)']));
  expect(problems.length).toBeGreaterThan(0);
  for (const problem of problems) expect(problem).toMatch(/^solutions\/01-peer-selection\/select-peers\.ts: fails the test “.+”: (given|your code) /);
});

test('a broken starter, a quote that the program does not print and a link that leads nowhere are found', async () => {
  const root = treeWith(
    ['steps/01-peer-selection/select-peers.ts', '/**', '/** Edited.'],
    ['steps/01-peer-selection/README.md', '1560 messages from 40 nodes', '1561 messages from 40 nodes'],
    ['steps/01-peer-selection/README.md', '](select-peers.ts)', '](select-nobody.ts)'],
  );
  expect(await problemsIn(root, { quotes: true, runners: 0 })).toEqual([
    'steps/01-peer-selection/select-peers.ts:1: is generated from solutions/01-peer-selection/select-peers.ts, which gives "/**" here. Make any change in that file, and then run npm run regenerate starters',
    expect.stringMatching(/^steps\/01-peer-selection\/README\.md:\d+: links to select-nobody\.ts, but \S+ does not exist/),
    expect.stringMatching(/^steps\/01-peer-selection\/README\.md:\d+: quotes "round 1: 1561 messages .+ prints "round 1: 1560 messages /),
  ]);
});

test('a solution with a ruined gap is found', async () => {
  const root = treeWith([SOLUTION, '--- your code ends here ---', '--- your code ended here ---']);
  expect(await problemsIn(root, { runners: 0 })).toContainEqual(expect.stringMatching(/select-peers\.ts:\d+: this marker is misspelled/));
});

/** Known mistakes in step 01: one that is told in other words, and one whose lines the solution does not have. */
const TWO = `## First come, first called
Tempting: it is short.
\`\`\`ts
  return members.slice(0, fanout);
\`\`\`
\`\`\`text
calls nobody twice
\`\`\`
## From another file
Tempting: it has worked there.
\`\`\`diff
-  nowhere to be found
\`\`\`
`;

test('a mistake whose lines are not there is found; --update mends one that is told in other words', async () => {
  const root = treeWith();
  writeFileSync(join(root, MISTAKES), TWO);
  expect(await problemsIn(root, { mistakes: true, update: true })).toEqual([
    expect.stringMatching(/:\d+: cannot be applied to the solution: cannot find the block that starts with " {2}nowhere to be found"$/),
  ]);
  expect(readFileSync(join(root, MISTAKES), 'utf8')).toContain('```text\nnever returns self\n  given  ');
});
