import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { hintsOf } from '../../../src/course/content/hints.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { reset } from '../../../src/learner/progress/replace-files.ts';
import { learnersRepository } from '../learner/progress/repository.ts';

const [FIRST] = STEPS;

test.each(['hints.md', 'Hints.md', 'hints.md.txt'])('hints in UTF-16 are read from %s', (name) => {
  const folder = `steps/${FIRST!.folder}`;
  const { root } = learnersRepository();
  rmSync(join(root, folder, 'hints.md'), { force: true });
  writeFileSync(join(root, folder, name), '\ufeff## 1. Who?\r\nNot you.\r\n', 'utf16le');
  expect(hintsOf(root, FIRST!)).toEqual([{ title: 'Who?', text: 'Not you.' }]);
});

test('reset makes a readable step from a solution in UTF-16', () => {
  const { root, read, solution } = learnersRepository();
  const text = solution(1);
  writeFileSync(join(root, 'solutions', fileOf(FIRST!)), `\ufeff${text}`, 'utf16le');
  reset(root, [FIRST!], new Date());
  expect(read(1)).toBe(starterOf(text, 1));
});
