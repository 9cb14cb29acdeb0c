/** The only place where learner code runs. */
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
import { runTests } from '../../src/runner/quick/run-tests.ts';
import { gapToHint } from '../../src/runner/tests/hint-choice.ts';
import type { StepOutcome, Trouble } from '../../src/runner/tests/outcome.ts';
import { verdictLines } from '../../src/runner/tests/render-outcome.ts';
import { withStandIns } from '../../src/runner/tests/stand-ins.ts';
import { parse, type Flag } from '../../src/terminal/usage.ts';
import { filesBelow, mount, replaceFile, ROOT } from '../platform/files.ts';
import { EndlessError } from '../platform/loop-limit.ts';
import type { Files, Recording, RunnerApi, TestReport } from '../protocol.ts';
import { CompileError, createLoader } from './learner-code.ts';
import { guarded, record } from './record.ts';
import { serve } from './serve.ts';
import { createTestLoader } from './test-loader.ts';

const VALUE: Flag = { type: 'string', help: '' };
const PLAY = { name: 'play', flags: { ...SCENARIO_FLAGS, round: VALUE, node: VALUE, code: VALUE } };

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

function loadNode(step: Step, code: string): CreateNode {
  const { selectPeers, createNode } = createLoader(new Printer().console)(`${code}/${fileOf(step)}`);
  return step.number === 1 ? callerNode(selectPeers as Parameters<typeof callerNode>[0]) : (createNode as CreateNode);
}
