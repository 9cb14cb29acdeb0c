import { appendFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText } from '../../../../src/course/content/material.ts';
import { nearMiss } from '../../../../src/course/source/misnamed-steps.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fakeCourse } from '../record/support.ts';
import { importWork } from '../../../../src/update/import/import-work.ts';
import { reset } from '../../../../src/learner/progress/replace-files.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { putStarters, temporaryFolder } from '../../support/code-folder.ts';
import { hasConflictInCode } from '../../../../src/course/source/conflict-markers.ts';
import { firstUnreadable } from '../../../../src/course/source/diagnose.ts';

const [STEP, HELPER] = ['steps/02-push/push.ts', 'steps/02-push/util.ts'];
const NOW = new Date(0);

function workshop(text?: string): string {
  const root = temporaryFolder();
  for (const folder of ['steps', 'solutions']) cpSync(join(ROOT, 'solutions'), join(root, folder), { recursive: true });
  putStarters(root);
  if (text !== undefined) replaceFile(join(root, STEP), text);
  return root;
}

test('a helper counts as part of its step, even if imported without an extension', () => {
  const root = workshop("import './util';");
  const before = lookAt(root, 'steps')[1]!.fingerprint;
  replaceFile(join(root, HELPER), Buffer.from('a();', 'utf16le'));
  expect(lookAt(root, 'steps')[1]!.fingerprint).not.toBe(before);
  expect(firstUnreadable(join(root, 'steps'), STEPS[1]!)).toContain('util.ts, which is encoded as UTF-16');
});

test('detects appended UTF-16 text and a doubled extension', () => {
  const root = workshop('a();\n');
  appendFileSync(join(root, STEP), '// note\r\n', 'utf16le');
  expect(firstUnreadable(join(root, 'steps'), STEPS[1]!)).toContain('UTF-16 text on line 2');
  expect(nearMiss(['push.ts.ts'])).toBe('02-push/push.ts');
});

test('a step that is not begun in the old folder replaces no work in the new one', async () => {
  const fresh = workshop('mine');
  await importWork(fresh, workshop(), NOW, fakeCourse(fresh));
  expect(readText(fresh, STEP)).toBe('mine');
});

test('the undo history carries over to the new folder', async () => {
  const [old, fresh] = [workshop('first'), workshop()];
  reset(old, [STEPS[1]!], NOW);
  replaceFile(join(old, STEP), 'second');
  await importWork(fresh, old, NOW, fakeCourse(fresh));
  undo(fresh, NOW);
  expect(readText(fresh, STEP)).toBe('first');
});

test('reports a helper outside steps/ instead of leaving it behind', async () => {
  const old = workshop("import '../../src/util.ts';");
  replaceFile(join(old, 'src/util.ts'), '');
  await expect(importWork(workshop(), old, NOW, fakeCourse(old))).rejects.toThrow('src/util.ts');
});

test('a row of arrows in a comment is not a conflict', () => {
  expect(['/*\n>>>>>>> look\n*/', '>>>>>>> main'].map(hasConflictInCode)).toEqual([false, true]);
});
