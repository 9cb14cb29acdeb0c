import { line, type Line } from '../../../src/platform/text/line.ts';
import { columnsOf, padTo } from '../../../src/platform/text/width.ts';
import { wrap } from '../../../src/platform/text/wrap.ts';
import { countedRun, pointsOf } from '../scoring/result.ts';
import type { StepResult, SubmissionResult } from '../scoring/result-format.ts';
import type { Twins } from '../scoring/same-files.ts';
import { BASELINE_RULE, describePoints, explainScore, explainTests, isPartial, listTests } from './explain-score.ts';
import { describeReleases, furtherOf, mostPoints, openQuestionsOf, settledNotesOf, submittedAt, worthTelling, type Report } from './report.ts';
import { wrapPart } from '../../../src/runner/tests/render-outcome.ts';

const MOST_LINES = 6;
const FAILURE_COLUMNS = 78;

/** A row for each person, then the first failure of each, then who handed in the same. `showTests` adds every test. */
export function renderTable(report: Report, showTests = false): Line[] {
  const { results, steps, passedOver = [] } = report;
  const areNamed = results.some(({ id }) => id !== undefined);
  const areTimed = areNamed && results.some((result) => submittedAt(result) !== '');
  const head = ['name', ...(areNamed ? ['id'] : []), ...(areTimed ? ['submitted'] : []), ...steps.map(({ folder }) => folder.slice(0, 2)), 'points', 'bonus', ''];
  const rows = results.map((result) => [result.name, ...(areNamed ? [result.id ?? ''] : []), ...(areTimed ? [submittedAt(result)] : []), ...cellsOf(result)]);
  const widths = head.map((title, i) => Math.max(title.length, ...rows.map((row) => columnsOf(row[i]!))));
  const row = (cells: readonly string[]): string => cells.map((cell, i) => (i === 0 || i === cells.length - 1 ? padTo(cell, widths[i]!) : cell.padStart(widths[i]!))).join('  ').trimEnd();
  return [
    line(row(head), 'bold'),
    ...rows.map((cells) => line(row(cells), cells.at(-1) === '' ? 'plain' : 'infective')),
    [],
    line(legend(report)),
    line(describeReleases(report)),
    ...(passedOver.length === 0 ? [] : [line(`Skipped (not submissions): ${passedOver.map(listed).join(', ')}`)]),
    ...notes(report),
    ...settledNotes(report),
    ...findings(report),
    ...failures(report),
    ...twins(report),
    ...(showTests ? allTests(report) : unfinishedSteps(report)),
  ];
}

const MEANINGS = { c: 'caught up (reference solution)', '-': 'missing', '=': 'unchanged starter', '!': 'refused', '?': 'cannot be scored' };

/** Explains only the symbols that the table uses. */
function legend(report: Report): string {
  const cells = new Set(report.results.flatMap(cellsOf));
  const used = Object.entries(MEANINGS).filter(([symbol]) => cells.has(symbol)).map((entry) => entry.join(' '));
  return `Points out of ${mostPoints(report)}.${used.length === 0 ? '' : ` ${used.join('; ')}.`}`;
}

function unfinishedSteps({ results }: Report): Line[] {
  const rows = results.flatMap(({ name, steps }) =>
    steps.filter(isPartial).map((step) => {
      const run = countedRun(step);
      return line(`  ${listed(name)}, ${step.folder.slice(0, 2)}: ${explainTests(run)}${run.atLeast ? ` (${describePoints(run)})` : ''}`);
    }),
  );
  return rows.length === 0 ? [] : [[], line('Unfinished steps (--tests shows which tests earn points):'), ...rows];
}

function allTests({ results }: Report): Line[] {
  const lists = results.flatMap(({ name, steps }) =>
    steps
      .filter(({ state }) => state === 'graded')
      .flatMap((step) => [[], line(`${name}, ${step.folder}: ${explainScore(step)}`, 'bold'), ...listTests(countedRun(step)).map((test) => line(`  ${test}`))]),
  );
  return lists.length === 0 ? [] : [...lists, [], line(BASELINE_RULE)];
}

const SIGNS: Readonly<Partial<Record<StepResult['state'], string>>> = { missing: '-', untouched: '=', refused: '!', unread: '?', 'caught-up': 'c' };

function cellsOf(result: SubmissionResult): string[] {
  const { passed, of } = furtherOf(result);
  const flag = result.problem !== undefined ? 'not read' : result.steps.some(({ state }) => state === 'refused') ? 'refused' : openQuestionsOf(result).length > 0 ? 'see below' : '';
  return [...result.steps.map((step) => String(pointsOf(step) || (SIGNS[step.inDoubt ? 'unread' : step.state] ?? 0))), String(result.total ?? '?'), result.problem === undefined ? `${passed}/${of}` : '', flag];
}

function failures({ results }: Report): Line[] {
  return results.flatMap((result) => {
    const failure = worthTelling(result);
    if (failure === undefined) return [];
    const lines = failure.text.split('\n');
    const more = lines.length > MOST_LINES ? ['…'] : [];
    // What the compiler complains of has its line in the message, for reports that have nowhere else to put it.
    const where = failure.place === undefined || failure.text.includes(`steps/${failure.place}`) ? [] : [`at steps/${failure.place}`];
    const heading = failure.step === undefined ? result.name : `${result.name}, ${failure.step}`;
    const shown = lines.slice(0, MOST_LINES).flatMap((text) => wrapPart(text, FAILURE_COLUMNS));
    return [[], line(heading, 'bold'), ...[...shown, ...more, ...where].map((each) => line(`  ${each}`))];
  });
}

function notes({ results }: Report): Line[] {
  const all = results.flatMap((result) => openQuestionsOf(result).map((note) => line(`  ${listed(result.name)}: ${note}`)));
  return all.length === 0 ? [] : [[], line('Check before entering grades:'), ...all];
}

/** Many rows have the same note, so each is given once. */
function settledNotes({ results }: Report): Line[] {
  const all = results.flatMap((result) => settledNotesOf(result).map((note) => ({ note, name: listed(result.name) })));
  const rows = [...Map.groupBy(all, ({ note }) => note)].map(([note, each]) => line(`  ${each.map(({ name }) => name).join(', ')}: ${note}`));
  return rows.length === 0 ? [] : [[], line('Already reflected in the points:'), ...rows];
}

/** For a class, they are in each student's feedback and in the JSON. */
function findings({ results: [result, another] }: Report): Line[] {
  if (result?.findings === undefined || another !== undefined) return [];
  return [[], line('Findings (self-reported, and worth no points):'), ...result.findings.flatMap((text) => wrap(text, FAILURE_COLUMNS - 2).map((each, i) => line(`${i === 0 ? '  ' : '    '}${each}`)))];
}

/** A name in a list: one with a comma in it must not pass for two. */
function listed(name: string): string {
  return /[,":]/.test(name) ? JSON.stringify(name) : name;
}

/** Comments and white space do not count. */
function twins({ twins }: Report): Line[] {
  return [
    ...group('Identical except for comments and whitespace (a reason to ask, not proof of copying):', twins.filter(({ solution }) => solution !== true)),
    ...group('Same as the reference solution (which node rumor catch-up copies in):', twins.filter(({ solution }) => solution === true)),
  ];
}

function group(heading: string, twins: readonly Twins[]): Line[] {
  if (twins.length === 0) return [];
  return [[], line(heading), ...twins.map(({ folder, names }) => line(`  ${folder}: ${names.map(listed).join(', ')}`))];
}
