import { expect, test } from 'vitest';
import { readDeclaredCourse } from '../../../../src/course/declarations/read-course.ts';
import { readRecordedCourse } from '../../../../src/course/declarations/recorded-course.ts';
import { ROOT } from '../../support/cli.ts';

test('the record has the steps as they are declared; if not, run npm run regenerate declarations', () => {
  expect(readRecordedCourse(ROOT)).toEqual(readDeclaredCourse(ROOT));
});
