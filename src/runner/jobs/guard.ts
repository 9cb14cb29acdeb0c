import type { CreateNode, Decay, Message } from '../../gossip/types.ts';
import { brief } from '../../platform/text/brief.ts';
import { NodeFault } from '../../host/node/node-fault.ts';
import { Refusal } from '../../platform/refusal.ts';
import { workOf } from '../../sim/membership-load.ts';
import type { Simulation } from '../../sim/simulate.ts';
import { EndlessError } from '../../host/failure/endless.ts';
import { turns } from '../../host/watchdog/turns.ts';
import { isGivenCode, placeIn } from '../../course/source/stack-location.ts';
import { findStep } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { forbidWorld, UNGATED } from '../../host/node/forbid-globals.ts';
import { FloodError } from './flood.ts';
import type { RunFault } from './job.ts';
import { describeSlowOutput } from '../../host/failure/describe.ts';
import { type Failure, classifyTodo, isBareTodo } from '../../host/failure/failure.ts';
import { isWritten } from '../../course/scenario/variant.ts';
import type { Runtime } from './runtime.ts';
import type { WorkshopFiles } from '../../course/source/workshop-files.ts';

/** How much of the processor a piece of a run may take, in milliseconds: two seconds, more for large groups. */
function patienceFor(nodes: number, step = 1): number {
  // Where each node goes through a list of all others, the work of a round grows with the square of their number.
  const pairs = findStep(step)?.membership === true ? nodes ** 2 : 0;
  return 2000 + nodes / 20 + pairs / 2000;
}

const FEW_KEYS = 10;
const MOST_FOR_KEYS = 30_000;
/** The reference does some ten times as much. */
const WORK_A_SECOND = 1_000_000;
const MOST_FOR_ACCUSED = 180_000;

/** More milliseconds for a round with rumors about so many members. Whole seconds, so that a small group gets none. */
export function patienceForAccused(nodes: number, fanout: number, accused: number): number {
  const work = workOf(nodes * Math.min(fanout, nodes - 1), accused);
  return Math.min(MOST_FOR_ACCUSED, 1000 * Math.floor(work / WORK_A_SECOND));
}

/** The reference makes some four times as many. */
const CALLS_A_SECOND = 100_000;
const MOST_FOR_CALLS = 30_000;

/** What the work of a round depends on. */
export interface Size {
  readonly nodes: number;
  readonly step?: number;
  readonly fanout?: number;
  readonly keys?: number;
  /** How many members there has been a rumor about. */
  readonly accused?: number;
}

const { now } = UNGATED;

/** A call that has run for so many milliseconds when it is stopped is the one to blame. */
const LONG_CALL = 1000;

/** A piece of a run that was stopped although no single call took long. */
class TooSlowError extends Error {
  readonly failure: Failure | undefined;

  constructor(stopped: EndlessError, why: string) {
    super(`${stopped.message}: ${why}`);
    this.failure = stopped.failure;
  }
}

const TOO_SLOW =
  'your code is too slow for this many nodes, or sends too many messages. ' +
  'To speed up selectPeers, do the bonus task in step 01';
const TOO_SLOW_FOR_KEYS = 'your code is too slow for this many keys: does it search an array where it could use a Map?';

/** One piece of a run, in a world without clocks. */
export function guarded<T>(runtime: Runtime, { nodes, step, fanout = 1, keys = 1, accused = 0 }: Size, body: () => T): T {
  // Each push copies every key, and from step 04 on each of them is looked up in a list of all that are hot.
  const forKeys = Math.min(MOST_FOR_KEYS, Math.floor(nodes * (keys - 1) * (1 / 100 + keys / 5000)));
  const forAccused = patienceForAccused(nodes, fanout, accused);
  const moreCalls = nodes * (Math.min(fanout, nodes - 1) - 1);
  const forCalls = Math.min(MOST_FOR_CALLS, 1000 * Math.floor(Math.max(0, moreCalls) / CALLS_A_SECOND));
  const patience = patienceFor(nodes, step) + (keys > FEW_KEYS ? forKeys : 0) + forAccused + forCalls;
  if (keys > FEW_KEYS || forAccused + forCalls > 0) runtime.watchStepCode(patience);
  // Code that is stopped skips its `finally`, so the clocks are given back out here.
  let restore: (() => void) | undefined;
  let lastCall = now();
  turns.onBegin = () => {
    runtime.countCall();
    lastCall = now();
  };
  try {
    return runtime.stopIfEndless(patience, () => {
      restore = forbidWorld();
      return body();
    });
  } catch (error) {
    if (!(error instanceof EndlessError) || error.isSingleCall || now() - lastCall > LONG_CALL) throw error;
    const why = keys > Math.max(FEW_KEYS, nodes) ? TOO_SLOW_FOR_KEYS : TOO_SLOW;
    throw new TooSlowError(error, describeSlowOutput(error.printed) ?? why);
  } finally {
    restore?.();
  }
}

/** Does the code have this decay? If it never comes back we say yes, so that the run itself shows where it hangs. */
export function hasDecay(runtime: Runtime, createNode: CreateNode<Message>, decay: Decay): boolean {
  try {
    return guarded(runtime, { nodes: 2 }, () => isWritten(createNode, decay));
  } catch (error) {
    if (error instanceof EndlessError || error instanceof TooSlowError) return true;
    throw error;
  }
}

const MOST_FOR_LOADING = 10_000;

/** The code of a step while it loads, and after it has: what it leaves behind is watched from outside, too. */
export async function loadGuarded(runtime: Runtime, folder: string, step: Step, nodes: number): Promise<CreateNode> {
  // On a busy machine the compiler can take many seconds, which must not count as the step's code waiting.
  runtime.stopWatching();
  // A process with nothing left to do ends. A file that waits for what never comes is to be told as that.
  const awake = setInterval(() => undefined, 1000);
  try {
    return await runtime.loadCode(folder, step, () => runtime.watchStepCode(Math.min(MOST_FOR_LOADING, patienceFor(nodes))));
  } finally {
    clearInterval(awake);
    runtime.watchStepCode(patienceFor(nodes, step.number));
  }
}

/**
 * What went wrong in a guarded piece of a run. Throws `error` again if it is nobody's fault here.
 * `asked` is the function of the learner that a node is, or that it asks.
 */
export function faultOf({ files }: Runtime, error: unknown, simulation: Simulation<Message> | undefined, code: string, asked = 'handle'): RunFault {
  if (error instanceof NodeFault) {
    const { cause, node, round = 0 } = error;
    const isTodo = cause instanceof Error && isBareTodo(cause.message);
    const sentence = isTodo ? `node ${node}, round ${round}: ${cause.message}` : error.message;
    return { sentence, round, node, failure: error.failure ?? classifyTodo(sentence), ...placeOf(files, error, code) };
  }
  if (error instanceof FloodError && simulation !== undefined) return { sentence: `round ${simulation.round}: ${error.message}`, round: simulation.round, failure: error.failure };
  if (error instanceof TooSlowError) {
    const round = simulation?.round ?? 0;
    return { sentence: `round ${round} ${error.message}`, round, failure: error.failure };
  }
  if (!(error instanceof EndlessError)) throw error;
  const sentence = `${error.message}: ${error.because}`;
  if (simulation === undefined) return { sentence: `createNode(setup) ${sentence}`, round: 0, failure: error.failure };
  const { current: node, round } = simulation;
  return { sentence: `node ${node}, round ${round}: ${asked} ${sentence}`, node, round, failure: error.failure };
}

/** The fault of a file that throws while it is loaded, or of code that throws where no node is at work. */
export function faultOutside({ files }: Runtime, error: unknown, code: string): RunFault {
  if (error instanceof Refusal) return { sentence: error.message, round: 0 };
  const sentence = error instanceof Error ? `${error.name}: ${error.message}` : `it threw ${brief(error)}`;
  return { sentence, round: 0, failure: error instanceof EndlessError || error instanceof TooSlowError ? error.failure : classifyTodo(sentence), ...placeOf(files, error, code) };
}

/** The innermost line of the learner's code in the stack of an error, or of what caused it. */
function placeOf(files: WorkshopFiles, error: unknown, code: string): { place?: string } {
  for (let each = error; each instanceof Error; each = each.cause) {
    const place = placeIn(each.stack ?? '', code, files);
    if (place === undefined) continue;
    const { file, line } = isGivenCode(place, files) ? (place.caller ?? place) : place;
    return { place: `${file}:${line}` };
  }
  return {};
}
