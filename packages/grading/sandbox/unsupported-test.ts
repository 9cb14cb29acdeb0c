/** Finds the line at which a step's tests have used what the grader lacks. */
import { SourceMap } from 'node:module';
import { join } from 'node:path';
import { locateTest } from '../../../src/course/content/declared-tests.ts';
import { testFileOf, type Step } from '../../../src/course/content/step.ts';
import { readerOf } from '../../../src/course/content/test-files.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { bundleTests } from './bundle-tests.ts';
import type { Unsupported } from './guest/protocol.ts';

export class UnsupportedTestError extends Refusal {
  readonly step: Step;
  readonly where: string;
  readonly problem: string;

  constructor(step: Step, where: string, problem: string) {
    super(`${where}: ${problem}`);
    this.step = step;
    this.where = where;
    this.problem = problem;
  }
}

export async function explainUnsupported(
  step: Step,
  { message, frames, test }: Unsupported,
): Promise<UnsupportedTestError> {
  const [script] = await bundleTests([join(ROOT, testFileOf(step))], 'inline');
  const map = new SourceMap(JSON.parse(Buffer.from(script!.slice(script!.lastIndexOf(',') + 1), 'base64').toString()));
  const places = frames.flatMap((frame) => {
    const [, line, column] = frame.split(':').map(Number);
    const entry = map.findEntry(line! - 1, column! - 1);
    return 'originalLine' in entry ? [{ file: entry.originalSource, line: entry.originalLine + 1 }] : [];
  });
  // The workshop's helpers only pass on what a test has asked for.
  const used = places.find(({ file }) => /^test\/(?!support\/)/.test(file));
  const place = used ?? (test === undefined ? undefined : locateTest(readerOf(ROOT), step, test)) ?? places[0];
  return new UnsupportedTestError(
    step,
    place === undefined ? testFileOf(step) : `${place.file}:${place.line}`,
    message,
  );
}
