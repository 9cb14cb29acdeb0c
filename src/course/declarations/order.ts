/** The file that says which steps a course has, and in which order. */
import { UsageError } from '../../platform/refusal.ts';
import { CONFLICT_MARKER, conflictIn } from '../source/conflict-markers.ts';
import { isSameName, kindOf, labelOf, numberOfFolder, type Step } from '../content/step.ts';

export const ORDER_FILE = 'course-order.txt';

const EXAMPLE = 'List numbers, ranges or folder names, as in: 01-04 11-flooding';
/** Word processors replace a hyphen between numbers with a dash. */
const RANGE = /^(\d\d?)(?:[-–](\d\d?))?$/;

function refuse(problem: string): never {
  throw new UsageError(`${ORDER_FILE}: ${problem}`);
}

/** Returns the named steps' folders, in order. `folders` are all that exist. */
export function parseOrder(text: string, folders: readonly string[]): string[] {
  if (CONFLICT_MARKER.test(text)) throw new UsageError(`${ORDER_FILE} ${conflictIn(text)}`);
  const words = text
    .replace(/#.*/g, '')
    .replace(/(?<=\d) +([-–]) +(?=\d)/g, '$1')
    .split(/[\s,]+/)
    .filter(Boolean);
  const order = words.flatMap((word) => numbersIn(word, folders).map((number) => folderOf(number, folders)));
  if (order.length === 0) refuse(`it names no step. ${EXAMPLE}`);
  const repeated = order.find((folder, index) => order.indexOf(folder) < index);
  if (repeated !== undefined) refuse(`it names ${repeated} twice. Keep one of them`);
  for (const folder of order) {
    // A learner's results and a step's slides go by this name, and so does a step that is renumbered.
    const namesake = folders.find((other) => other !== folder && isSameName(other, folder));
    if (namesake !== undefined) refuse(`${folder} and ${namesake} differ only in their number. Rename your own step`);
  }
  return order;
}

function numbersIn(word: string, folders: readonly string[]): number[] {
  if (folders.includes(word)) return [numberOfFolder(word)];
  const [, first, last = first] = RANGE.exec(word) ?? [];
  if (first === undefined) refuse(`there is no step ${JSON.stringify(word)}. ${EXAMPLE}`);
  const [from, to] = [Number(first), Number(last)];
  if (from > to) refuse(`the range ${word} runs backward. Name those steps one by one`);
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

function folderOf(number: number, folders: readonly string[]): string {
  const label = labelOf(number);
  const [folder, twin] = folders.filter((each) => numberOfFolder(each) === number);
  if (folder === undefined) refuse(`there is no step ${label}, because no folder in solutions/ begins with ${label}-`);
  if (twin === undefined) return folder;
  const free = labelOf(Math.max(...folders.map(numberOfFolder)) + 1);
  const fix = `Give your own step a free number, such as ${free}: here, in its files' paths, and in imports`;
  return refuse(`${folder} and ${twin} both have the number ${label}. ${fix}`);
}

/** Throws unless each step of the course comes after those that it needs. `steps` ends with those left out. */
export function checkOrder(steps: readonly Step[]): void {
  const course = steps.filter(({ isLeftOut }) => isLeftOut !== true);
  for (const step of steps) {
    // The grader tells a loose file's step by its name.
    const twin = steps.find((other) => other !== step && other.file === step.file);
    if (twin !== undefined)
      refuse(`${step.folder} and ${twin.folder} both have the file ${step.file}. Rename your own`);
  }
  const store = steps.find(({ isOwn, features }) => isOwn !== true && features?.includes('sync'));
  for (const [index, step] of course.entries()) {
    const isNeeded = (other: Step): boolean =>
      step.imports.includes(other.number) || (other === store && kindOf(step).hasApplications);
    // The last one is closest to the step, and so is easiest to recognize in its imports.
    const unmet = steps.findLast((other, place) => isNeeded(other) && place > index);
    if (unmet !== undefined) refuse(describeNeed(step, unmet.folder, unmet.isLeftOut === true));
    const skipped = course.find((other) => step.imports.includes(other.number) && other.optional === true);
    if (skipped !== undefined && step.optional !== true) {
      refuse(`${step.folder} needs ${skipped.folder}, which is optional. Make both optional, or neither`);
    }
  }
  if (course.every(({ optional }) => optional === true)) refuse('all of its steps are optional. Add a required one');
}

export function describeNeed({ folder }: Pick<Step, 'folder'>, needed: string, isLeftOut: boolean): string {
  if (!isLeftOut) return `${folder} needs ${needed}, which comes after it. Put ${needed} first`;
  return `${folder} needs ${needed}, which is left out. Add ${needed} before it, or leave out both`;
}
