import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { EndlessError } from '../../../../src/host/failure/endless.ts';
import { isRepeatable, reusableResults, saveResults } from '../../../../src/learner/progress/listed-results.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { learnersRepository } from './repository.ts';

test.each([
  ['returned []', true],
  [new EndlessError(2000, 0).message, false],
])('a failure in which the code %s is repeatable: %s', (message, expected) => {
  const tests = [{ title: 'selects peers', further: false, passed: false, message }];
  expect(isRepeatable({ step: 1, tests, printed: '' })).toBe(expected);
});

test.each([
  ['now', 'done'],
  ['earlier', undefined],
])('a pass in watch mode for the fingerprint "%s" is listed as %s', (of, summary) => {
  const files = [
    { fingerprint: 'now', file: 'own', allReference: false, isCaughtUp: false, source: '', codeId: () => '' },
  ] as const;
  expect(reusableResults(temporaryFolder(), files, { 1: { of, passed: true } }).get(1)?.summary).toBe(summary);
});

function withOwnCode() {
  const { root, write, solution } = learnersRepository();
  const save = (step: number, name: string) => write(step, `${solution(step)}export const ${name} = 1;\n`);
  save(1, 'mine');
  save(2, 'mine');
  const reusable = () => reusableResults(root, lookAt(root, 'steps'), {});
  return { root, save, reusable, files: lookAt(root, 'steps') };
}

const passOf = (step: number) => ({ step, tests: [{ title: 'works', further: false, passed: true }], printed: '' });

test('each saved result is reused until its code changes', () => {
  const { root, save, reusable, files } = withOwnCode();
  saveResults(root, files, [{ outcome: passOf(1), hintGap: 'selectPeers' }]);
  saveResults(root, files, [{ outcome: passOf(2) }]);
  expect([...reusable().values()]).toMatchObject([{ summary: 'done', hintGap: 'selectPeers' }, { outcome: passOf(2) }]);
  save(2, 'other');
  expect([...reusable().keys()]).toEqual([1]);
});

test('a saved failure overrides a pass in watch mode', () => {
  const { root, files } = withOwnCode();
  const tests = [{ title: 'works', further: false, passed: false }];
  saveResults(root, files, [{ outcome: { ...passOf(1), tests } }]);
  const watched = { 1: { of: files[0]!.fingerprint, passed: true } };
  expect(reusableResults(root, files, watched).get(1)).toMatchObject({ passed: false, summary: '0 of 1 tests pass' });
});

test('a result from before the solution was released is not reused', () => {
  const { root, reusable, files } = withOwnCode();
  renameSync(join(root, 'solutions'), join(root, 'withheld'));
  saveResults(root, files, [{ outcome: passOf(1) }]);
  expect(reusable().size).toBe(1);
  renameSync(join(root, 'withheld'), join(root, 'solutions'));
  expect(reusable().size).toBe(0);
});

test('a run that had trouble is not saved', () => {
  const { root, reusable, files } = withOwnCode();
  saveResults(root, files, [{ outcome: { ...passOf(1), trouble: { message: 'ran out of memory' } } }]);
  expect(reusable().size).toBe(0);
});

test('a run is not saved if the code changed while it ran', () => {
  const { root, save, reusable, files } = withOwnCode();
  save(1, 'other');
  saveResults(root, files, [{ outcome: passOf(1) }]);
  save(1, 'mine');
  expect(reusable().size).toBe(0);
});

test('a result without an outcome, as earlier releases saved it, is still listed', () => {
  const { root, reusable, files } = withOwnCode();
  const result = { of: files[0]!.fingerprint, passed: false, summary: '5 of 9 tests pass' };
  replaceFile(join(root, '.workshop/list.json'), JSON.stringify({ 1: result }));
  expect(reusable().get(1)).toEqual(result);
});
