/** The `play` command: chooses whose code to run, and limits the recording to what the page can draw. */
import {
  describeRound,
  measureRun,
  observeRun,
  type Guard,
  type Observed,
  type Reading,
} from '../../../src/course/claims/claims.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import type { NodeHistory } from '../../../src/recording/events/history.ts';
import type { Inspection } from '../../../src/recording/session.ts';
import type { Flight, Frame, Gain, Motion, ViewName } from '../../../src/recording/recording.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import { viewsOf } from '../../../src/course/content/step-runs.ts';
import { kindOf, type Step } from '../../../src/course/content/step.ts';
import type { Spot } from '../../../src/course/scenario/replay.ts';
import {
  LEVEL_FLAGS,
  RUN_FLAGS,
  readRun,
  type RunRequest,
  type WantedRun,
} from '../../../src/course/scenario/wanted-run.ts';
import { guarded } from '../../../src/runner/jobs/guard.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import { workloadOf } from '../../../src/sim/clients/workloads.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { trialsFile } from '../../canvas/runs.ts';
import { conditionsOf, SEEDS, trialArguments, type Decision } from '../../../src/course/claims/decision.ts';
import type { Observation, Query } from '../../../src/course/incidents/investigation.ts';
import { observationFile, planRun } from '../../../src/course/incidents/queries.ts';
import { WORKSHOP } from './files.ts';
import type { Author, PageRecording } from '../shared/protocol.ts';
import { chooseCode } from './choose-code.ts';
import { hasDemo, loadDemo, readDemo } from './demos.ts';
import { captureConsole } from './learner-code.ts';
import { loadRun, recordRun, type RecordOptions, type RunRecording } from '../../../src/runner/recording/record-run.ts';
import { chooseHarmedRun } from '../../../src/runner/recording/choose-run.ts';
import { hasGain, measureGain } from '../../../src/runner/recording/measure-gain.ts';
import { BROWSER } from './runtime.ts';
import { parse } from './parse-flags.ts';
import { reportHeartbeat, reportProgress } from './serve.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';

/** A recording is copied to the page, which must stay responsive. */
const MAX_MESSAGES = 100_000;
const MAX_NODES = 20_000;
const MAX_NODE_STATES = 2_000_000;
const MAX_JSON_LENGTH = 160;
const PLAY = { name: 'play', flags: { ...RUN_FLAGS, ...LEVEL_FLAGS, code: { type: 'string', help: '' } } } as const;

interface Plan extends Pick<RecordOptions, 'loadDemo'> {
  readonly request: RunRequest;
  readonly step: Step;
  readonly author: Author;
  readonly spot: Spot;
}

export async function record(text: string, view?: ViewName, seeksHarm = false): Promise<PageRecording> {
  const wanted = planOf(text);
  const tryRun = (request: RunRequest): Promise<RunRecording> => recordWithinLimits({ ...wanted, request }, {});
  const printer = captureConsole();
  const plan = seeksHarm
    ? { ...wanted, request: await chooseHarmedRun({ ...wanted.request, seeksHarm }, tryRun) }
    : wanted;
  const { step, author, spot } = plan;
  const sample = new FlightSample();
  const recording = await recordWithinLimits(plan, {
    view,
    motion: 'full',
    onRound: (session, round) => sample.add(session.recording.frames[round]!.motion!),
  });
  const { frames } = recording;
  return {
    ...recording,
    ...spot,
    step: step.number,
    author,
    views: viewsOf(step, recording.scenario),
    frames: kindOf(step).sendsJson ? frames.map(withShortMessages) : frames,
    isSampled: sample.isPartial,
    isPublished: plan.loadDemo !== undefined,
    printed: printer.text,
  };
}

export async function compare(text: string): Promise<Gain | undefined> {
  const { request, author, loadDemo: demo } = planOf(text);
  if (!hasGain(request) || demo !== undefined || author === 'mixed') return undefined;
  return measureGain(BROWSER, request, () => reportHeartbeat());
}

/** Repeats the run, which is deterministic, and follows one node. */
export async function inspect(text: string, view: ViewName, inspection: Inspection): Promise<NodeHistory> {
  const plan = planOf(text);
  const request = { ...plan.request, inspect: inspection };
  const { history, fault } = await recordWithinLimits({ ...plan, request }, { view });
  if (history === undefined) throw new Error(fault?.sentence);
  return history;
}

/** Repeats the run on the same code, and takes each reading. */
export async function measure(text: string, readings: readonly Reading[]): Promise<Figure[]> {
  const { step, request, loadDemo: demo } = planOf(text);
  const { scenario } = request;
  const { createNode, applications } = await loadRun(BROWSER, step, request, demo);
  const workload = workloadOf(request.app ?? step.view, applications);
  return measureRun({ step, scenario, conditions: readings }, createNode, guardFor(step, scenario), workload);
}

/** Serves an incident. The results of a withheld reference are those that were published. */
export async function observe(query: Query, isReference: boolean): Promise<Observation | undefined> {
  const run = planRun(query, (words) => runOf(parse(PLAY, words)));
  const { step, scenario } = run;
  if (isReference && WORKSHOP.solution(step) === undefined) {
    const file = observationFile(run);
    return WORKSHOP.read(file) !== undefined ? { ...(readDemo(file) as Observed), scenario } : undefined;
  }
  const { code } = chooseCode(step, isReference ? 'solutions' : 'steps');
  const { createNode } = await loadRun(BROWSER, step, { code, scenario });
  return { ...observeRun(run, createNode, guardFor(step, scenario)), scenario };
}

function guardFor({ number }: Step, { nodes, rounds }: Scenario): Guard {
  return (work, round) => {
    reportProgress(describeRound(round, { rounds }));
    return guarded(BROWSER, { nodes, step: number }, work);
  };
}

/** Until the learner has begun a withheld step, the figures are those that were published. */
export async function trial(decision: Decision, value: string, seed: number): Promise<Figure[]> {
  const file = trialsFile(decision, value);
  const { isRecorded } = chooseCode(stepAt(Number(decision.run[0])), 'steps', WORKSHOP.read(file) !== undefined);
  if (isRecorded) return (readDemo(file) as Figure[][])[SEEDS.indexOf(seed)]!;
  return measure(trialArguments(decision, value, seed).join(' '), conditionsOf(decision));
}

function runOf(args: Arguments): WantedRun {
  return readRun(args, {
    folderOf: () => '/steps',
    readScenario(file) {
      const text = WORKSHOP.read(file);
      if (text === undefined) throw new UsageError(`--scenario ${file}: this page has no such file`);
      return JSON.parse(text);
    },
    isPuzzle: (_folder, scenario) => WORKSHOP.resolve(scenario).startsWith('/incidents/'),
  });
}

function planOf(text: string): Plan {
  const args = parse(PLAY, text.match(/\S+/g) ?? []);
  const { request, spot } = runOf(args);
  const { scenario } = request;
  if (scenario.nodes > MAX_NODES) {
    throw new UsageError(`the page draws at most ${MAX_NODES} nodes; use the terminal for more`);
  }
  const step = stepAt(request.step);
  if (request.isObvious) return { request, step, author: 'obvious', spot };
  const { code, author, isRecorded } = chooseCode(step, args.text('code'), hasDemo(step, scenario));
  const plan = { request: { ...request, code }, step, author, spot };
  return isRecorded ? { ...plan, loadDemo: () => loadDemo(step, scenario) } : plan;
}

function recordWithinLimits(plan: Plan, options: Partial<RecordOptions>): Promise<RunRecording> {
  return recordRun(BROWSER, plan.request, {
    ...options,
    loadDemo: plan.loadDemo,
    onRound(session, round) {
      reportHeartbeat();
      void options.onRound?.(session, round);
      if (round * plan.request.scenario.nodes <= MAX_NODE_STATES) return undefined;
      return { sentence: `Stopped in round ${round}: use the terminal for longer runs of this many nodes.`, round };
    },
  });
}

/** Keeps the animation within MAX_MESSAGES, by thinning out its busiest rounds in place. */
class FlightSample {
  isPartial = false;
  readonly #rounds: Motion[] = [];
  #total = 0;

  add(motion: Motion): void {
    this.#rounds.push(motion);
    this.#total += motion.flights.length;
    while (this.#total > MAX_MESSAGES) {
      const busiest = this.#rounds.reduce((a, b) => (b.flights.length > a.flights.length ? b : a));
      const { flights } = busiest;
      // Most of a busy round is feedback, which neither the picture nor the story misses.
      const useful = flights.filter(({ message }) => message.type !== 'feedback');
      const kept = useful.length < flights.length ? useful : flights.filter((_, index) => index % 2 === 1);
      this.#total -= flights.length - kept.length;
      busiest.omitted += flights.length - kept.length;
      kept.forEach((flight, index) => (flights[index] = flight));
      flights.length = kept.length;
      this.isPartial = true;
    }
  }
}

/** A wasteful protocol sends hundreds of megabytes, and the page shows only the start of each message. */
function withShortMessages(frame: Frame): Frame {
  const shorten = (flight: Flight): Flight => {
    const { type, json = '' } = flight.message as { type: string; json?: string };
    const start = json.length > MAX_JSON_LENGTH ? `${json.slice(0, MAX_JSON_LENGTH)}…` : json;
    const message = { type, length: json.length, json: start };
    return { ...flight, message };
  };
  return { ...frame, motion: { ...frame.motion!, flights: frame.motion!.flights.map(shorten) } };
}
