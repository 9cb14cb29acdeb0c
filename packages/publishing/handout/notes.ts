/** Tells the instructor which of their own changes a handout has, and which it leaves out. */
import { join } from 'node:path';
import { readText } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { knownStarters, readManifest } from '../../../src/course/source/edition.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { isInEdition } from '../edition/edition-files.ts';
import { isShipped } from '../../../src/course/files/release-files.ts';
import { STUDENT_README } from '../edition/student-pages.ts';
import type { Handout } from './handout.ts';

const MAX_UNDECLARED_NAMES = 12;

export function handoutNotes(handout: Handout): string[] {
  const { root, limits, added } = handout;
  if (readManifest(root) !== undefined) return ignoredStepEdits(root);
  const isPacked = (name: string): boolean => !limits.isCourse || isInEdition(name);
  const goesOut = (name: string): boolean => handout.has(name) && isPacked(name);
  const withheld = added.filter((name) => !goesOut(name));
  const notes = [
    ...listing('Students get these files that you added. To leave one out, use --exclude:', added.filter(goesOut)),
    ...listing('Students do not get these files that you added:', withheld),
    ...describeUndeclared(handout, isPacked),
    ...ignoredStepEdits(root),
  ];
  if (handout.has('.npmrc') && handout.text('.npmrc') !== readText(root, '.npmrc')) {
    notes.push("Ignored your edits to .npmrc, which can hold credentials. Students get the workshop's.");
  }
  if (limits.isCourse && !isShipped(root, 'README.md')) {
    notes.push(`Ignored your edits to README.md. The students' README comes from ${STUDENT_README}.`);
  }
  return notes;
}

/** Lists the files that a handout of this kind would have, if they were declared. */
export function describeUndeclared(handout: Handout, isOfKind: (name: string) => boolean): string[] {
  const names = handout.undeclared.filter(isOfKind);
  const shown = names.slice(0, MAX_UNDECLARED_NAMES);
  if (names.length > shown.length) shown.push(`and ${names.length - shown.length} more`);
  return listing(`Left out these files, which are not part of the course. To add one, ${handout.howToDeclare}:`, shown);
}

function ignoredStepEdits(root: string): string[] {
  return ALL_STEPS.flatMap((step) => {
    const name = `steps/${fileOf(step)}`;
    if (!isFile(join(root, name)) || knownStarters(root, step).includes(readText(root, name))) return [];
    return [`Ignored ${name}, which differs from its starter. Starters come from solutions/${fileOf(step)}.`];
  });
}

function listing(heading: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [heading, ...names.map((name) => `  ${printableName(name)}`)];
}
