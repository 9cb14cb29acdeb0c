/** Turns a request into a recording of untrusted code. It runs in a child process or a browser worker. */
import { stepAt } from '../../course/content/course-steps.ts';
import { reportedViewOf, viewsOf } from '../../course/content/step-runs.ts';
import { exportsOf, kindOf, type Step } from '../../course/content/step.ts';
import {
  asksForVariant,
  ignoresBudget,
  NO_BUDGET,
  runTitle,
  simulatedNote,
  unwrittenNote,
} from '../../course/scenario/variant.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import type { CreateNode } from '../../gossip/types.ts';
import type { NodeHistory } from '../../recording/events/history.ts';
import type { Recording } from '../../recording/recording.ts';
import { Session, type SessionOptions } from '../../recording/session.ts';
import { Flood } from '../jobs/flood.ts';
import { faultOf, faultOutside, guarded, hasDecay, loadGuarded } from '../jobs/guard.ts';
import type { RunFault } from '../jobs/job.ts';
import { Recorder } from '../../recording/recorder.ts';
import { storeCode } from '../../course/source/store-code.ts';
import type { Runtime } from '../jobs/runtime.ts';
import { INSTRUMENTS } from '../../recording/instruments.ts';
import { isAboutMembers } from '../../recording/reading.ts';

export interface RecordOptions extends Partial<Pick<SessionOptions, 'view' | 'motion' | 'listener' | 'isSilent'>> {
  /** The run may be printed as text, so it needs its `report`. */
  readonly hasReport?: boolean;
  /** Loads published nodes that replace a withheld solution. */
  readonly loadDemo?: () => CreateNode;
  /** Called before the first round and after each one. Returning a fault stops the run. */
  readonly onRound: (session: Session, round: number) => RunFault | void | Promise<RunFault | void>;
}

export interface RunRecording extends Recording {
  readonly fault?: RunFault;
  /** How the run differs from the one that was requested. */
  readonly note?: string;
  /** The events of the node that the request inspects. */
  readonly history?: NodeHistory | undefined;
}

export async function recordRun(runtime: Runtime, request: RunRequest, options: RecordOptions): Promise<RunRecording> {
  const { scenario, code, key, whole, minRounds, app, inspect } = request;
  const step = stepAt(request.step);
  const views = viewsOf(step, scenario);
  const reportedView = app ?? reportedViewOf(step, scenario);
  const flood = new Flood(scenario);
  const size = { nodes: scenario.nodes, step: step.number, fanout: scenario.fanout, keys: scenario.writes.length };
  const settings: SessionOptions = {
    scenario,
    key,
    minRounds,
    inspect,
    view: views.find((view) => view === (options.view ?? request.view)) ?? app ?? views[0]!,
    reportedView: options.hasReport === true ? reportedView : undefined,
    features: step.features,
    title: step.title,
    hidesCauses: request.hidesCauses,
    isPreview: request.isPreview,
    motion: options.motion,
    card: step.card,
    isSilent: options.isSilent,
    // A run about membership is not over just because its writes have converged.
    endsEarly: whole !== true && !isAboutMembers(reportedView),
    listener(event) {
      flood.listen(event);
      options.listener?.(event);
    },
    guard: (body) => guarded(runtime, { ...size, accused: flood.accused.size }, body),
    describeError: (error, simulation) => faultOf(runtime, error, simulation, code, kindOf(step).handler),
  };
  try {
    const { createNode, note, ...loaded } = await loadRun(runtime, step, request, options.loadDemo);
    const session = new Session({ ...settings, ...loaded }, createNode, INSTRUMENTS);
    for (let round = 0; ; round = session.record(round + 1)) {
      const { isOver } = session;
      const stop = (await options.onRound(session, round)) ?? undefined;
      if (!isOver && !stop) continue;
      const { condition, seeksHarm: isBelowFailure } = request;
      return { fault: stop, ...session.recording, note, condition, isBelowFailure, history: session.history };
    }
  } catch (error) {
    const empty = new Recorder(settings);
    empty.closeRound();
    return { ...empty.soFar(), fault: faultOutside(runtime, error, code) };
  }
}

export interface LoadedRun extends Pick<SessionOptions, 'applications' | 'title'> {
  readonly createNode: CreateNode;
  readonly note?: string;
}

export async function loadRun(
  runtime: Runtime,
  step: Step,
  request: Omit<RunRequest, 'step' | 'trace'>,
  loadDemo?: () => CreateNode,
): Promise<LoadedRun> {
  const { code, isObvious } = request;
  const { nodes, decay, budget, server } = request.scenario;
  function withBudgetNote(note: string | undefined, createNode: CreateNode | undefined): string | undefined {
    if (createNode === undefined || budget === Infinity || !step.settings.includes('budget')) return note;
    if (!guarded(runtime, { nodes: 2 }, () => ignoresBudget(createNode))) return note;
    return note === undefined ? NO_BUDGET : `${NO_BUDGET} ${note}`;
  }
  if (!kindOf(step).hasApplications) {
    const createNode = loadDemo?.() ?? (await loadGuarded(runtime, code, step, nodes));
    const isWritten = !asksForVariant(step, decay) || hasDecay(runtime, createNode, decay);
    // Published nodes only replay their run, so they cannot be asked.
    const note = withBudgetNote(
      isWritten ? simulatedNote(step, nodes) : unwrittenNote(decay),
      loadDemo ? undefined : createNode,
    );
    return { createNode, title: server > 0 ? 'One server' : runTitle(step, decay, isWritten), note };
  }
  const { folder, step: storeStep, note } = storeCode(runtime.files, code);
  const name = `${isObvious ? 'The obvious' : 'The'} ${request.app ?? step.view}`;
  const title = folder === code ? name : `${name}, on the reference store`;
  const createNode = await (isObvious
    ? loadGuarded(runtime, folder, storeStep, nodes)
    : loadGuarded(runtime, code, step, nodes));
  const loaded = { createNode, title, note: withBudgetNote(note, createNode) };
  if (isObvious) return loaded;
  const factories = exportsOf(step).map((each) => [each, runtime.loadIsolated(code, step, each)]);
  return { ...loaded, applications: Object.fromEntries(factories) };
}
