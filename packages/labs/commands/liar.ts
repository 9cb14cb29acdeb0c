import { relative } from 'node:path';
import { pickStep } from '../../../src/course/content/pick-step.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { wantedRun } from '../../../src/course/scenario/command-line.ts';
import { SCENARIO_FLAGS } from '../../../src/course/scenario/scenario-flags.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { isInCourse, STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { isHuntable } from '../hunt/scenarios.ts';
import { differingLines, mistakeOf, writeLiar } from '../liar/liar-code.ts';
import { choicesOf, liarsOf, type Liar } from '../liar/liars.ts';
import { renderScore, scoreTests } from '../liar/score-tests.ts';
import { sideBySide } from '../liar/side-by-side.ts';
import { record } from '../../../src/runner/recording/record.ts';
import { tellBusy } from '../../../src/terminal/progress.ts';
import { printsUtf8 } from '../../../src/terminal/colour.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import { join, line, type Line } from '../../../src/platform/text/line.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { wrap } from '../../../src/platform/text/wrap.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';

const COLUMNS = 80;

export const liar: Command = {
  name: 'liar',
  summary: 'Diagnose a hidden bug by comparing a faulty node (the liar) with the reference solution.',
  usage: '<step> [liar number] [flags]',
  flags: {
    say: { type: 'string', value: 'LETTER', help: 'your answer: the letter of the statement that describes the bug' },
    tests: { type: 'boolean', help: "score the tests in the step's folder: which liars do they catch?" },
    ...SCENARIO_FLAGS,
  },
  examples: [
    'node rumor liar 4',
    'node rumor liar 4 --nodes 1000 --k 1',
    'node rumor liar 4 --say b',
    'node rumor liar 4 2',
    'node rumor liar 5 --tests',
  ],
  async run(args) {
    const { step, number, asked } = selectLiar(args);
    if (args.on('tests')) return showScore(args, step);
    const answer = args.text('say');
    const lines =
      answer === undefined ? await compareRuns(args, step, number, asked) : checkAnswer(answer, step, number, asked);
    displayOf({ plain: true }).print(lines);
    return 0;
  },
};

async function showScore(args: Arguments, step: Step): Promise<number> {
  const isGiven = (name: string): boolean => args.text(name) !== undefined || args.texts(name).length > 0;
  if (args.positionals.length > 1 || ['say', ...Object.keys(SCENARIO_FLAGS)].some(isGiven)) {
    throw new UsageError(`--tests takes only a step, and tries all its liars: node rumor liar ${step.number} --tests`);
  }
  displayOf({ plain: true }).print(renderScore(step, await scoreTests(ROOT, step)));
  return 0;
}

function selectLiar({ positionals }: Arguments): { step: Step; number: number; asked: Liar } {
  const [first, second = '1', ...more] = positionals;
  const step = pickStep(
    first,
    STEPS.filter(({ number }) => isInCourse(number)),
  );
  const liars = liarsOf(step);
  if (liars.length === 0) throw new UsageError(`step ${step.number} has no liars; choose a step from 1 to 7`);
  const asked = /^\d+$/.test(second) ? liars[Number(second) - 1] : undefined;
  if (asked === undefined || more.length > 0) {
    throw new UsageError(
      `liar ${positionals.join(' ')}: expected a step, then one liar number from 1 to ${liars.length}`,
    );
  }
  return { step, number: Number(second), asked };
}

/** Runs the same scenario with the reference solution and with the faulty node. */
async function compareRuns(args: Arguments, step: Step, number: number, asked: Liar): Promise<Line[]> {
  const code = writeLiar(ROOT, step, mistakeOf(ROOT, step, asked).source);
  // Play every round, because traffic after convergence can reveal the bug.
  const wanted = wantedRun({ ...args, positionals: [String(step.number)] }, 'solutions');
  const request = { ...wanted.request, whole: true };
  const [right, wrong] = await Promise.all([record(request, tellBusy), record({ ...request, code }, tellBusy)]);
  const unicode = printsUtf8(process.env, process.platform);
  const flags = flagsIn(args);
  const example = step.reward === 'paper' ? '--nodes 1000 --k 1' : '--nodes 100 --loss 0.1';
  return [
    line(
      `Step ${step.number}, liar ${number} of ${liarsOf(step).length}. This node has a hidden bug. Which one?`,
      'bold',
    ),
    ...choicesOf(step).map(({ letter, liar: { description } }) =>
      join(line(`  ${letter}  `, 'bold'), line(description)),
    ),
    [],
    ...(right.film === undefined || wrong.film === undefined ? [] : sideBySide(right.film, wrong.film, unicode)),
    ...stopped('The reference solution', right.fault),
    ...stopped('The liar', wrong.fault),
    [],
    line(`Try other flags:          node rumor liar ${step.number} ${number} ${example}`),
    line(`Watch it round by round:  node rumor play ${step.number} --code ${slashed(relative(ROOT, code))}${flags}`),
    line(`Submit your answer:       node rumor liar ${step.number} ${number} --say LETTER`),
  ];
}

function stopped(who: string, fault: RunFault | undefined): Line[] {
  return fault === undefined ? [] : wrap(`  ${who} stopped: ${fault.sentence}`, COLUMNS).map((text) => line(text));
}

/** The flags of the run, as they were typed. */
function flagsIn(args: Arguments): string {
  return Object.keys(SCENARIO_FLAGS)
    .flatMap((name) => [args.text(name) ?? []].flat().map((value) => ` --${name} ${value}`))
    .join('');
}

function checkAnswer(answer: string, step: Step, number: number, asked: Liar): Line[] {
  const choice = choicesOf(step).find(({ letter }) => letter === answer.toLowerCase());
  if (choice === undefined) throw new UsageError(`--say ${answer}: expected a, b, c or d`);
  if (choice.liar !== asked) {
    const hunted = isHuntable(step)
      ? [line(`Find a counterexample:  node rumor hunt ${step.number} --code .workshop/liar`)]
      : [];
    return [
      line(`No, that describes a different liar: "${choice.liar.description}"`, 'bad'),
      line(`Expose the bug:         node rumor liar ${`${step.number} ${number} ${asked.revealingFlags}`.trim()}`),
      ...hunted,
    ];
  }
  const { source, tempting } = mistakeOf(ROOT, step, asked);
  const next =
    number === liarsOf(step).length
      ? []
      : [[], line(`The next one is harder: node rumor liar ${step.number} ${number + 1}`)];
  return [
    line(`Correct. ${asked.description}`, 'good'),
    ...(tempting === undefined ? [] : wrap(`Why it is tempting: ${tempting}`, COLUMNS).map((text) => line(text))),
    [],
    ...differingLines(ROOT, step, source),
    ...next,
  ];
}
