import { join, line, plural, type Line, textOf } from '../../platform/text/line.ts';
import { ALL_STEPS, isBefore } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import { adviceOnMissing } from '../../course/source/lost-import.ts';
import type { Place } from '../../course/source/stack-location.ts';
import { besideLabel, explanationText, FURTHER_CASE, INDENT, partOf, type Explanation } from './explanation.ts';
import { firstFailure, furtherTasks, headingOf, isDone, openFurther, required, type StepOutcome, type TestOutcome, type Trouble } from './outcome.ts';
import { printedFor } from './failed-input.ts';
import { MOST_LINES, printable, tellPrinted } from '../../platform/text/printable.ts';
import { wrap } from '../../platform/text/wrap.ts';
import type { Failure } from '../../host/failure/failure.ts';
import { columnsOf, firstColumns } from '../../platform/text/width.ts';
import { UNBREAKABLE } from '../../host/node/notation.ts';
import { listText } from '../../platform/text/list.ts';
import type { WorkshopFiles } from '../../course/source/workshop-files.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';

const BLANK: Line = [];
/** Without this, a run that works before the code is written is a riddle. */
const STANDS_IN = 'The reference solution fills in the other gaps until you write them.';
const PRIMER = 'TypeScript in ten minutes: docs/typescript.md';
const TEST_LABEL = '    test       ';
const EXCERPT_WIDTH = 100;
const MIN_EXCERPT = 20;

/** How something is told. */
export interface Telling {
  /** No line is wider. */
  readonly width?: number;
  /** Keys can be pressed here, so say which one helps. */
  readonly keys?: boolean;
  /** Whose tests these are, so that what comes from an earlier step can be said. */
  readonly tested?: { readonly step: number; readonly files: WorkshopFiles };
}

/** What the learner is told about the tests of a step, with a heading. */
export function renderVerdict(files: WorkshopFiles, step: Step, outcome: StepOutcome, code: string, advice: readonly Line[] = [], width = Infinity): Line[] {
  return [
    join(line(`Step ${String(step.number).padStart(2, '0')}  ${step.title}`, 'bold'), isDone(outcome) ? line(': done', 'good') : []),
    line(`  ${code}/${fileOf(step)}`),
    BLANK,
    ...advice,
    ...verdictLines(files, outcome, { width }),
    ...furtherLines(outcome),
    ...tellPrinted(printedFor(outcome, MOST_LINES)),
  ];
}

/** The first failure explained, and the rest counted. */
export function verdictLines(files: WorkshopFiles, outcome: StepOutcome, telling: Telling = {}): Line[] {
  const { explained, counted } = verdictParts(files, outcome, telling);
  return [...warningLines(outcome, telling), ...explained, ...counted];
}

/** Damaged markers matter only until the step is done. Edited tests may also be why it is. */
export function warningLines(outcome: StepOutcome, { width = Infinity }: Telling = {}): Line[] {
  const warnings = isDone(outcome) ? [] : (outcome.warnings ?? []);
  return [...warnings, outcome.editNotice ?? []]
    .flat()
    .flatMap((text) => wrap(`  ${text}`, width))
    .map((text) => line(text, 'suspect'));
}

/** The same in two parts: where there is little room, the first can be shortened. */
export function verdictParts(files: WorkshopFiles, outcome: StepOutcome, telling: Telling = {}): { readonly explained: Line[]; readonly counted: Line[] } {
  const failure = firstFailure(outcome);
  const ofStep = { ...telling, tested: { step: outcome.step, files } };
  const explained = outcome.trouble !== undefined ? troubleLines(outcome.step, outcome.trouble, ofStep) : failure === undefined ? nextGapLines(outcome, telling) : failureLines(failure, ofStep);
  return { explained, counted: counts(outcome, failure, telling) };
}

/** One test that failed, explained. */
export function failureLines(test: TestOutcome, telling: Telling = {}): Line[] {
  return [
    join(test.skipped ? line('  skipped: ', 'suspect') : line('  x ', 'bad'), line(headingOf(test), 'bold')),
    ...testExplanation(test, telling),
  ];
}

/** The message of a step's test, and where to read that test. */
export function testExplanation(test: TestOutcome, telling: Telling): Line[] {
  const { declared } = test;
  const lines = [...messageLines(fitted(test, telling), telling.width ?? Infinity), ...locationLines(test, telling), BLANK];
  if (declared === undefined) return lines;
  const source = join(line(TEST_LABEL), line(placeWithin(declared, (telling.width ?? Infinity) - TEST_LABEL.length), 'place'));
  return lines.toSpliced(-1, 0, source);
}

/** Whether this line of a rendered failure names its test's source. */
export function isTestSource(rendered: Line): boolean {
  return rendered[0]?.text === TEST_LABEL;
}

/** What is written holds. What is next, and what is it for? */
function nextGapLines(outcome: StepOutcome, { width = Infinity }: Telling): Line[] {
  const { gaps } = outcome;
  const next = gaps?.open[0];
  if (gaps === undefined || next === undefined) return [];
  const written = gaps.gaps.filter((name) => gaps.open.every((gap) => gap.name !== name));
  const passed = required(outcome).filter((test) => test.passed).length;
  const waiting = required(outcome).length - passed;
  // Without stand-ins, the tests that could find a bug in the written gaps may not have run yet.
  const verdict = next.isWithheld ? `No test fails for ${listText(written)} so far` : `${listText(written)} ${written.length === 1 ? 'passes' : 'pass'}`;
  const rest = next.isWithheld ? `Tests: ${passed} passing, ${waiting} waiting for the gaps you have not written.` : STANDS_IN;
  const told =
    written.length === 0
      ? `Implement ${next.name} on line ${next.line}, then save to run the tests.`
      : `${verdict}. Next: ${next.name} on line ${next.line}.`;
  return [
    ...wrap(`  ${told}`, width).map((text) => line(text, written.length === 0 ? 'bold' : 'good')),
    ...(width === Infinity ? next.about : next.about.replace(/\n(?!\n|- ) */g, ' ').replaceAll('\n ', '\n')).split('\n').flatMap((text) => wrap(`    ${text}`, width, text.startsWith('- ') ? 2 : 0)).map((text) => line(text)),
    ...(written.length === 0 ? [BLANK] : wrap(`  ${rest}`, width).map((text) => line(text, 'dim'))),
  ];
}

/** Why the tests could not be run. */
export function troubleLines(step: number, trouble: Trouble, telling: Telling = {}): Line[] {
  const { message, place, reset, excerpt } = trouble;
  if (excerpt !== undefined && place !== undefined) {
    const lines = (text: string, at?: Place): Line[] => explanation(text, at, telling).slice(0, -1);
    const [heading, located] = [lines(message), lines(message, place)];
    return [...heading, ...excerptLines(place.line, excerpt, telling.width), ...located.slice(heading.length), line(`    ${PRIMER}`, 'dim'), BLANK];
  }
  const how = telling.keys === true ? inMenu(ENTRIES.reset) : `run node rumor reset ${step}`;
  return explanation(reset === true ? `${message}\nTo restore the starter, ${how}.` : message, place, telling, trouble);
}

/** A line of code with a caret below it. A long line is cut on either side of the caret, because it must not wrap. */
function excerptLines(number: number, { text, column }: NonNullable<Trouble['excerpt']>, width = EXCERPT_WIDTH): Line[] {
  const label = `    line ${number}: `;
  const room = Math.max(MIN_EXCERPT, Math.min(width, EXCERPT_WIDTH) - label.length - 1);
  const clean = (part: string): string => printable(part.replaceAll('\t', ' '));
  let before = clean(text.slice(Math.max(0, column - EXCERPT_WIDTH), column)).trimStart();
  let after = clean(text.slice(column)).trimEnd();
  const roomBefore = room - Math.min(columnsOf(after), Math.floor(room / 3));
  while (columnsOf(before) > roomBefore) before = `...${[...before].slice(4).join('')}`;
  if (columnsOf(before + after) > room) after = `${firstColumns(after, room - columnsOf(before) - 3)}...`;
  return [line(label + before + after), line(`${' '.repeat(label.length + columnsOf(before))}^`, 'bad')];
}

/** A failure message, and the line of the learner's code that threw. */
export function explanation(message: string, place: Place | undefined, telling: Telling = {}, cause?: Trouble): Line[] {
  return [...messageLines(message, telling.width ?? Infinity), ...locationLines({ ...cause, place }, telling), BLANK];
}

/** An event that wraps is indented, so that it does not read as two. */
function messageLines(message: string, width: number): Line[] {
  let part: keyof Explanation | undefined;
  return message.split('\n').flatMap((text) => {
    if (!text.startsWith(INDENT)) part = partOf(text);
    return wrapPart(text, width - 4, part === 'given' ? 2 : 0).map((row) => line(`    ${row}`));
  });
}

/** A failure's "given" without its first event, without its first two, and so on. The last event always stays. */
export function shorterGivens(given: readonly string[], width: number): Line[][] {
  const isFurther = given[0] === FURTHER_CASE;
  const events = isFurther ? given.slice(1) : given;
  return events.map((event, dropped) => {
    const notes = [...(isFurther ? [FURTHER_CASE] : []), ...(dropped > 0 ? [`(after ${plural(dropped, 'event')})`] : [])];
    return messageLines(explanationText({ given: [[...notes, event].join(' '), ...events.slice(dropped + 1)] }), width);
  });
}

/** Where a failure happened, and whether an earlier step or a lost import caused it. */
export function locationLines(
  { missing, place, failure, inReference }: Pick<TestOutcome, 'missing' | 'place' | 'failure' | 'inReference'>,
  { width = Infinity, tested }: Telling,
): Line[] {
  const lines: Line[] = [];
  const caller = failure?.kind === 'todo' ? undefined : place?.caller;
  const placeLine = (label: string, shown: Place): Line => join(line(label), line(placeWithin(shown, width - label.length), 'place'));
  if (place?.cycle !== undefined) lines.push(...wrap(`    ${describeCycle(place.cycle)}`, width).map((each) => line(each)));
  if (place !== undefined) lines.push(placeLine('    at ', caller ?? place));
  if (caller !== undefined) lines.push(placeLine('    that call fails at ', place!));
  if (tested !== undefined) {
    const lost = adviceOnMissing(tested.files, missing, place?.file);
    const besides = [
      ...lost,
      ...(inReference === undefined || lost.length > 0 ? [] : [describeReferenceError(inReference)]),
      ...fromEarlier(failure, caller ?? place, tested.step),
    ];
    lines.push(...besides.flatMap((each) => wrap(`    ${each}`, width)).map((each) => line(each)));
  }
  return lines;
}

function describeReferenceError(gap: string): string {
  return `Thrown by the reference solution for ${gap}. Does it need state that your code has not set?`;
}

export function describeCycle([first, ...others]: readonly string[]): string {
  const through = others.length === 0 ? '' : `, through ${listText(others.map((name) => `\`${name}\``))}`;
  return `\`${first}\` keeps calling itself${through}. Which case should end that?`;
}

const NO_BREAK = '\u00a0';

/** Wraps one line of a failure message below its label, and keeps each update on one row. */
export function wrapPart(text: string, width: number, hanging = 0): string[] {
  const indent = besideLabel(text) + hanging;
  if (text.includes(NO_BREAK)) return wrap(text, width, indent);
  const bind = (unit: string): string => (unit.length > width - indent ? unit : unit.replaceAll(' ', NO_BREAK));
  return wrap(text.replaceAll(UNBREAKABLE, bind), width, indent).map((row) => row.replaceAll(NO_BREAK, ' '));
}

/** Which part begins on a line that {@link explanation} rendered. */
export function partStartedBy(rendered: Line): keyof Explanation | undefined {
  return partOf(textOf(rendered).slice(4));
}

/**
 * A failure as it is told on a screen: a reason is prose, and its line ends are for who has no width. Where
 * keys can be pressed, one of them opens the run.
 */
function fitted({ message = '', explanation: told }: TestOutcome, { width = Infinity, keys = false }: Telling): string {
  if (told === undefined) return message;
  const because = width === Infinity ? told.because : told.because?.replaceAll('\n', ' ');
  const replay = keys && told.replay !== undefined ? `press v, or run: ${told.replay}` : told.replay;
  return explanationText({ ...told, because, replay });
}

/** Where a path is too long, its line is worth more than its folders. */
function placeWithin({ file, line }: Place, columns: number): string {
  const whole = `${file}:${line}`;
  return whole.length <= columns ? whole : whole.slice(whole.lastIndexOf('/') + 1);
}

export function tellBrokenEarlier(step: number): string {
  return `This step depends on step ${step}, which is failing. Fix that first.`;
}

/** A TODO, or an error, in the file of an earlier step: the reader looks for it in this one. */
function fromEarlier(failure: Failure | undefined, place: Place | undefined, step: number): string[] {
  const open = failure?.kind === 'todo' ? failure.step : step;
  if (isBefore(open, step)) return [`This comes from step ${open}, which is unfinished. This step depends on it.`];
  const earlier = ALL_STEPS.find((each) => isBefore(each.number, step) && place?.file.endsWith(`/${fileOf(each)}`));
  return earlier === undefined ? [] : [`This line is in step ${earlier.number}, which step ${step} depends on.`];
}

function counts(outcome: StepOutcome, failure: TestOutcome | undefined, { keys = false, width = Infinity }: Telling): Line[] {
  const needed = required(outcome);
  if (outcome.tests.length === 0 || outcome.trouble?.isPasted) return [];
  const { gaps } = outcome;
  if (gaps !== undefined && gaps.open.length > 0) return failure === undefined ? [] : standInLines(gaps, width);
  const passed = needed.filter((test) => test.passed).length;
  if (outcome.trouble?.stopped === true) return [line(`  ${passed} of ${needed.length} tests had passed before the run was stopped`)];
  if (failure?.failure?.kind === 'todo' && isBefore(failure.failure.step, outcome.step)) {
    return wrap(`  Your step ${outcome.step} may be correct: it cannot be tested until step ${failure.failure.step} is written.`, width).map((each) => line(each));
  }
  const waiting = needed.filter((test) => !test.passed && !test.skipped).length - 1;
  const skipped = needed.filter((test) => test.skipped).length + (outcome.skippedExtras?.length ?? 0);
  const rest = failure === undefined || waiting < 1 ? '' : `; ${waiting} more ${waiting === 1 ? 'test' : 'tests'} failing`;
  const further = furtherTasks(outcome).length;
  return [
    ...wrap(
      `  ${passed} of ${needed.length} tests pass${rest}${skipped === 0 ? '' : `; ${skipped} skipped`}`,
      width,
    ).map((each) => line(each, failure === undefined ? 'good' : 'plain')),
    ...(further === 0 ? [] : [line(`  Bonus tasks: ${further - openFurther(outcome).length} of ${further} done${keys ? ` (${inMenu(ENTRIES.tests)})` : ''}`, 'dim')]),
  ];
}

function standInLines({ gaps, open }: NonNullable<StepOutcome['gaps']>, width: number): Line[] {
  const rest = open.map(({ name }) => name);
  const others = open[0]?.isWithheld ? `Tests that need ${listText(rest)} are waiting` : `Using the reference solution for ${listText(rest)}`;
  return wrap(`  ${gaps.length - open.length} of ${gaps.length} gaps written. ${others}.`, width).map((text) => line(text));
}

/** Where no key shows them: the further tasks, and the first open one explained. */
function furtherLines(outcome: StepOutcome): Line[] {
  const tests = furtherTasks(outcome).flatMap((task) => task.tests);
  const open = tests.find((test) => !test.passed);
  const names = tests.map(({ title, passed }) => join(line(passed ? '    done  ' : '    todo  ', passed ? 'good' : 'plain'), line(title)));
  return open === undefined ? names : [...names, BLANK, ...explanation(open.message ?? '', open.place)];
}
