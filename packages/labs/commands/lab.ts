import { relative } from 'node:path';
import { wantsPlain } from '../../../src/terminal/colour.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { codeFlag, codeFolder } from '../../../src/course/source/code-folder.ts';
import { stepsOf } from '../lab/experiments/experiment.ts';
import { EXPERIMENTS } from '../lab/experiments/experiments.ts';
import { createTimeEstimator } from '../lab/time-estimate.ts';
import { jsonOf, plainSheet, renderSheet } from '../lab/experiments/render.ts';
import { tableOf } from '../lab/comparison.ts';
import { experimentOf, LAB_FLAGS, readLabRequest } from '../lab/request.ts';
import type { Sheet } from '../lab/result-sheets.ts';
import { runLab, type LabResult } from '../lab/measure.ts';
import { plainTable, renderTable } from '../lab/render.ts';
import { SOURCE } from '../lab/tables.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { tellBusy } from '../../../src/terminal/progress.ts';
import { tellPrinted } from '../../../src/platform/text/printable.ts';

/**
 * `--json` prints one object:
 *
 *     { source, nodes, trials, seed, code, tables: [{ number, title, decay, written, rows: [{ k, figures, exponent }] }] }
 *
 * `figures` holds `s`, `m` and, in Table 1, `t_last`, each as { measured, standardError, paper, deviation }.
 * `paper` and `deviation` (a share: 0.02 is 2 %) are absent where nothing was published, `number` is
 * null then, `written` is false and `rows` is empty where the code does not do the variant, `standardError` is null for one trial, and `exponent`, −ln s / m, where it is no number.
 *
 * With the name of another table:
 *
 *     { table, nodes, trials, seed, code, blocks: [{ title, rows: [{ row, expected, beside, measured }] }] }
 *
 * `measured` holds { measured, standardError } by column, null where that is not written; `expected` is
 * absent where no formula says anything, and `beside` what is allowed, as text by its name.
 */
export const lab: Command = {
  name: 'lab',
  summary: 'Run an experiment on your code. By default, compare step 04 with Demers et al. (1987).',
  usage: `[${EXPERIMENTS.map(({ name }) => name).join(' | ')}] [flags]`,
  flags: {
    code: codeFlag,
    ...LAB_FLAGS,
    plain: { type: 'boolean', help: 'print one sentence per row instead of tables' },
    json: { type: 'boolean', help: 'print the results as JSON' },
  },
  examples: ['node rumor lab', 'node rumor lab --code solutions --trials 1000', 'node rumor lab --decay blind-counter', 'node rumor lab push-pull'],
  run,
};

async function run(args: Arguments): Promise<number> {
  const isJson = args.on('json');
  if (isJson && args.on('plain')) throw new UsageError('--json and --plain cannot be used together');
  const request = readLabRequest(args);
  const { trials, seed } = request;
  const experiment = experimentOf(request);
  const { name, title, about, nodes, notes } = experiment;
  const code = codeFolder(args.text('code') ?? 'steps', stepAt(stepsOf(experiment).at(-1)!));
  const isPaper = request.experiment === undefined;
  const head = once([...(isPaper ? [] : [`${title}.`]), ...about, measuredLine(code, nodes, trials, seed)]);
  const printSheet = (sheet: Sheet): void => print([...head(), '', ...render(sheet, isPaper, isPlain(args))]);
  const result = await runLab({ ...request, code }, isJson ? undefined : printSheet, tellBusy, createTimeEstimator(tellSlow));
  tellTrouble(result);
  if (result.fault !== undefined) return 1;
  const runs = { nodes, trials, seed, code: nameOf(code) };
  if (isJson && isPaper) print([JSON.stringify({ source: SOURCE, ...runs, tables: result.tables })]);
  else if (isJson) print([JSON.stringify({ table: name, ...runs, blocks: result.sheets.map(jsonOf) })]);
  else if (notes.length > 0) print(['', ...notes]);
  return 0;
}

function render(sheet: Sheet, isPaper: boolean, plain: boolean): string[] {
  if (isPaper) return plain ? plainTable(tableOf(sheet)) : renderTable(tableOf(sheet));
  return plain ? plainSheet(sheet) : renderSheet(sheet);
}

function tellSlow(time: string): void {
  const advice = 'To speed it up, lower --trials, remove any console.log, or do the bonus task of step 01.';
  process.stderr.write(`This takes ${time} longer; press Ctrl-C to cancel. ${advice}\n`);
}

function measuredLine(code: string, nodes: number, trials: number, seed: number): string {
  return `Measured: ${nameOf(code)}, ${nodes} nodes, mean of ${trials} ${trials === 1 ? 'run' : 'runs'} per row, starting at seed ${seed}.`;
}

function isPlain(args: Arguments): boolean {
  return args.on('plain') || wantsPlain(process.env);
}

function print(lines: readonly string[]): void {
  process.stdout.write(`${lines.join('\n')}\n`);
}

/** The lines the first time, and none after that: nothing is headed before there is something to print. */
function once(lines: readonly string[]): () => readonly string[] {
  let left = lines;
  return () => {
    const now = left;
    left = [];
    return now;
  };
}

/** What the code printed, and why it failed if it did. On standard error, apart from the figures. */
function tellTrouble({ fault, printed }: Pick<LabResult, 'fault' | 'printed'>): void {
  const lines = tellPrinted(printed).map(textOf);
  if (fault !== undefined) lines.push(fault.sentence);
  if (fault?.place !== undefined) lines.push(`  at ${fault.place}`);
  if (lines.length > 0) process.stderr.write(`${lines.join('\n')}\n`);
}

/** A folder of the repository by its short name, another one by its path. */
function nameOf(folder: string): string {
  const name = relative(ROOT, folder);
  return name.startsWith('..') ? folder : slashed(name);
}
