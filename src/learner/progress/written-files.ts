import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { knownStarters } from '../../course/source/edition.ts';
import { importGraph, readSource } from '../../course/source/imported-files.ts';
import { earlierSolutionsOf } from '../../course/content/material.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ALL_STEPS, fileOf, type Step } from '../../course/content/steps.ts';
import { currentTests } from '../../course/content/test-files.ts';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { classifyFile, type Written } from '../model/standing.ts';

/** The required steps, plus each optional step that the learner has started. Steps beyond the end of `files` are left out. */
export function activeSteps(files: readonly Written[]): readonly Step[] {
  return ALL_STEPS.slice(0, files.length).filter(({ number, optional }) => {
    const { file } = files[number - 1]!;
    return optional !== true || file === 'own' || file === 'reference';
  });
}

/** The optional steps that the learner has not started. */
export function offeredSteps(files: readonly Written[]): readonly Step[] {
  return ALL_STEPS.filter(({ number, optional }) => optional === true && files[number - 1]?.file === 'starter');
}

export function describeOffer({ number, title }: Step): string {
  return `Optional: step ${number}, ${title}. To try it, run node rumor start ${number}`;
}

/** Reads the files of all steps in the folder `code`. */
export function lookAt(root: string, code: string): Written[] {
  // Code that needs a newer Node passes only there.
  const hash = createHash('sha256').update(process.versions.node.split('.')[0]!);
  const hashed = new Set<string>();
  const { sources } = currentTests(root);
  let allReference = true;
  return ALL_STEPS.map((step) => {
    const path = resolve(root, code, fileOf(step));
    const { file, isReference } = classify(root, step, read(path));
    allReference &&= isReference;
    const { files, isComplete } = importGraph([slashed(path)], readUnlessLocked, (name) => !hashed.has(name));
    const others = isComplete ? [] : filesBelow(resolve(root, code)).map((name) => read(resolve(root, code, name)));
    for (const name of files.keys()) hashed.add(name);
    hash.update(joinTexts([...files.values(), ...others]));
    const tests = [...sources.get(step.number)!.values()].map(checksumOfTestSource).join();
    return { fingerprint: hash.copy().update(tests).digest('hex').slice(0, 16), file, allReference };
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

function readUnlessLocked(path: string): string | undefined {
  try {
    return readSource(path);
  } catch {
    return undefined;
  }
}

interface Classified {
  readonly text: string | undefined;
  readonly reference: string | undefined;
  readonly file: Written['file'];
  /** The file is a reference solution, character for character. */
  readonly isReference: boolean;
}

/** Comparing with every released version takes time, and a save changes only one file. */
const classified = new Map<string, Classified>();

function classify(root: string, step: Step, text: string | undefined): Classified {
  const path = resolve(root, 'solutions', fileOf(step));
  const reference = read(path);
  const last = classified.get(path);
  if (last !== undefined && last.text === text && last.reference === reference) return last;
  const references = [reference ?? [], earlierSolutionsOf(root, step)].flat();
  // Deriving the starters takes time, and every starter has a TODO.
  const starters = text?.includes('TODO') === true ? knownStarters(root, step, text) : [];
  const result = { text, reference, file: classifyFile(text, references, starters), isReference: references.includes(text ?? '') };
  classified.set(path, result);
  return result;
}

function read(file: string): string | undefined {
  return readIfThere(file)?.replaceAll('\r\n', '\n');
}
