/** Problems in source files that explain a failed test run better than the tests can. */
import { relative, resolve } from 'node:path';
import { helpersOf, isFile, readUnlessLocked, stepsLoadedBy } from '../../course/source/imported-files.ts';
import { ESBUILD, tryTransform } from '../../course/source/esbuild.ts';
import { findModuleProblem } from '../../course/source/module-problems.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { describeMissingFile } from '../../platform/fs/missing-file.js';
import { slashed } from '../../platform/fs/slashed.ts';
import { checksFileOf, fileOf, testFileOf, type Step } from '../../course/content/step.ts';
import type { Trouble } from './outcome.ts';
import { isUtf16, diagnoseFailedStep } from '../../course/source/diagnose.ts';
import { type Diagnosis, describeDiagnosis } from '../../course/source/diagnosis.ts';
import { describeStrayCopy } from '../../course/source/misplaced-files.ts';

/** What keeps the step's own files from loading, in the same words for every runner. */
export function findLoadProblem(
  root: string,
  code: string,
  step: Step,
  standIns: ReadonlyMap<string, string>,
): Trouble | undefined {
  return findUnreadableStep(root, code, step, standIns) ?? findSyntaxError(root, code, step, standIns);
}

/** Finds the first missing or unloadable file in this step or an earlier one. Skips the files in `overrides`. */
export function findUnreadableStep(
  root: string,
  code: string,
  step: Step,
  overrides: ReadonlyMap<string, string> = new Map(),
): Trouble | undefined {
  for (const each of stepsLoadedBy(resolve(root, code), step)) {
    if (overrides.has(fileOf(each))) continue;
    const diagnosis = diagnoseFailedStep(resolve(root, code), each);
    if (diagnosis === undefined) continue;
    const trouble = { ...troubleFrom(diagnosis, `${slashed(code)}/${fileOf(each)}`), inStep: each.number };
    if (diagnosis.kind !== 'missing') return trouble;
    if (each === step)
      return { ...trouble, message: `${trouble.message} Was it deleted, renamed or moved?`, reset: true };
    return { ...trouble, message: `${trouble.message} Run node rumor reset ${each.number} to restore it.` };
  }
  return undefined;
}

function troubleFrom(diagnosis: Diagnosis, name: string): Trouble {
  if (diagnosis.kind !== 'merge-conflict') return { message: `${describeDiagnosis(diagnosis, name)}.`, diagnosis };
  // The line is shown as a location below the message, so the message leaves it out.
  const { line = 1, ...withoutLine } = diagnosis;
  return { message: `${describeDiagnosis(withoutLine, name)}.`, place: { file: name, line }, diagnosis };
}

/** Detects a test file that an editor has renamed or saved in another encoding. */
export function unreadableTests(root: string, step: Step): Trouble | undefined {
  const [tests, checks] = [resolve(root, testFileOf(step)), resolve(root, checksFileOf(step))];
  const files = readIfThere(tests)?.includes(`./checks/${step.folder}.ts`) ? [tests, checks] : [tests];
  for (const file of files) {
    if (!isFile(file)) return { message: `${describeMissingFile(resolve(root), file)}.` };
    if (isUtf16(file)) return troubleFrom({ kind: 'utf-16', file, role: 'test' }, slashed(relative(root, file)));
  }
  return undefined;
}

/** The tests fail because the work is in another file. */
export function strayCopyProblem(root: string, code: string, step: Step): Trouble | undefined {
  const sentence = describeStrayCopy(resolve(root, code), step);
  return sentence === undefined ? undefined : { message: `${slashed(code)}/${sentence}.` };
}

/** What the tests accept in the step's files, but Node does not. `source` is the step's own. */
export function moduleProblem(root: string, code: string, step: Step, source: string): Trouble | undefined {
  const entry = `steps/${fileOf(step)}`;
  const pathOf = (name: string): string =>
    name.startsWith('steps/') ? resolve(root, code, name.slice('steps/'.length)) : resolve(root, name);
  const found = findModuleProblem(entry, (name) => (name === entry ? source : readUnlessLocked(pathOf(name))), ESBUILD);
  return found && { ...found, place: { ...found.place, file: slashed(relative(root, pathOf(found.place.file))) } };
}

/** Compiles the learner's own files as the grader does. Vite may report an error in generated code. */
function findSyntaxError(
  root: string,
  code: string,
  step: Step,
  standIns: ReadonlyMap<string, string>,
): Trouble | undefined {
  const folder = resolve(root, code);
  const files = [step, ...stepsLoadedBy(folder, step).slice(0, -1)].flatMap((each) => [
    resolve(folder, fileOf(each)),
    ...helpersOf(folder, each),
  ]);
  for (const file of files.filter((name) => /\.[jt]s$/.test(name))) {
    const source = standIns.get(slashed(relative(folder, file))) ?? readIfThere(file) ?? '';
    const { code: compiled, complaints } = tryTransform(source);
    const { text, location } = complaints[0] ?? {};
    if (compiled !== undefined || !location) continue;
    const place = { file: slashed(relative(root, file)), line: location.line };
    return {
      message: `Syntax error: ${text}`,
      isSyntax: true,
      place,
      excerpt: { text: location.lineText, column: location.column },
    };
  }
  return undefined;
}
