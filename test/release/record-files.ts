/** Records the tracked files as the workshop's own. Run it before each release, and never in a course's copy. */
import { join } from 'node:path';
import { repositoryFiles } from '../../src/classroom/kit/repository-files.ts';
import { checksumOf, RELEASE_LIST } from '../../src/classroom/publish/release-files.ts';
import { replaceFile } from '../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../src/platform/fs/root.ts';

const names = repositoryFiles(ROOT).files.filter((name) => name !== RELEASE_LIST);
replaceFile(join(ROOT, RELEASE_LIST), names.map((name) => `${checksumOf(ROOT, name)} ${name}\n`).join(''));
