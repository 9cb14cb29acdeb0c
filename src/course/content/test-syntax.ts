import { transformSync, type TransformFailure } from 'esbuild';
import type { Problem } from './step-problems.ts';
import { checksFileOf, testFileOf, type Step } from './step.ts';
import { readerOf } from './test-files.ts';

/** The first syntax error in a step's specification, and in its checks. */
export function testSyntaxErrors(root: string, step: Step): Problem[] {
  return [testFileOf(step), checksFileOf(step)].flatMap((file) => syntaxErrors(file, readerOf(root)(file) ?? ''));
}

function syntaxErrors(file: string, source: string): Problem[] {
  // The bundler's error for a file in UTF-16 gets its own advice.
  if (source.includes('\0')) return [];
  try {
    transformSync(source, { loader: 'ts', logLevel: 'silent' });
    return [];
  } catch (error) {
    const [first] = (error as Partial<TransformFailure>).errors ?? [];
    if (first === undefined) throw error;
    return [{ where: `${file}:${first.location?.line ?? 1}`, problem: `has a syntax error: ${first.text}` }];
  }
}
