/** The `lab`, `hunt` and `scorecard` commands. */
import { onlyStep } from '../../../src/course/content/pick-step.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { MAX_STATES, coverageLines, violationLines, runHunt, runTrials, measureDesigns } from '../../labs/runs.ts';
import { isHuntable, stepsOf, experimentOf, LAB_FLAGS, readLabRequest, type Column } from '../../labs/results.ts';
import { UNGATED } from '../../../src/host/node/forbid-globals.ts';
import type { Arguments, Flag, Flags } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import type { Author, Exploration, HuntInspection } from '../shared/protocol.ts';
import { chooseCode } from './choose-code.ts';
import { captureConsole } from './learner-code.ts';
import { reportProgress } from './serve.ts';
import { BROWSER } from './runtime.ts';
import { parse } from './parse-flags.ts';

interface Search {
  readonly step: Step;
  readonly author: Author;
  readonly result: Awaited<ReturnType<typeof runHunt>>;
}

const VALUE: Flag = { type: 'string', help: '' };
const REPORT_INTERVAL_MS = 100;
const { now } = UNGATED;
let lastReport = -Infinity;

const COMMANDS = new Map<string, { flags: Flags; run: (args: Arguments) => Promise<Exploration> }>([
  ['lab', { flags: LAB_FLAGS, run: lab }],
  ['hunt', { flags: { states: VALUE }, run: hunt }],
  ['scorecard', { flags: { seed: VALUE }, run: scorecard }],
]);

export async function explore(text: string): Promise<Exploration> {
  const [name = '', ...words] = text.match(/\S+/g) ?? [];
  const command = COMMANDS.get(name);
  if (command === undefined) throw new UsageError(`expected one of ${[...COMMANDS.keys()].join(', ')}`);
  const printer = captureConsole();
  const result = await command.run(parse({ name, flags: { ...command.flags, code: VALUE } }, words));
  return { ...result, printed: result.printed ?? printer.text };
}

function report(progress: Exploration): void {
  if (now() - lastReport < REPORT_INTERVAL_MS) return;
  lastReport = now();
  reportProgress(progress);
}

async function lab(args: Arguments): Promise<Exploration> {
  const wanted = readLabRequest(args);
  const steps = stepsOf(experimentOf(wanted));
  // An experiment that compares several steps is useful as soon as the first one is written.
  const { code, author } = chooseCode(stepAt(steps[0]!), args.text('code'));
  const request = { ...wanted, code };
  const columns: Column[] = [];
  const findings = { kind: 'lab', request, columns } as const;
  const fault = await runTrials(BROWSER, request, (progress) => {
    if (progress.type === 'column') columns.push(progress.column);
    else report({ author, share: progress.share, findings });
  });
  return { author, share: 1, findings, fault };
}

export async function inspectHunt(text: string): Promise<HuntInspection> {
  const [name = '', ...words] = text.match(/\S+/g) ?? [];
  const searched = await search(parse({ name, flags: { states: VALUE, code: VALUE } }, words));
  const found = 'fault' in searched.result ? undefined : searched.result.found;
  return { histories: found?.histories ?? [], expected: found?.expected, exploration: explorationOf(searched) };
}

async function search(args: Arguments): Promise<Search> {
  const step = onlyStep(args.positionals);
  if (!isHuntable(step)) throw new UsageError(`hunt ${step.number}: this step cannot be searched`);
  const states = args.wholeNumber('states', 1, 1_000_000) ?? MAX_STATES;
  const { code, author } = chooseCode(step, args.text('code'));
  const result = await runHunt(BROWSER, { step: step.number, code, states }, (share) => report({ author, share }));
  return { step, author, result };
}

async function hunt(args: Arguments): Promise<Exploration> {
  return explorationOf(await search(args));
}

function explorationOf({ step, author, result }: Search): Exploration {
  if ('fault' in result) return { author, share: 1, fault: result.fault };
  const { found } = result;
  const lines = found === undefined ? coverageLines(step, result) : violationLines(found);
  return { author, share: 1, findings: { kind: 'hunt', story: found?.story, lines }, printed: result.printed };
}

async function scorecard(args: Arguments): Promise<Exploration> {
  const seed = args.wholeNumber('seed', 0, Number.MAX_SAFE_INTEGER) ?? 1;
  // The scorecard has a column for the reference, so the learner's column is always the learner's code.
  const author = 'learner';
  const card = await measureDesigns(BROWSER, '/steps', { seed }, (share) => report({ author, share }));
  return { author, share: 1, findings: { kind: 'scorecard', card }, fault: card.fault };
}
