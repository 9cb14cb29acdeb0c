import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkClaims } from '../../verify/claims/check-claims.ts';
import { checkEndings } from '../../verify/claims/check-endings.ts';
import { claimsIn, pagesWithClaims } from '../../verify/claims/find-claims.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { styledFolder } from '../../../../src/course/source/code-folder.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { solutionsWith, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { treeWith } from './copied-tree.ts';

async function problemsWith(claims: readonly string[], folder = join(ROOT, 'solutions')) {
  const root = temporaryFolder();
  const lines = ['$ node rumor play 3 --plain', ...claims.map((claim) => `<!-- claim${claim} -->`)];
  replaceFile(join(root, 'incidents/5-new/README.md'), lines.join('\n'));
  const { findings } = await checkClaims(root, STEPS[2]!, { code: { mine: folder } });
  return findings.map(({ where, problem }) => `${where.split(':')[1]} ${problem}`);
}

test('reports the false and malformed claims of a new page, and no true one', async () => {
  const problems = await problemsWith([
    ': values = b; values@1 = a and b and none; median lastChange = 8..13; hot@50 = 40..',
    ': speed = 1',
    ': values = a',
    ': lastChange = 12',
    ' play 3 --nodes 30: median hot = ..29',
  ]);
  expect(problems).toEqual([
    expect.stringMatching(/^3 .*"speed = 1": expected MEASURE = VALUE/),
    '4 claims values = a, but the seeds from 1 give b, b, b (--code mine)',
    expect.stringMatching(/^5 claims lastChange = 12, but the seeds from 1 give 12, /),
    expect.stringMatching(/^6 claims median hot = ..29, .* give (30, ){8}30 /),
  ]);
});

test('reports code that throws', async () => {
  const folder = solutionsWith('03-merge/merge.ts', (code) => code.replace('return news;', 'throw new Error("no");'));
  expect(await problemsWith([': values = b'], folder)).toEqual([expect.stringMatching(/whose run fails: .*no/)]);
});

test('reports an unlucky run after a pass, and only that run', async () => {
  const plain = styledFolder(ROOT, 'plain');
  expect(await checkEndings({ ...STEPS[1]!, featuredSeed: 1 }, plain, 1)).toMatchObject([
    { problem: expect.stringMatching(/seed 1 is not typical.* in 16 rounds/) },
  ]);
  expect(await checkEndings({ ...STEPS[1]!, featuredSeed: 0 }, plain, 2)).toEqual([]);
});

test('reports a run that does not show its improvement', async () => {
  const folder = solutionsWith('03-merge/merge.ts', (code) => code.replace('update.writer > current.writer', 'false'));
  expect(await checkEndings(STEPS[2]!, folder, 1)).toMatchObject([
    { problem: expect.stringContaining('does not show the improvement in values') },
  ]);
});

test.each(pagesWithClaims(ROOT))('%s has claims for what it shows', (page) => {
  const text = readText(ROOT, page);
  expect(claimsIn(ROOT, page).filter((claim) => 'problem' in claim)).toEqual([]);
  // The biased chooser and the standalone file do not depend on a solution. The deck's tests check their captions.
  const captioned = text.match(/^<gossip-sim (?!.*(?:chooser=|standalone )).* stops=.*\n.*/gm) ?? [];
  const sections = text.split(/^#+ /m).filter((part) => /^(What you should see|The symptom|[a-c]\))/.test(part));
  expect([...captioned, ...sections].filter((part) => !part.includes('<!-- claim'))).toEqual([]);
});

test.each([
  [false, ['solutions', 'plain', 'unusual']],
  [true, ['solutions']],
])('with referenceOnly %s, a false claim is reported for %j', async (referenceOnly, names) => {
  const root = treeWith();
  replaceFile(join(root, 'incidents/7-new/README.md'), '<!-- claim play 1 --nodes 5: median hot = 99 -->');
  const { findings } = await checkClaims(root, STEPS[0]!, { referenceOnly, seeds: 1 });
  expect(findings.map(({ problem }) => /--code (\w+)/.exec(problem)?.[1])).toEqual(names);
});
