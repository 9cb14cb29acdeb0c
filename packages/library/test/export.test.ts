import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { validateTarget, writeRepository } from '../export/repository.ts';
import { stepFiles } from '../export/step-files.ts';
import { ROOT, rumorHere } from '../../../test/unit/support/cli.ts';
import { folderSource } from '../export/folder-source.ts';

function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'rumor-home-'));
  onTestFinished(() => removeFolder(folder));
  return folder;
}

test('the target may be a new folder, an empty folder or an empty git repository', () => {
  const folder = emptyFolder();
  validateTarget(ROOT, join(folder, 'new'));
  validateTarget(ROOT, folder);
  mkdirSync(join(folder, '.git'));
  validateTarget(ROOT, folder);
  writeFileSync(join(folder, 'notes.txt'), 'mine');
  expect(() => validateTarget(ROOT, folder)).toThrow('is not empty (it contains notes.txt); choose a new folder');
  expect(() => validateTarget(ROOT, join(folder, 'notes.txt'))).toThrow('is a file; choose a new folder');
  expect(() => validateTarget(ROOT, join(ROOT, 'my-gossip'))).toThrow('is inside the workshop');
});

test('a template file with a merge conflict is rejected', async () => {
  const [root, folder] = [emptyFolder(), emptyFolder()];
  for (const name of ['LICENSE', 'src/gossip/types.ts', 'src/datagram/codec.ts']) replaceFile(join(root, name), '');
  replaceFile(join(root, 'packages/library/template/chat.ts'), '<<<<<<< ours\n=======\n>>>>>>> theirs\n');
  const written = writeRepository({ root, folder, own: new Set(), onBusy() {} });
  await expect(written).rejects.toThrow('packages/library/template/chat.ts has git merge conflict markers');
});

test('the command requires exactly one folder', async () => {
  const refusal = { code: 2, stderr: 'take-home needs one new folder: node rumor take-home ../my-gossip\n' };
  expect(await rumorHere(['take-home'])).toMatchObject(refusal);
  expect(await rumorHere(['take-home', '../my', 'gossip'])).toMatchObject(refusal);
});

test('finished steps are copied byte for byte with their helpers, and the reference fills in the rest', () => {
  const root = emptyFolder();
  const inLatin1 = Buffer.from('// Größe', 'latin1');
  const [first, second] = ['01-peer-selection', '02-push'];
  for (const where of [`steps/${first}`, `steps/${second}`, `solutions/${first}`, `solutions/${second}`]) {
    mkdirSync(join(root, where), { recursive: true });
    writeFileSync(join(root, where, 'push.ts'), where);
  }
  writeFileSync(join(root, 'steps/02-push/helper.ts'), inLatin1);
  writeFileSync(join(root, 'steps/02-push/README.md'), 'the lesson');
  const files = [...stepFiles(folderSource(root), new Set([2]))];
  expect(files.map(([name, bytes]) => [name, Buffer.from(bytes)])).toEqual([
    ['steps/01-peer-selection/push.ts', Buffer.from('solutions/01-peer-selection')],
    ['steps/02-push/helper.ts', inLatin1],
    ['steps/02-push/push.ts', Buffer.from('steps/02-push')],
  ]);
});
