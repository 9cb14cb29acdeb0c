/** Times what an instructor waits for on a new clone, where nothing has been recorded yet. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { repositoryFiles } from '../../../../src/course/files/repository-files.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { entryFor } from '../../../../src/platform/loader/cache.js';
import { timeCommand } from './commands.ts';
import type { Report } from './timing.ts';

/** Each is timed until it reports its success. */
const FIRST_RUNS = [
  ['slides build', /Wrote /],
  ['publish ../students', /Files changed/],
] as const;

/** Makes a whole copy of the workshop at `root`. */
export async function timeFirstRuns(root: string, isWanted: (name: string) => boolean, report: Report): Promise<void> {
  for (const [command, isDone] of FIRST_RUNS) {
    const name = `first run: node rumor ${command}`;
    if (!isWanted(name)) continue;
    if (!existsSync(root)) {
      for (const file of repositoryFiles(ROOT).files) replaceFile(join(root, file), readFileSync(join(ROOT, file)));
    }
    forgetRecordings();
    report({ ...(await timeCommand(root, command, isDone)), name });
  }
}

/** The copy shares this workshop's cache. The compiled code stays in it, because the survey runs from that. */
function forgetRecordings(): void {
  const cache = dirname(entryFor([], 'txt'));
  for (const name of existsSync(cache) ? readdirSync(cache) : []) {
    if (name.endsWith('.txt')) rmSync(join(cache, name));
  }
}
