import { join } from 'node:path';
import type { Step } from '../course/content/step.ts';
import { readerOf, testSources } from '../course/content/test-files.ts';
import { releaseFiles } from '../course/source/file-lists.ts';
import { tryTests } from '../grade/scoring/judge.ts';
import { openStore } from '../grade/scoring/result-cache.ts';
import { ROOT } from '../platform/fs/root.ts';
import { checksumOf } from './release-files.ts';

/**
 * Rejects with the line at which a test uses what the grader and the browser edition lack. Finding out takes a run, so
 * tests that are as they were released are left out.
 */
export async function refuseUnsupportedTests(steps: readonly Step[]): Promise<void> {
  const [released, read] = [releaseFiles(ROOT), readerOf(ROOT)];
  const isEdited = (name: string): boolean => name.startsWith('test/') && checksumOf(ROOT, name) !== released.get(name);
  const edited = steps.filter((step) => [...testSources(read, step).keys()].some(isEdited));
  if (edited.length === 0) return;
  await tryTests(edited, openStore(join(ROOT, '.workshop', 'grade', 'results.jsonl'), { fresh: false }));
}
