/** Step files from before the markers were reworded must keep working. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { fillGaps, gapsIn, findTodos, starterOf, withoutMarks } from '../../../../src/course/content/gaps.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { RENAMED_TASKS } from '../../../../src/course/content/renamed-tasks.ts';
import { shuffledGaps } from '../../../../src/course/source/shuffled-hints.ts';
import { readPartialStep } from '../../../../src/course/source/partial-step.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { tryTransform } from '../../../../src/course/source/esbuild.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { outdated, update } from '../../../../src/update/starters/update.ts';
import { ROOT } from '../../support/cli.ts';
import { learnersRepository } from '../../learner/progress/repository.ts';
import { filesOnDisk } from '../../../../src/course/source/files-on-disk.ts';

/** The last version of each step in test/earlier that has the old markers. */
const VERSIONS = ['9c4d9fa', '7091b64', '3f1dab4', 'f72982b', '3d166f9', '7e04b12', '6e01138', 'badc2d0'];

function compile(code: string): string {
  const compiled = tryTransform(code, { minifyWhitespace: true }).code;
  expect(compiled).toBeDefined();
  return compiled!;
}

test('every renamed task maps to a current marker', () => {
  const current = STEPS.flatMap((step) => gapsIn(solutionOf(ROOT, step)).map(({ wording }) => wording));
  for (const [before, after] of RENAMED_TASKS) {
    expect(current).not.toContain(before);
    expect(current).toContain(after);
  }
});

describe.each(STEPS)('$folder with the old markers', (step) => {
  const old = readText(ROOT, `test/earlier/${fileOf(step).replace(/\.ts$/, `-${VERSIONS[step.number - 1]}.ts.txt`)}`);
  const current = solutionOf(ROOT, step);
  const gaps = gapsIn(old);

  /** The starter of `solution`, with the learner's code in the first `count` gaps. */
  function withWork(solution: string, count: number): string {
    const starter = starterOf(solution, step.number);
    return fillGaps(starter, (_, i) => (i < count ? [`    // my note ${i}`, ...gaps[i]!.lines] : undefined));
  }

  function repositoryWith(code: string): ReturnType<typeof learnersRepository> {
    const repository = learnersRepository();
    cpSync(join(ROOT, 'test', 'earlier'), join(repository.root, 'test', 'earlier'), { recursive: true });
    repository.write(step.number, code);
    return repository;
  }

  async function updated(code: string): Promise<string> {
    const { root, read } = repositoryWith(code);
    const result = await update(root, [step], new Date(0), async () => Infinity);
    expect(result).toMatchObject({ left: [], spared: [] });
    return read(step.number);
  }

  test.each([...gaps.keys()])('with %i gaps written, runs and has task text and hints', (count) => {
    const { root } = repositoryWith(withWork(old, count));
    const { open: inWritingOrder, completed } = readPartialStep(filesOnDisk(root), 'steps', step)!;
    const open = inWritingOrder.toSorted((a, b) => a.line - b.line);
    expect(open.map(({ name }) => name)).toEqual(Object.keys(shuffledGaps(current)).slice(count));
    expect(open[0]!.todo).toBe(`TODO step 0${step.number}: ${gaps[count]!.wording}`);
    expect(open[0]!.about).not.toBe('');
    expect(findTodos(completed)).toEqual([]);
    // In step 05, the stand-in for askOthers is adapted to the learner's timer ID.
    if (!completed.includes('probeEffects')) expect(compile(completed)).toBe(compile(old));
    // Only a change of the provided code is worth an update, such as that of step 04's `learn`.
    if (count > 0) expect(outdated(root)).toEqual(step.number === 4 ? [step] : []);
  });

  test.each([...gaps.keys(), gaps.length])('with %i gaps written, updates without losing work', async (count) => {
    expect(await updated(withWork(old, count))).toBe(withWork(current, count));
  });

  test('keeps code written next to a marker or above a TODO', async () => {
    const edit = (code: string): string =>
      code.replace(/^.*your code starts here.*$/gm, '    console.log(1);\n$&\n    console.log(2);');
    expect(await updated(edit(withWork(old, 0)))).toBe(edit(withWork(current, 0)));
  });

  test('updates a finished file whose markers were deleted', async () => {
    expect(await updated(withoutMarks(withWork(old, Infinity)))).toBe(withoutMarks(withWork(current, Infinity)));
  });

  test('is recognized as the starter, the reference or own work', async () => {
    const kindOf = (code: string): string => lookAt(repositoryWith(code).root, 'steps')[step.number - 1]!.file;
    expect([withWork(old, 0), old, withWork(old, 1)].map(kindOf)).toEqual(['starter', 'reference', 'own']);
    expect(await updated(old)).toBe(current);
  });
});
