import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isFile } from '../../course/source/imported-files.ts';
import { isOwnTest } from '../../course/source/test-names.ts';
import { learnerFilesIn } from '../../learner/progress/folder-code.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { testFileBeside } from '../../platform/fs/write-with-backup.ts';
import { decode } from '../../platform/text/encoding.ts';

/** Both folders have the examples. An edited version wins, and two edited versions are both kept. */
export function importOwnTests(
  root: string,
  from: string,
  isSkipped: (name: string) => boolean,
  isShipped: (copy: string, name: string) => boolean,
): void {
  for (const name of learnerFilesIn(from).filter(isOwnTest)) {
    const path = `steps/${name}`;
    if (isSkipped(path)) continue;
    const bytes = readFileSync(join(from, path));
    const target = join(root, path);
    if (!isFile(target)) replaceFile(target, bytes);
    else if (decode(bytes) === decode(readFileSync(target)) || isShipped(from, path)) continue;
    else
      replaceFile(isShipped(root, path) ? target : join(root, 'steps', testFileBeside(name, 'imported', bytes)), bytes);
  }
}
