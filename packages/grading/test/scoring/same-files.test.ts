import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { findTwins, fingerprintsOf, fingerprintsOfSolutions } from '../../scoring/same-files.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';

const STEP = STEPS[0]!;
const FILE = fileOf(STEP);
const SOLUTION = readFileSync(join(ROOT, 'solutions', FILE), 'utf8');
const SOLUTIONS = fingerprintsOfSolutions([STEP]);

function fingerprints(text: string): ReadonlyMap<string, string> {
  return fingerprintsOf([STEP], { files: new Map([[FILE, text]]) }, new Map());
}

test('who handed in the same is named, whatever the comments say', () => {
  const class_ = { ann: 'export const a = 1;', bob: 'export const a = 1; // mine', cid: 'export const b = 1;' };
  const named = Object.entries(class_).map(([name, text]) => ({ name, fingerprints: Object.fromEntries(fingerprints(text)) }));
  expect(findTwins([STEP], named, SOLUTIONS)).toEqual([{ folder: STEP.folder, names: ['ann', 'bob'] }]);
});

test("the workshop's own solution is told, also where only one handed it in", () => {
  const named = [{ name: 'ann', fingerprints: Object.fromEntries(fingerprints(`// all mine\n${SOLUTION}`)) }];
  expect(findTwins([STEP], named, SOLUTIONS)).toEqual([{ folder: STEP.folder, names: ['ann'], solution: true }]);
});

test('so is the solution of an earlier version', () => {
  const old = readFileSync(join(ROOT, 'test/earlier', FILE), 'utf8');
  expect(fingerprints(old)).not.toEqual(fingerprints(SOLUTION));
  const named = [{ name: 'ann', fingerprints: Object.fromEntries(fingerprints(old)) }];
  expect(findTwins([STEP], named, SOLUTIONS)).toMatchObject([{ solution: true }]);
});
