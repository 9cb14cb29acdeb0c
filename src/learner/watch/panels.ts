import { ALL_STEPS, dependenciesOf, REQUIRED_STEPS } from '../../course/content/steps.ts';
import { isDone, isWaiting, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import { explanation, firstFailure, troubleLines } from '../../runner/tests/render-outcome.ts';
import { join, line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { standingsOf, type Standing, type Written } from '../progress/standing.ts';
import { compareLines } from './compare.ts';
import { currentHints } from './current-hints.ts';
import { figureLines } from './reward.ts';
import { stepOf, type LoopState } from './state.ts';
import { scorecardLines } from '../../explore/scorecard/scorecard.ts';
import { incidentLines, incidentMenu } from './incident-panel.ts';

/** After the last step: what was built, what it took, and where to go. The picture of the last step stands below. */
export function endLines(state: LoopState, columns = Infinity): Line[] {
  const { progress, files, written = 0 } = state;
  const standings = standingsOf(files, progress.tested);
  const titlesOf = (wanted: string): string[] => REQUIRED_STEPS.filter((_, i) => standings[i] === wanted).map(({ title }) => title.toLowerCase());
  const [own, caughtUp] = [titlesOf('done'), titlesOf('caught up')];
  const tests = Object.values(progress.tested).reduce((sum, { tests: passed = 0 }) => sum + passed, 0);
  const { reward } = stepOf(state);
  const others = ALL_STEPS.filter(({ number, optional }) => optional === true && number !== progress.current);
  const sentences = [
    ...(own.length === 0 ? [] : [`You built: ${own.join(', ')}.`]),
    ...(caughtUp.length === 0 ? [] : [`From the reference solutions: ${caughtUp.join(', ')}.`]),
    `${written} lines written, ${tests} tests passed, ${progress.rounds} rounds simulated.`,
    'Consul and Cassandra use gossip like this to keep track of their servers.',
    ...(reward === 'scorecard' ? ['Your own protocol passes every level. Press g for its scorecard.'] : []),
    ...(reward === 'cluster' ? ['Press g to restart your cluster of real processes (node rumor cluster).'] : []),
    ...others.map(({ number, title }) => `Press ${number} for an optional challenge: ${title.toLowerCase()}.`),
    'Export your code as a library: node rumor take-home ../my-gossip',
    'See docs/next-steps.md for what to try next, or press l to revisit a step.',
  ];
  return [line('  You finished the last step.', 'good'), ...sentences.flatMap((text) => wrap(`  ${text}`, columns)).map((text) => line(text))];
}

/** Below this width, the keys stand in one column. */
const TWO_COLUMNS = 80;

const KEYS = [
  ['h', 'show a hint or solution notes', 'v', 'view the run: rewind, kill a node'],
  ['t', 'list all tests and bonus tasks', 'd', 'compare with the solution'],
  ['n', 'open the next step in your editor', 'l', 'list the steps and jump to one'],
  ['r', 'rerun the tests', 'c', 'catch up using the solutions'],
  ['x', 'reset this step to the starter', 'p', 'show the "Guess first" question'],
  ['w', 'search for a counterexample', 'q', 'go back or quit (Ctrl-C always quits)'],
] as const;

/** Without a screen there is nothing to step through; and a page is read once, not closed. */
const VIEW_IN_PLAIN = 'print the failing run, or the standard run, round by round';

/** What the keys do, and that nothing is lost. `plain`: where text is only appended. */
function helpLines(columns: number, plain: boolean): Line[] {
  const width = Math.min(columns, 76);
  const text = (sentence: string): string[] => wrap(`  ${sentence}`, width);
  return [
    ...text('Save the file to run its tests and watch a simulation of your code.'),
    '',
    ...(columns < TWO_COLUMNS || plain ? oneColumn(columns, plain) : twoColumns()),
    '',
    ...text('Catch-up and reset back up your files to .workshop/backups first. Run `node rumor undo` to restore the latest backup.'),
    ...(plain ? [] : ['', ...text('Close a page with esc or the same key. Scroll with space or the arrows.')]),
  ].map((each) => line(each));
}

function oneColumn(columns: number, plain: boolean): string[] {
  const all = [...KEYS.map(([key, what]) => [key, what]), ...KEYS.map(([, , key, what]) => [key, plain && key === 'v' ? VIEW_IN_PLAIN : what])];
  return all.flatMap(([key, what]) => wrap(`  ${key}  ${what}`, columns));
}

function twoColumns(): string[] {
  return KEYS.map(([a, left, b, right]) => `  ${a}  ${left.padEnd(35)}${b}  ${right}`);
}

/** What a panel says. The screen shows as much of it as there is room for; the plain form all of it. */
export function panelLines(state: LoopState, columns: number, plain = false): Line[] {
  switch (state.panel) {
    case 'verdict':
      return [];
    case 'tests':
      return testLines(state, columns);
    case 'steps':
      return stepLines(state, columns);
    case 'hint':
      return hintLines(state, columns);
    case 'end':
      return endLines(state, columns);
    case 'why':
      return whyLines(state, columns);
    case 'compare':
      return state.compare === undefined ? [] : compareLines(state.compare, columns);
    case 'worlds':
      return [...(state.smallWorld ?? [])];
    case 'figures':
      return state.figures === undefined ? [] : figureLines(state.figures.table, state.figures.trials, columns);
    case 'scorecard':
      return state.scorecard === undefined ? [] : scorecardLines(state.scorecard, columns);
    case 'incidents':
      return [...incidentLines(state.incidents!, columns), ...(plain ? [line(`Keys: ${incidentMenu(state.incidents!)}`)] : [])];
    case 'help':
      return helpLines(columns, plain);
  }
}

function testLines({ outcome }: LoopState, columns: number): Line[] {
  if (outcome === undefined) return [line('  The tests have not been run yet.')];
  if (outcome.trouble !== undefined) return troubleLines(outcome.step, outcome.trouble, { width: columns, keys: true });
  const first = firstFailure(outcome);
  // What fails stands above what passes, so that nobody looks for it below a screen of ok.
  const needed = outcome.tests.filter((test) => !test.further).sort((a, b) => Number(a.passed) - Number(b.passed));
  const tests = needed.flatMap((test) =>
    isWaiting(outcome.gaps, test) ? [line(`  .  ${test.title}`)] : testLine(outcome.step, test, columns, test === first),
  );
  const further = furtherLines(outcome, columns);
  if (isDone(outcome) && outcome.tests.some((test) => !test.passed)) return [...further, [], line('  Required tests', 'bold'), ...tests];
  return further.length === 0 ? tests : [...tests, [], ...further];
}

/** `opens`: v opens the run of this one. */
function testLine(step: number, { title, further, passed, message, place, failure }: TestOutcome, columns: number, opens = false): Line[] {
  return [
    join(line(passed ? '  ok ' : further ? '  .  ' : '  x  ', passed ? 'good' : further ? 'plain' : 'bad'), line(title)),
    ...(passed ? [] : explanation(message ?? '', place, { width: columns, keys: opens, step }, failure)),
  ];
}

/** A further task means nothing before the step is done: code that does nothing passes some by luck. */
function furtherLines(outcome: StepOutcome, columns: number): Line[] {
  const further = outcome.tests.filter((test) => test.further);
  if (further.length === 0) return [];
  if (!isDone(outcome)) return [line(`  Bonus tasks: ${further.length} (shown once the tests above pass)`, 'dim')];
  return [line('  Bonus tasks (optional; press n to skip)', 'bold'), ...further.flatMap((test) => testLine(outcome.step, test, columns))];
}

/** What the list says of a step. Nothing is left blank: that would look as if work had been lost. */
function markOf(standing: Standing, file: Written['file'] | undefined): string {
  if (standing === 'unknown') return 'not tested';
  if (standing !== 'open') return standing;
  return file === 'starter' ? 'not started' : file === 'missing' ? 'missing' : 'not done';
}

function stepLines({ progress, files }: LoopState, columns: number): Line[] {
  const steps = ALL_STEPS.filter(({ number, optional }) => optional !== true || (files[number - 1]?.file ?? 'missing') !== 'missing');
  const standings = standingsOf(files, progress.tested, steps);
  const marks = standings.map((standing, i) => markOf(standing, files[steps[i]!.number - 1]?.file));
  const rows = steps.map(({ number, title, optional }, i) => {
    const here = number === progress.current;
    return line(` ${String(number).padStart(2)}  ${marks[i]!.padEnd(11)}  ${title}${optional === true ? ' (optional)' : ''}${here ? '   <- you are here' : ''}`, here ? 'bold' : 'plain');
  });
  const open = steps[standings.indexOf('open')];
  const isHeldUp = steps.some((step, i) => marks[i] === 'not done' && open !== undefined && dependenciesOf(step).includes(open));
  const notes = [
    ...(marks.includes('caught up') ? ['caught up: uses the reference solution'] : []),
    ...(marks.includes('not tested') ? ['not tested: this step or an earlier one has changed. Its tests will rerun automatically.'] : []),
    ...(isHeldUp ? [`not done: its tests fail. Each step builds on the earlier ones, and step ${open!.number} is unfinished.`] : []),
  ];
  return [
    line('  Press a step number to jump to it. Your files will not change.'),
    [],
    ...rows,
    ...(notes.length === 0 ? [] : [[], ...notes.flatMap((note) => wrap(`  ${note}`, columns)).map((text) => line(text))]),
  ];
}

function hintLines(state: LoopState, columns: number): Line[] {
  const shown = state.progress.hints[state.progress.current] ?? 0;
  const hints = currentHints(state);
  const hint = hints[Math.min(shown, hints.length) - 1];
  if (hint === undefined) return [];
  const more = shown < hints.length ? `Press h for the next hint: "${hints[shown]!.title}"` : 'This is the last hint.';
  return [
    line(`  Hint ${Math.min(shown, hints.length)} of ${hints.length}: ${hint.title}`, 'bold'),
    [],
    ...paragraphs(hint.text).flatMap((text) => wrap(`  ${text}`, columns)).map((text) => line(text)),
    [],
    line(`  ${more}`, 'dim'),
  ];
}

function whyLines({ why = '' }: LoopState, columns: number): Line[] {
  return [
    line('  Notes on the solution', 'bold'),
    [],
    ...paragraphs(why)
      .flatMap((text) => wrap(`  ${text}`, columns))
      .map((text) => line(text)),
  ];
}

/** Lines of prose are joined and wrapped anew; code, lists and blank lines stay as they are. */
function paragraphs(text: string): string[] {
  const lines: string[] = [];
  let code = false;
  for (const each of text.split('\n')) {
    const fence = each.startsWith('```');
    if (fence) code = !code;
    if (fence) continue;
    const prose = !code && /^[^\s\-*\d]/.test(each);
    const last = lines.at(-1);
    if (prose && last !== undefined && /^[^\s]/.test(last) && last !== '') lines[lines.length - 1] = `${last} ${each}`;
    else lines.push(code ? `    ${each}` : each);
  }
  return lines;
}
