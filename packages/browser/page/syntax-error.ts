/** Sucrase blames a syntax error on the start of the enclosing function, so TypeScript supplies the location. */
import type { Problem } from '../../../src/course/language/problem.ts';
import type { Files } from '../shared/protocol.ts';
import { language } from './editor/language.ts';
import { isPageWhole } from './late-parts.ts';
import { currentFiles } from './store.ts';
import { WorkerError } from './worker-client.ts';
import { asSentence } from '../../../src/platform/text/sentence.ts';

export async function syntaxErrorIn(files: Files, path: string): Promise<Problem | undefined> {
  // A test result must not wait for the download.
  if (!isPageWhole()) return undefined;
  const problems = await language.call('problems', files, path).catch(() => []);
  return problems.find(({ isSyntax }) => isSyntax);
}

/** Why a simulation or an experiment did not run. */
export async function describeError(error: unknown): Promise<string> {
  const path = error instanceof WorkerError ? error.uncompiled : undefined;
  const problem = path === undefined ? undefined : await syntaxErrorIn(currentFiles(), path);
  return problem ? `Syntax error in ${path}:${problem.line}: ${problem.message}` : asSentence((error as Error).message);
}
