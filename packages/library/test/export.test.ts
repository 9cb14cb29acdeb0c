import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { validateTarget, writeRepository } from '../export/repository.ts';
import { allDecisions } from '../../../src/course/content/experiments.ts';
import { findingsOf } from '../../../src/learner/model/findings.ts';
import { NO_ACTIVITY } from '../../../src/learner/model/record/activity.ts';
import { withFindings } from '../export/readme-findings.ts';
import { stepFiles } from '../export/step-files.ts';
import { ROOT, rumorHere } from '../../../test/unit/support/cli.ts';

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

test('each decision of the course has a place in the README, where its finding goes', () => {
  const template = readFileSync(join(ROOT, 'packages/library/template/README.md'), 'utf8');
  const open = findingsOf(allDecisions(ROOT), NO_ACTIVITY, []);
  const made = open.map((finding) => ({ ...finding, choice: finding.decision.options[0], outcome: finding.setting }));
  const readme = withFindings(template, made.with(0, { ...made[0]!, points: [{ label: 'Cost', text: 'a | b' }] }));
  expect(readme.match(/My finding: /g)).toHaveLength(open.length);
  expect(readme).toMatch(/^\| `fanout` .* \*\*My finding: 02 The fanout\.\*\* Cost: a \\\| b \|$/m);
  expect(withFindings(template, open)).not.toMatch(/finding|\{\{--/);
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
  expect([...stepFiles(root, new Set([2]))]).toEqual([
    ['steps/01-peer-selection/push.ts', Buffer.from('solutions/01-peer-selection')],
    ['steps/02-push/helper.ts', inLatin1],
    ['steps/02-push/push.ts', Buffer.from('steps/02-push')],
  ]);
});
