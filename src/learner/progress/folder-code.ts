/** Reads the code of a learner's record from `steps/`. */
import { readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { RECORD_FILE } from '../../course/content/submission-record.ts';
import { PROVIDED_FILES } from '../../course/source/imported-files.ts';
import { isOwnTest } from '../../course/source/test-names.ts';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { decode } from '../../platform/text/encoding.ts';
import type { IncomingCode } from '../model/record/transfer.ts';
import { catchUpHistory } from './catch-up-history.ts';

/** A step has no origin in a folder that the workshop has never run in. */
export function codeIn(root: string): IncomingCode {
  const origins = catchUpHistory(root);
  const files = learnerFilesIn(root).filter((name) => !isOwnTest(name));
  return Object.fromEntries(
    files.map((name) => {
      const source = decode(readFileSync(join(root, 'steps', name))).replaceAll('\r\n', '\n');
      return [`steps/${name}`, { source, ...origins.get(name) }];
    }),
  );
}

/** Everything in `steps/` except provided files, and editor or Git metadata. */
export function learnerFilesIn(root: string): string[] {
  return filesBelow(join(root, 'steps'))
    .filter((name) => !PROVIDED_FILES.test(basename(name)) || isInOwnFolder(name))
    .filter((name) => name !== RECORD_FILE && !/\.sw[a-p]$|(^|\/)\.(git|idea)(\/|$)/.test(name));
}

function isInOwnFolder(name: string): boolean {
  const folder = posix.dirname(name);
  return /\.(md|json)$/.test(name) && folder !== '.' && !ALL_STEPS.some((step) => step.folder === folder);
}
