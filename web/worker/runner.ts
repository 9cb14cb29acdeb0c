/** The only place where learner code runs. */
import { Film } from '../../src/canvas/model/film.ts';
import { hintsOf } from '../../src/course/content/hints.ts';
import { solutionIfGiven, solutionOf } from '../../src/course/content/material.ts';
import { onlyStep } from '../../src/course/content/pick-step.ts';
import { fileOf, STEPS, type Step } from '../../src/course/content/steps.ts';
import { SCENARIO_FLAGS, scenarioFromFlags } from '../../src/course/scenario/scenario-flags.ts';
import { howFar, isBegun, type SoFar } from '../../src/course/source/partial-step.ts';
import { orderHints, shuffledGaps } from '../../src/course/source/shuffled-hints.ts';
import { placeIn } from '../../src/course/source/stack-location.ts';
import type { CreateNode } from '../../src/gossip/types.ts';
import { Printer } from '../../src/grade/sandbox/guest/stand-ins.ts';
import { callerNode } from '../../src/host/node/caller-node.ts';
import { withoutWorld } from '../../src/host/node/forbid-globals.ts';
import { EndOfRun } from '../../src/runner/playback/end-of-run.ts';
import { runTests } from '../../src/runner/quick/run-tests.ts';
import { gapToHint } from '../../src/runner/tests/hint-choice.ts';
import type { StepOutcome, Trouble } from '../../src/runner/tests/outcome.ts';
import { verdictLines } from '../../src/runner/tests/render-outcome.ts';
import { withStandIns } from '../../src/runner/tests/stand-ins.ts';
import type { Scenario } from '../../src/sim/scenario.ts';
import { parse, type Flag } from '../../src/terminal/usage.ts';
import { FilmMaker } from '../../src/view/film/film-maker.ts';
import { plainLines } from '../../src/view/plain.ts';
import { topicFor, writesSeveralValues } from '../../src/view/topics/topics.ts';
import { filesBelow, mount, replaceFile, ROOT } from '../platform/files.ts';
import { beat } from '../platform/heartbeat.ts';
import { EndlessError, stopIfEndless } from '../platform/loop-limit.ts';
import type { Files, Recording, RunnerApi, TestReport } from '../protocol.ts';
import { CompileError, createLoader } from './learner-code.ts';
import { serve } from './serve.ts';
import { createTestLoader } from './test-loader.ts';

const VALUE: Flag = { type: 'string', help: '' };
const PLAY = { name: 'play', flags: { ...SCENARIO_FLAGS, round: VALUE, node: VALUE, code: VALUE } };
const ROUND_LIMIT_MS = 20_000;
/** A recording is copied to the page, which must stay responsive. */
const MAX_MESSAGES = 100_000;

serve<RunnerApi>({ test, play });

async function test(files: Files, number: number, untilFailure = false): Promise<TestReport> {
  mount(files);
  const step = STEPS[number - 1]!;
  const partial = fillOpenGaps(step);
  const printer = new Printer();
  let outcome: StepOutcome;
  let hasSyntaxError = false;
  try {
    outcome = await runTests(ROOT, step, createTestLoader(printer.console), { untilFailure });
  } catch (error) {
    hasSyntaxError = error instanceof CompileError;
    outcome = { step: number, tests: [], printed: '', trouble: troubleOf(error) };
  }
  if (partial) outcome = withStandIns(outcome, partial);
  const gap = gapToHint(outcome, files[`steps/${fileOf(step)}`]!);
  return {
    outcome: { ...outcome, printed: printer.text },
    lines: verdictLines(outcome, { step: number }),
    hints: orderHints(hintsOf(ROOT, step), shuffledGaps(solutionOf(ROOT, step)), gap, partial === undefined),
    gap,
    replays: filesBelow('.workshop'),
    hasSyntaxError,
  };
}

/** Once one gap is written, the reference solution fills the others so that it can be tested. */
function fillOpenGaps(step: Step): SoFar | undefined {
  const partial = howFar(ROOT, 'steps', step);
  if (partial && isBegun(partial)) replaceFile(`steps/${fileOf(step)}`, partial.completed);
  return partial;
}

function troubleOf(error: unknown): Trouble {
  if (error instanceof CompileError) return { message: error.message, place: { file: error.path, line: 1 } };
  if (error instanceof EndlessError) return { message: `While loading, your code ${error.message}.` };
  const stack = error instanceof Error ? error.stack : undefined;
  return { message: String(error), place: placeIn(stack ?? '', '/steps', ROOT) };
}

function play(files: Files, text: string): Recording {
  mount(files);
  const args = parse(PLAY, text.match(/\S+/g) ?? []);
  const step = onlyStep(args.positionals);
  if (!solutionIfGiven(ROOT, step)) throw new Error(`step ${step.number} needs the terminal edition`);
  const code = args.text('code') ?? 'steps';
  if (code !== 'steps' && code !== 'solutions') throw new Error(`--code ${code}: expected steps or solutions`);
  const scenario = scenarioFromFlags(step, args);
  const round = args.wholeNumber('round', 0, scenario.rounds);
  const node = args.wholeNumber('node', 0, scenario.nodes - 1);
  const partial = fillOpenGaps(step);
  const usesReference = code === 'steps' && partial !== undefined && isBegun(partial);

  const createNode = guarded(() => loadNode(step, code));
  return { ...record(step, scenario, createNode), step, scenario, round, node, usesReference };
}

/** Records one run both for the canvas and as text. It ends in the same round as in the terminal. */
function record(
  step: Step,
  scenario: Scenario,
  createNode: CreateNode,
): Pick<Recording, 'view' | 'frames' | 'values' | 'fault' | 'transcript' | 'summary'> {
  const topic = topicFor(step.topic, scenario);
  const textMaker = new FilmMaker(scenario, topic, step.title);
  const end = new EndOfRun(scenario);
  // The canvas cannot show values and membership together.
  const view = step.topic !== 'calls' && writesSeveralValues(scenario) ? 'values' : step.topic;
  const film = new Film(scenario, view, createNode, (event) => {
    end.listen(event);
    textMaker.listen(event);
  });
  let messages = 0;
  while (messages <= MAX_MESSAGES && !guarded(() => film.over) && end.now === undefined) {
    beat('round');
    guarded(() => film.record(film.frames.length + 1));
    messages += film.frames.at(-1)!.flights.length;
  }
  const isTooLarge = messages > MAX_MESSAGES;
  const frames = isTooLarge ? film.frames.slice(0, -1) : film.frames;
  const fault = isTooLarge ? `Stopped after round ${frames.length}: too many messages to draw.` : film.fault;
  const ending = end.now ?? (frames.length < scenario.rounds ? 'quiet' : 'rounds');
  const text = { ...textMaker.finish(undefined), ending: fault === undefined ? ending : undefined };
  const summary = fault === undefined ? topic.summary(text, text.frames.at(-1)!) : '';
  return { view, frames, values: film.values, fault, transcript: plainLines(text), summary };
}

function loadNode(step: Step, code: string): CreateNode {
  const { selectPeers, createNode } = createLoader(new Printer().console)(`${code}/${fileOf(step)}`);
  return step.number === 1 ? callerNode(selectPeers as Parameters<typeof callerNode>[0]) : (createNode as CreateNode);
}

function guarded<T>(body: () => T): T {
  return stopIfEndless(ROUND_LIMIT_MS, () => withoutWorld(body));
}
