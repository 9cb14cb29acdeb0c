import { posix } from 'node:path';
import { filesMeantBy } from '../../course/source/files-meant-by.ts';
import { finderAmong, pathOfImport } from '../sandbox/guest/imports.ts';
import { MOST_FILES } from '../archives/limits.ts';
import { importsIn } from '../submissions/read-steps.ts';
import type { Submission } from '../submissions/take-in.ts';

/** Files that are uploaded one by one lose their folders. This puts each helper where a step imports it from. */
export function withLooseHelpers(submission: Submission): Submission {
  const { others = [] } = submission;
  const files = new Map(submission.files);
  const helpers = new Map(others.flatMap((each) => (each.helper ? [[posix.basename(each.path), each]] : [])));
  if (helpers.size === 0) return submission;
  const findFile = finderAmong(files.keys());
  const left = new Set(others);
  // A helper that is added here comes up later in this loop, with its own imports.
  for (const [importer, text] of files) {
    const missing = importsIn(text)
      .map((path) => pathOfImport(importer, path))
      .filter((path) => path.startsWith('steps/') && findFile(path) === undefined);
    for (const path of missing.flatMap(filesMeantBy)) {
      const found = helpers.get(posix.basename(path));
      if (found === undefined || files.size >= MOST_FILES) continue;
      files.set(path.slice('steps/'.length), found.helper!);
      left.delete(found);
    }
  }
  return { ...submission, files, others: [...left] };
}
