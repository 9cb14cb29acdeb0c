import type { Step } from '../../../src/course/content/step.ts';
import { readerOf, testSources } from '../../../src/course/content/test-files.ts';
import { releaseFiles } from '../../../src/course/source/file-lists.ts';
import { tryTests } from './judge.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { checksumOf } from '../../../src/course/files/release-files.ts';
import { courseResults } from './course-bench.ts';

/**
 * Rejects with the line at which a test uses what the grader and the browser edition lack. Finding out takes a run, so
 * tests that are as they were released are left out.
 */
export async function refuseUnsupportedTests(steps: readonly Step[]): Promise<void> {
  const [released, read] = [releaseFiles(ROOT), readerOf(ROOT)];
  const isEdited = (name: string): boolean => name.startsWith('test/') && checksumOf(ROOT, name) !== released.get(name);
  const edited = steps.filter((step) => [...testSources(read, step).keys()].some(isEdited));
  if (edited.length === 0) return;
  await tryTests(edited, courseResults());
}
