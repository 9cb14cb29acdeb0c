import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesBelow } from '../../../../src/platform/fs/copy-folder.ts';
import { writeReleaseList } from '../../../../test/unit/support/release-list.ts';
import { ROOT, rumor } from '../../../../test/unit/support/cli.ts';
import { workshopCopy } from '../../../../test/unit/support/terminal.ts';

test('the slides are built from sources that are not in UTF-8, and a conflict in one is named', async () => {
  const root = workshopCopy();
  for (const part of ['slides', 'test/mistakes']) cpSync(join(ROOT, part), join(root, part), { recursive: true });
  writeReleaseList(
    root,
    filesBelow(root).filter((name) => !name.includes('node_modules/')),
  );
  appendFileSync(join(root, 'slides/theme.css'), '/* Grüße */\n', 'latin1');
  const solution = join(root, 'solutions/03-merge/merge.ts');
  writeFileSync(solution, `\uFEFF${readFileSync(solution, 'utf8')}`, 'utf16le');
  expect(await rumor(['slides', 'build'], {}, root)).toMatchObject({ code: 0, stderr: '' });
  appendFileSync(join(root, 'src/sim/simulate.ts'), '<<<<<<< HEAD\n=======\n>>>>>>> theirs\n');
  expect((await rumor(['slides', 'build'], {}, root)).stderr).toMatch(/simulate.ts:\d+ has git merge conflict markers/);
});
