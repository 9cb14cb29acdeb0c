import { createHash } from 'node:crypto';
import { posix, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { knownStarters } from '../../course/source/edition.ts';
import { readUnlessLocked } from '../../course/source/imported-files.ts';
import { ALL_STEPS, COURSE_STEPS, REQUIRED_STEPS } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { importGraph } from '../../course/source/import-graph.ts';
import { earlierSolutionsOf } from '../../course/content/material.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { currentTests } from '../../course/content/test-files.ts';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { parseRecord, RECORD_FILE, type StepRecord } from '../../course/content/submission-record.ts';
import { codeIdOf } from '../model/record/code-id.ts';
import { isStillCaughtUp } from '../model/record/record.ts';
import { classifyFile, type Written } from '../model/standing.ts';

/** The required steps, plus each optional step that the learner has started. */
export function activeSteps(files: readonly Written[]): readonly Step[] {
  return stepsToKeep(files).filter(({ isLeftOut }) => isLeftOut !== true);
}

/** The active steps, plus each that the learner started before the course left it out. */
export function stepsToKeep(files: readonly Written[]): readonly Step[] {
  return ALL_STEPS.slice(0, files.length).filter((step, index) => {
    const { file } = files[index]!;
    return REQUIRED_STEPS.includes(step) || file === 'own' || file === 'reference';
  });
}

/** The optional steps that the learner has not started. */
export function offeredSteps(files: readonly Written[]): readonly Step[] {
  return COURSE_STEPS.filter(({ optional }, index) => optional === true && files[index]?.file === 'starter');
}

export function describeOffer({ number, title }: Step): string {
  return `Optional: step ${number}, ${title}. To try it, run node rumor start ${number}`;
}

/** Reads the files of all steps in the folder `code`. */
export function lookAt(root: string, code: string): Written[] {
  // Code that needs a newer Node passes only there.
  const hash = createHash('sha256').update(process.versions.node.split('.')[0]!);
  const hashed = new Map<string, string | undefined>();
  const origins = parseRecord(readIfThere(resolve(root, code, RECORD_FILE)));
  const inSteps = (name: string): string => `steps/${posix.relative(slashed(resolve(root, code)), name)}`;
  const textsByPath = (): Record<string, string | undefined> => Object.fromEntries([...hashed].map(([name, text]) => [inSteps(name), text]));
  const { sources } = currentTests(root);
  let allReference = true;
  return ALL_STEPS.map((step) => {
    const path = resolve(root, code, fileOf(step));
    const { text: source = '', file, isReference, isCaughtUp } = classify(root, step, read(path), origins?.get(fileOf(step)));
    allReference &&= isReference;
    const { files, isComplete } = importGraph([slashed(path)], readUnlessLocked, (name) => !hashed.has(name));
    const others = isComplete ? [] : filesBelow(resolve(root, code)).map((name) => read(resolve(root, code, name)));
    for (const [name, text] of files) hashed.set(name, text);
    hash.update(joinTexts([...files.values(), ...others]));
    // Tests may play the step's declared run.
    const tests = [...sources.get(step.number)!.values(), JSON.stringify(step.run)].map(checksumOfTestSource).join();
    let id: string | undefined;
    const codeId = (): string => (id ??= codeIdOf(step, textsByPath()));
    return { fingerprint: hash.copy().update(tests).digest('hex').slice(0, 16), file, allReference, isCaughtUp, source, codeId };
  });
}

/** The steps' tests share most of their files. */
const sourceChecksums = new Map<string, string>();

function checksumOfTestSource(text: string): string {
  if (!sourceChecksums.has(text)) sourceChecksums.set(text, createHash('sha256').update(joinTexts([text])).digest('hex'));
  return sourceChecksums.get(text)!;
}

function joinTexts(texts: readonly (string | undefined)[]): string {
  return texts.map((text) => `${text?.replaceAll('\r\n', '\n')}\0`).join('');
}

interface Classified {
  readonly text: string | undefined;
  readonly reference: string | undefined;
  readonly file: Written['file'];
  /** The file is a reference solution, character for character. */
  readonly isReference: boolean;
  readonly origin: StepRecord | undefined;
  readonly isCaughtUp: boolean;
}

/** Comparing with every released version takes time, and a save changes only one file. */
const classified = new Map<string, Classified>();

export function classify(root: string, step: Step, text: string | undefined, origin?: StepRecord): Classified {
  const path = resolve(root, 'solutions', fileOf(step));
  const reference = read(path);
  const last = classified.get(path);
  if (last !== undefined && isDeepStrictEqual([last.text, last.reference, last.origin], [text, reference, origin])) return last;
  const references = [reference ?? [], earlierSolutionsOf(root, step)].flat();
  // Deriving the starters takes time, and every starter has a TODO.
  const starters = text?.includes('TODO') === true ? knownStarters(root, step, text) : [];
  const file = classifyFile(text, references, starters);
  const isCaughtUp = file !== 'starter' && origin !== undefined && isStillCaughtUp(step, { source: text ?? '', ...origin }, references);
  const result = { text, reference, file, isReference: references.includes(text ?? ''), origin, isCaughtUp };
  classified.set(path, result);
  return result;
}

function read(file: string): string | undefined {
  return readIfThere(file)?.replaceAll('\r\n', '\n');
}
