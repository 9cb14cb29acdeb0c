import { expect, test } from 'vitest';
import { fillGaps, gapsIn, starterOf } from '../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { styledSolution } from '../../../src/course/content/variants.ts';
import { readWalkthrough } from '../../../src/course/content/walkthroughs.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { gapsOf } from '../../../src/runner/tests/hint-choice.ts';
import { GREEN, openSession, tested } from './fake-session.ts';

const TASKS = ALL_STEPS.slice(0, 8).flatMap((step) => {
  const starter = starterOf(solutionOf(ROOT, step), step.number);
  const { gaps, open } = gapsOf(starter)!;
  return open.map(({ name, about }, turn) => ({
    step,
    starter,
    name,
    index: gaps.indexOf(name),
    written: open.slice(0, turn).map((gap) => gaps.indexOf(gap.name)),
    task: about.split('Bonus task')[0]!,
  }));
});

/** A call of a function, or of a method of the node or of one of its parts. */
const CALL = /(?:(?<![.\w])|this\.(?:(?:node|world|detector|rumors)\.)?)([a-z]\w*)\(/g;

test.each(TASKS)('the task of $name in step $step.number names the helpers it needs', ({ step, name, index, task }) => {
  const code = gapsIn(styledSolution(ROOT, step, 'plain')!)[index]!.lines.join('\n');
  const called = [...code.matchAll(CALL)].map((match) => match[1]!);
  const helpers = called.filter((each) => each !== name && !code.includes(`const ${each} =`));
  const named: string[] = task.match(/`.*?`/g)?.join().match(/\w+/g) ?? [];
  expect(helpers.filter((helper) => !named.includes(helper))).toEqual([]);
});

test.each(TASKS)(
  'the task of $name in step $step.number is whole at 81x10, or at 81x16 if it is a list',
  ({ step, starter, written, task }) => {
    const source = fillGaps(starter, (_, i) => (written.includes(i) ? ['return [];'] : undefined));
    const lesson = { walkthrough: readWalkthrough(ROOT, step) };
    const watch = openSession({ step: step.number, source, files: ALL_STEPS.map(() => 'own'), lesson });
    const duties = task.match(/^- /gm) ?? [];
    watch.resize(81, duties.length > 0 ? 16 : 10).after(tested({ ...GREEN, step: step.number, gaps: gapsOf(source) }));
    const bare = (text: string): string => text.replaceAll(/[`\s]/g, '');
    expect(bare(watch.screen())).toContain(bare(task));
    expect(watch.screen().match(/^ {4}- /gm) ?? []).toHaveLength(duties.length);
  },
);
