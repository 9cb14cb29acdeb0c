import { expect, test } from 'vitest';
import { temporaryFolder } from '../unit/support/code-folder.ts';
import { Workshop } from './workshop.ts';

test('a course that withholds solutions builds its browser edition', async () => {
  const instructor = Workshop.fresh().withWebTools();
  expect(await instructor.run('publish', temporaryFolder())).toMatchObject({ code: 0 });
  expect(await instructor.run('web', 'build')).toMatchObject({ code: 0, stderr: '' });
  expect(instructor.read('dist/workshop.html')).toContain('<title>');
});
