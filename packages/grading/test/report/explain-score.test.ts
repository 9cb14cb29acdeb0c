import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainScore, explainTests, listTests } from '../../report/explain-score.ts';
import { mark } from '../../scoring/result.ts';
import { rumorHere } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

test("only the instructor's explanation gives the fraction that became the points", () => {
  const tests = Array.from({ length: 15 }, (_, i) => ({ title: `t${i}`, passed: i < 9, further: false }));
  const titles = tests.map(({ title }) => title);
  const run = mark({ tests }, { baseline: titles.slice(0, 5), scored: titles.slice(5) });
  expect(run.points).toBe(4);
  expect(explainTests(run)).toBe('9 of 15 tests pass');
  expect(explainScore({ step: 3, folder: '03-merge', state: 'graded', own: run, reference: run })).toBe(
    '9 of 15 tests pass; beyond the baseline of 5, that is 4 of 10: 4 of 10 points',
  );
  expect(listTests(run).slice(4, 6)).toEqual(['pass  baseline  t4', 'pass  counts    t5']);
});

test('Gradescope gets a results file with the reason when nothing can be graded', async () => {
  const folder = temporaryFolder();
  const file = join(folder, 'results', 'results.json');
  expect((await rumorHere(['grade', join(folder, 'absent'), '--gradescope', file])).code).toBe(2);
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ score: 0, output: expect.stringContaining('absent') });
});
