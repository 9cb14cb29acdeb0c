import { transformSync, type Location, type TransformFailure } from 'esbuild';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { encodingOf, decode } from '../../platform/text/encoding.ts';
import { helpersOf, isFile, stepsLoadedBy } from './imported-files.ts';
import { plainName } from './misnamed-steps.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf, type Step } from '../content/step.ts';
import { jsonIn } from './read-json.ts';
import { withoutComments } from '../content/without-comments.ts';
import { tryTransform } from './esbuild.ts';
import { type Diagnosis, describeDiagnosis } from './diagnosis.ts';
import { CONFLICT_MARKER, hasConflict } from './conflict-markers.ts';
import { insteadOf, renamedIn } from './misplaced-files.ts';

/** TypeScript allows these, but Node does not. */
const NOT_IN_NODE = {
  'a decorator': /^[\w\s{]*(?<!\w)@\w/,
  'an accessor field': /^[\w\s{]*\baccessor #?\w+\s*[=:;!]/,
};

/** Inspects a source file that exists. Ordinary syntax errors are left to the compiler that loads it. */
export function diagnose(file: string): Diagnosis | undefined {
  if (!statSync(file).isFile()) return { kind: 'not-a-file', file };
  if (isUtf16(file)) return { kind: 'utf-16', file };
  // Decode it as Node does: invalid UTF-8 becomes U+FFFD.
  const text = readFileSync(file, 'utf8');
  if (isDamaged(text)) return { kind: 'corrupted', file };
  if (text.startsWith('{\\rtf')) return { kind: 'rich-text', file };
  if (text.includes('\0')) return { kind: 'mixed-encoding', file, line: lineOf(/\0/, text) };
  // Conflict markers and unusual characters are harmless in comments and strings.
  const error = CONFLICT_MARKER.test(text) || /(?!^\uFEFF)[\p{Cf}\uFFFD]/u.test(text) ? syntaxErrorIn(text) : undefined;
  if (error === undefined) return undefined;
  if (hasConflict(text) || CONFLICT_MARKER.test(error.lineText))
    return { kind: 'merge-conflict', file, line: lineOf(CONFLICT_MARKER, text) };
  const rest = Buffer.from(error.lineText).subarray(error.column).toString();
  if (/^\w*\uFFFD/.test(rest)) return { kind: 'invalid-utf-8', file, line: error.line };
  return /^\p{Cf}/u.test(rest) ? { kind: 'invisible-character', file, line: error.line } : undefined;
}

/** Inspects a step and its helpers. A file that is simply absent is not reported, because nothing may import it. */
export function diagnoseStep(folder: string, step: Step): Diagnosis | undefined {
  const file = join(folder, fileOf(step));
  if (existsSync(file)) return diagnose(file) ?? diagnoseImports(folder, step);
  const found = insteadOf(folder, step);
  if (found === undefined) return undefined;
  return { kind: renamedIn(folder, step) === undefined ? 'moved' : 'renamed', file, found };
}

function diagnoseImports(folder: string, step: Step): Diagnosis | undefined {
  const file = join(folder, fileOf(step));
  const normalize = (path: string): string => path.split('/').map(plainName).join('/');
  for (const helper of helpersOf(folder, step)) {
    if (existsSync(helper)) {
      const cause = diagnose(helper);
      if (cause !== undefined) return { kind: 'broken-import', file, cause };
      continue;
    }
    const imported = slashed(relative(folder, helper));
    const found = filesBelow(folder).find((each) => normalize(each) === normalize(imported));
    if (found === undefined) continue;
    if (dirname(found) !== dirname(imported)) return { kind: 'misnamed-import', file, imported, found };
    return { kind: 'misnamed-import', file, imported: basename(imported), found: basename(found) };
  }
  return undefined;
}

/** Adds the causes for which Vite names no file. Some are heuristics, so call this only after loading has failed. */
export function diagnoseFailedStep(folder: string, step: Step): Diagnosis | undefined {
  const file = join(folder, fileOf(step));
  const diagnosis = diagnoseStep(folder, step);
  if (diagnosis !== undefined) return diagnosis;
  if (!existsSync(file)) return { kind: 'missing', file };
  const jsonFiles = helpersOf(folder, step).filter((helper) => helper.endsWith('.json') && isFile(helper));
  try {
    for (const json of jsonFiles) jsonIn(readFileSync(json), basename(json));
  } catch (error) {
    return { kind: 'invalid-json-import', file, detail: (error as Error).message };
  }
  const code = withoutComments(readFileSync(file, 'utf8'));
  for (const [detail, pattern] of Object.entries(NOT_IN_NODE)) {
    const line = lineOf(pattern, code);
    if (line > 0) return { kind: 'unsupported-syntax', file, line, detail };
  }
  return undefined;
}

/** Inspects a step that runs from a copy of `folder`. Copying converts UTF-16, but leaves outside helpers behind. */
export function diagnoseForCopy(folder: string, step: Step): Diagnosis | undefined {
  const file = join(folder, fileOf(step));
  if (!isFile(file)) return undefined;
  const diagnosis = isUtf16(file) ? diagnoseImports(folder, step) : diagnoseStep(folder, step);
  if (diagnosis !== undefined) return diagnosis;
  const isOutside = (helper: string): boolean => ![folder, join(ROOT, 'src')].some((it) => helper.startsWith(it + sep));
  const outside = helpersOf(folder, step, dirname(folder)).find(isOutside);
  if (outside === undefined) return undefined;
  return { kind: 'outside-import', file, imported: basename(outside), folder: basename(folder) };
}

/** Inspects the slides' code, HTML or CSS. Invalid UTF-8 matters even in strings here, because it would be shown. */
export function diagnoseSlideSource(file: string): Diagnosis | undefined {
  const role = 'slides';
  const bytes = readFileSync(file);
  const text = decode(bytes);
  if (hasConflict(text)) return { kind: 'merge-conflict', file, role, line: lineOf(CONFLICT_MARKER, text) };
  if (isUtf16(file)) return { kind: 'utf-16', file, role };
  const line = lineOf(file.endsWith('.css') ? /\0/ : /[\0\uFFFD]/, bytes.toString());
  if (line > 0) return { kind: 'invalid-utf-8', file, role, line };
  if (!file.endsWith('.ts')) return undefined;
  const { code, complaints } = tryTransform(text);
  const [error] = complaints;
  if (code !== undefined || !error?.location) return undefined;
  return { kind: 'syntax-error', file, role, line: error.location.line, detail: error.text };
}

/** Classifies what Node or esbuild threw during an import. `file` is as they name it, so it may be relative. */
export function diagnoseImportError(error: unknown): Diagnosis | undefined {
  const message = error instanceof Error ? error.message : '';
  const [, from, name] = /module '(\..+)' does not provide an export named '(.+)'/.exec(message) ?? [];
  if (name !== undefined) return { kind: 'missing-export', file: from!, name };
  const [, file, line, detail] = /^(.+):(\d+):\d+: ERROR: (.+)/m.exec(message) ?? [];
  return file === undefined ? undefined : { kind: 'syntax-error', file, line: Number(line), detail: detail! };
}

/** Describes the first file up to `last` that cannot be loaded. */
export function firstUnreadable(folder: string, last: Step): string | undefined {
  for (const step of stepsLoadedBy(folder, last)) {
    const diagnosis = diagnoseStep(folder, step);
    if (diagnosis !== undefined) return describeDiagnosis(diagnosis, fileOf(step));
  }
  return undefined;
}

/** Describes a step file that was renamed or moved. */
export function misnamedIn(folder: string, step: Step): string | undefined {
  const diagnosis = existsSync(join(folder, fileOf(step))) ? undefined : diagnoseStep(folder, step);
  return diagnosis && describeDiagnosis(diagnosis, fileOf(step));
}

/** Returns an error message if an import failed because a step file is missing. */
export function missingStep(folder: string, error: unknown): string | undefined {
  const step = ALL_STEPS.find((each) => String(error).includes(each.file) && !existsSync(join(folder, fileOf(each))));
  if (step === undefined) return undefined;
  const resetStep = resolve(folder) === join(ROOT, 'steps') ? step.number : undefined;
  return describeDiagnosis({ kind: 'missing', file: join(folder, fileOf(step)), resetStep }, fileOf(step));
}

/** Windows PowerShell and some editors save text in UTF-16. Node and Vite do not read that. */
export function isUtf16(file: string): boolean {
  return encodingOf(readFileSync(file)).startsWith('utf-16');
}

function syntaxErrorIn(text: string): Location | undefined {
  try {
    transformSync(text, { loader: 'ts', logLevel: 'silent', tsconfigRaw: {} });
    return undefined;
  } catch (error) {
    return (error as TransformFailure).errors?.[0]?.location ?? undefined;
  }
}

export function isDamaged(text: string): boolean {
  return text.includes('\0\0');
}

function lineOf(pattern: RegExp, code: string): number {
  return code.split('\n').findIndex((text) => pattern.test(text)) + 1;
}
