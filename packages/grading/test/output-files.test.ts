import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { rumor } from '../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';

test('--csv backs up an unrelated file before replacing it, and --json is plain ASCII', async () => {
  const [submission, out] = [join(temporaryFolder(), 'Jörg'), temporaryFolder()];
  replaceFile(join(submission, 'steps/01-peer-selection/select-peers.ts'), 'export const selectPeers = () => [];');
  replaceFile(join(out, 'a.csv'), 'Name,Midterm');
  const grade = () => rumor(['grade', submission, '--steps', '1', '--json', '--csv', join(out, 'a.csv')]);
  expect((await grade()).stdout).toContain('J\\u00f6rg');
  expect((await grade()).stderr).not.toContain('a different table');
  expect(readdirSync(out)).toHaveLength(2);
  expect(readFileSync(join(out, 'a-before-1.csv'), 'utf8')).toBe('Name,Midterm');
});
