import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describeIdleFlags } from '../../course/scenario/idle-flags.ts';
import { codeFlag } from '../../course/source/code-folder.ts';
import { isKnownToPass } from '../../learner/progress/listed-results.ts';
import { orCurrentStep } from '../../learner/progress/store.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { record, type RecordedRun } from '../../runner/recording/record.ts';
import { filmWorthShowing, recordAndShow, tellAbout } from '../../runner/recording/show-run.ts';
import type { Command } from '../command.ts';
import type { Arguments } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';
import { tellBusy } from '../../terminal/progress.ts';
import { runLink } from '../../course/scenario/link.ts';
import type { Spot } from '../../course/scenario/replay.ts';
import { LEVEL_FLAGS, RUN_FLAGS, type RunRequest } from '../../course/scenario/wanted-run.ts';
import { wantedRun } from '../../course/scenario/command-line.ts';
import { ALL_STEPS, COURSE_STEPS, DECK_STEPS, findStep, FIRST_STEP, isBefore, REQUIRED_STEPS, stepAt } from '../../course/content/course-steps.ts';
import { featuredArguments, featuredScenario, reportedViewOf, standardScenario } from '../../course/content/step-runs.ts';
import { fileOf, labelOf, type Step } from '../../course/content/step.ts';
import type { Recording } from '../../recording/recording.ts';
import { castOf, movingSvg, stillSvg, type Wanted } from '../../terminal-viewer/export.ts';
import { strayCopyProblem } from '../../runner/tests/source-problems.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { onlyStep } from '../../course/content/pick-step.ts';
import { adviceOnTodo, readGaps } from '../../course/content/gap-state.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { givenCode, isBegun, readPartialStep } from '../../course/source/partial-step.ts';
import { demoFile } from '../../course/source/recorded-nodes.ts';
import { wantsAccessible } from '../../terminal/colour.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';

const FIRST_RUMOR = REQUIRED_STEPS.find(({ view }) => view === 'rumor') ?? FIRST_STEP;

export const play: Command = {
  name: 'play',
  summary: "Simulate your code for a step, or the reference until you begin it.",
  usage: '[step] [flags]',
  flags: {
    ...RUN_FLAGS,
    ...LEVEL_FLAGS,
    code: { ...codeFlag, help: codeFlag.help.replace('the default', 'the default once begun') },
    about: { type: 'string', value: 'N', help: "with --node: trace that node's belief about this peer" },
    plain: { type: 'boolean', help: 'print one line per round instead of redrawing the screen' },
    json: { type: 'boolean', help: 'print only the trace, as JSON Lines' },
    svg: { type: 'string', value: 'FILE', help: 'save the last frame, or the one at --round, as an SVG image' },
    animate: { type: 'boolean', help: 'with --svg: animate the whole run' },
    cast: { type: 'string', value: 'FILE', help: 'save the run as an asciinema recording' },
  },
  examples: [
    'node rumor play 4 --nodes 200 --fanout 2 --k 2 --loss 0.1 --seed 7',
    'node rumor play 5 --kill 17@5 --code solutions',
    'node rumor play 3 --write 0=a@1 --write 20=b@1 --partition 20@1-8',
    'node rumor play 4 --node 22 --round 5 --plain',
    'node rumor play 9 --level 3',
    'node rumor play 4 --svg run.svg --animate',
  ],
  async run(args, { commands }) {
    const [plain, trace] = [args.on('plain'), args.on('json')];
    if (trace && plain) throw new UsageError('--json and --plain cannot be used together');
    const { request, spot } = chooseRun(args);
    for (const warning of describeIdleFlags(stepAt(request.step), request.scenario, args)) {
      process.stderr.write(`${warning}\n`);
    }
    const isUnfinished = trace || (request.isPreview !== true && !isKnownToPass(ROOT, args.text('code') ?? 'steps', request.step));
    const about = args.wholeNumber('about', 0, request.scenario.nodes - 1);
    if (about !== undefined && spot.node === undefined) throw new UsageError('--about needs --node N');
    const files = filesOf(args);
    if (files.length > 0 && (trace || plain)) throw new UsageError('--svg and --cast cannot be combined with --json or --plain');
    const check = ({ fault }: RecordedRun): void => {
      const beside = fault && strayCopyProblem(ROOT, relative(ROOT, request.code), stepAt(request.step));
      if (beside !== undefined) throw new UsageError(beside.message);
    };
    if (files.length === 0 && !trace) {
      let { scenario } = request;
      const onClose = (shown: Recording): void => void (scenario = shown.scenario);
      const view = about === undefined ? undefined : reportedViewOf(stepAt(request.step), scenario);
      const { fault } = await recordAndShow({ ...request, isUnfinished, view }, { plain, keys: true, ...spot, about, check, onClose });
      if (fault === undefined) offerFeatured(request, args.text('code'));
      if (fault?.failure?.kind === 'todo') adviseOnTodo(request, fault.failure);
      else if (process.stdout.isTTY && request.isPreview !== true && 'slides' in commands) tellLink({ ...request, scenario });
      if (request.isPreview === true && (process.stdout.isTTY || plain || wantsAccessible(process.env))) tellPreview(request);
      return fault === undefined ? 0 : 1;
    }
    const recording = await record({ ...request, trace, isUnfinished }, tellBusy);
    check(recording);
    if (trace) tellAbout(recording, false);
    else takeHome(files, recording, spot);
    if (request.isPreview === true) tellPreview(request);
    return recording.fault === undefined ? 0 : 1;
  },
};

/** The run that the arguments ask for. Unless they name the code, a step that is not begun plays the reference. */
function chooseRun(args: Arguments): { request: RunRequest; spot: Spot } {
  const runOf = (positionals: readonly string[], code: string) => wantedRun({ ...args, positionals }, code, { allowRecorded: true });
  const positionals = orCurrentStep(ROOT, args.positionals);
  const code = args.text('code');
  const current = onlyStep(positionals, code === undefined ? COURSE_STEPS : ALL_STEPS);
  if (code !== undefined || args.on('json') || args.text('design') === 'obvious' || !isUntouched(current)) {
    return runOf(positionals, code ?? 'steps');
  }
  // A visitor came to see a rumor spread, and the first step has none.
  const isVisitor = args.positionals.length === 0 && isBefore(current.number, FIRST_RUMOR.number) && isUntouched(FIRST_RUMOR);
  const step = isVisitor ? FIRST_RUMOR : current;
  const { request, spot } = runOf([String(step.number)], 'steps');
  const isStandard = isDeepStrictEqual(request.scenario, standardScenario(step)) && args.text('seed') === undefined;
  const scenario = isVisitor && isStandard ? featuredScenario(step) : request.scenario;
  if (!hasSolutions(ROOT, step.number) && !existsSync(join(ROOT, demoFile(step, scenario)))) return runOf(positionals, 'steps');
  return { request: { ...request, scenario, code: join(ROOT, 'solutions'), isPreview: true }, spot };
}

/** Whether every gap still has only its TODO. */
function isUntouched(step: Step): boolean {
  const partial = readPartialStep(WORKSHOP, 'steps', step);
  // Work that was saved under another name needs its diagnosis.
  return partial !== undefined && !isBegun(partial) && strayCopyProblem(ROOT, 'steps', step) === undefined;
}

function tellPreview({ step }: RunRequest): void {
  process.stdout.write(`This was the reference solution, because you have not begun step ${labelOf(step)}.\nTo write your own, run: npm start\n`);
}

function offerFeatured({ step: number, scenario }: RunRequest, code: string | undefined): void {
  const step = stepAt(number);
  if (step.featuredWrite === undefined || !isDeepStrictEqual(scenario, standardScenario(step))) return;
  const folder = code === undefined ? '' : ` --code ${/\s/.test(code) ? `"${code}"` : code}`;
  process.stdout.write(`To follow a rumor through this run: node rumor play ${featuredArguments(step)}${folder}\n`);
}

function adviseOnTodo(request: RunRequest, todo: { readonly step: number; readonly text: string }): void {
  const step = findStep(todo.step);
  const advice = step && adviceOnTodo(todo.text, readGaps(readIfThere(join(request.code, fileOf(step))) ?? '', givenCode(WORKSHOP, step) ?? ''));
  if (advice === undefined) offerFinished(request);
  else process.stderr.write(`${advice}\n`);
}

function offerFinished({ step }: RunRequest): void {
  // A student edition has recordings of the required steps only.
  if (stepAt(step).optional === true && !hasSolutions(ROOT, step)) return;
  process.stderr.write(`To watch the finished version, run: node rumor play ${step} --code solutions\n`);
}

/** For people only: whoever reads a pipe asked for the run, and for nothing else. */
function tellLink({ step, scenario, code }: RunRequest): void {
  const inDeck = DECK_STEPS.find(({ number }) => number === step);
  const folder = relative(ROOT, code);
  // The deck cannot load any other folder.
  if (folder !== 'steps' && folder !== 'solutions') return;
  const link = inDeck && runLink(inDeck, scenario);
  if (link !== undefined) process.stdout.write(`Open this run in the slides (needs node rumor slides): ${link}${folder === 'steps' ? '&code=steps' : ''}\n`);
}

/** A file that the run is to be written to, and what is in it. */
interface File {
  readonly name: string;
  readonly content: (film: Recording, wanted: Wanted) => string;
}

function filesOf(args: Arguments): File[] {
  const [svg, cast, moving] = [args.text('svg'), args.text('cast'), args.on('animate')];
  if (moving && svg === undefined) throw new UsageError('--animate needs --svg FILE');
  const wanted: File[] = [];
  if (svg !== undefined) wanted.push({ name: named(svg, 'svg'), content: moving ? movingSvg : stillSvg });
  if (cast !== undefined) wanted.push({ name: named(cast, 'cast'), content: castOf });
  return wanted;
}

/** With another ending, a slip of the keyboard would put a picture in place of somebody's code. */
function named(file: string, ending: string): string {
  if (!file.endsWith(`.${ending}`)) throw new UsageError(`--${ending} ${file}: the file name must end in .${ending}`);
  return file;
}

function takeHome(files: readonly File[], recording: RecordedRun, { round, node }: Spot): void {
  const film = filmWorthShowing(recording);
  for (const { name, content } of film === undefined ? [] : files) {
    replaceFile(resolve(name), content(film!, { round, mark: node }));
    process.stdout.write(`Wrote ${name}.\n`);
  }
  tellAbout(recording, film !== undefined);
}
