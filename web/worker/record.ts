/** The `play` command: records a run both for the canvas and as text. It ends in the same round as in the terminal. */
import { describeNode } from '../../src/canvas/model/answer.ts';
import { Diary } from '../../src/canvas/model/diary.ts';
import { Film } from '../../src/canvas/model/film.ts';
import type { Flight, Frame } from '../../src/canvas/model/frame.ts';
import { settingsOf } from '../../src/canvas/model/replay.ts';
import type { View } from '../../src/canvas/model/settings.ts';
import { abbreviate } from '../../src/course/challenge/json-node.ts';
import { ALL_STEPS, type Step } from '../../src/course/content/steps.ts';
import type { Spot } from '../../src/course/scenario/replay.ts';
import { asksForVariant, unwrittenNote } from '../../src/course/scenario/variant.ts';
import { LEVEL_FLAGS, RUN_FLAGS, wantedRun, type RunRequest } from '../../src/course/scenario/wanted-run.ts';
import type { CreateNode } from '../../src/gossip/types.ts';
import type { TraceListener } from '../../src/host/node/trace.ts';
import { Flood } from '../../src/runner/jobs/flood.ts';
import { faultOf, faultOutside, guarded, hasDecay, loadGuarded } from '../../src/runner/jobs/guard.ts';
import type { RunFault } from '../../src/runner/jobs/job.ts';
import { EndOfRun } from '../../src/runner/playback/end-of-run.ts';
import type { Scenario } from '../../src/sim/scenario.ts';
import { parse, UsageError } from '../../src/terminal/usage.ts';
import { FilmMaker } from '../../src/view/film/film-maker.ts';
import type { Ending } from '../../src/view/film/film.ts';
import { subjectOf } from '../../src/view/film/reading.ts';
import { plainLines } from '../../src/view/plain.ts';
import { traceBelief } from '../../src/view/sequence/trace-belief.ts';
import { withUpdateLabels } from '../../src/view/topics/replicas.ts';
import { topicFor, writesSeveralValues } from '../../src/view/topics/topics.ts';
import { beat } from '../platform/heartbeat.ts';
import type { Author, NodeReport, Recording } from '../protocol.ts';
import { chooseCode } from './choose-code.ts';
import { hasDemo, loadDemo } from './demos.ts';
import { captureConsole } from './learner-code.ts';

/** A recording is copied to the page, which must stay responsive. */
const MAX_MESSAGES = 100_000;
const MAX_NODES = 20_000;
const MAX_NODE_STATES = 2_000_000;
const MAX_JSON_LENGTH = 160;
const PLAY = { name: 'play', flags: { ...RUN_FLAGS, ...LEVEL_FLAGS, code: { type: 'string', help: '' } } } as const;

interface Plan extends Omit<RunRequest, 'step'> {
  readonly step: Step;
  readonly author: Author;
  readonly isRecorded?: true;
  readonly spot: Spot;
}

interface Take {
  readonly film: Film | undefined;
  readonly fault?: RunFault;
  readonly ending?: Ending;
  readonly note?: string | undefined;
}

export async function record(text: string, wanted?: View): Promise<Recording> {
  const printer = captureConsole();
  const plan = planOf(text);
  const { step, scenario, author, spot, key } = plan;
  const views = viewsOf(step, scenario);
  const view = views.find((each) => each === wanted) ?? views[0]!;
  const topic = topicFor(step.topic, scenario);
  const maker = new FilmMaker(scenario, topic, step.title, key);
  const { film, fault, ending, note } = await shoot(plan, view, maker.listen);
  const inText = { ...maker.finish(undefined), ending };
  const { frames = [], values = [] } = film ?? {};
  const isReplica = step.entry === 'replica';
  return {
    step: step.number,
    scenario,
    author,
    view,
    views,
    frames: isReplica ? frames.map(withShortMessages) : frames,
    values: values.map(({ version, value }) => ({ version, value: abbreviate(value) })),
    fault,
    note,
    printed: printer.text,
    transcript: plainLines(inText),
    summary: fault === undefined ? topic.summary(inText, inText.frames.at(-1)!) : '',
    round: spot.round,
    node: spot.node,
  };
}

/** Repeats the run, which is deterministic, and follows one node. */
export async function inspect(text: string, view: View, node: number): Promise<NodeReport[]> {
  const plan = planOf(text);
  const { step, scenario } = plan;
  const settings = settingsOf({ scenario, step: step.number, view });
  const diary = new Diary(node);
  const reports: NodeReport[] = [];
  await shoot(plan, view, diary.listen, ({ inTerminal }) => {
    const round = reports.length;
    const details = step.entry === 'node' ? diary.words(settings) : [];
    const reason = traceBelief(inTerminal, node, round, subjectOf(inTerminal, inTerminal.frames[round]!, undefined));
    reports.push({ lines: describeNode(inTerminal, node, round, details), reason });
  });
  return reports;
}

function planOf(text: string): Plan {
  const args = parse(PLAY, text.match(/\S+/g) ?? []);
  const { request, spot } = wantedRun(args, 'steps');
  if (request.scenario.nodes > MAX_NODES) {
    throw new UsageError(`the page draws at most ${MAX_NODES} nodes; use the terminal for more`);
  }
  const step = ALL_STEPS[request.step - 1]!;
  return { ...request, ...chooseCode(step, args.text('code'), hasDemo(step, request.scenario)), step, spot };
}

/** The default comes first. The canvas cannot show values and membership together. */
function viewsOf({ topic, entry, membership }: Step, scenario: Scenario): View[] {
  if (topic === 'calls') return ['calls'];
  if (topic === 'replicas' || entry === 'replica') return ['values'];
  const hasSeveralValues = writesSeveralValues(scenario);
  if (membership !== true) return [hasSeveralValues ? 'values' : topic];
  if (scenario.writes.length === 0) return ['beliefs'];
  return hasSeveralValues ? ['values', 'beliefs'] : ['beliefs', 'values'];
}

/** `onRound` is called before the first round and after each one. */
async function shoot(plan: Plan, view: View, listen: TraceListener, onRound?: (film: Film) => void): Promise<Take> {
  const { step, scenario, code, whole } = plan;
  let createNode: CreateNode;
  try {
    createNode = plan.isRecorded ? loadDemo(step, scenario) : await loadGuarded(code, step, scenario.nodes);
  } catch (error) {
    return { film: undefined, fault: faultOutside(error, code) };
  }
  const polls = step.entry === 'replica';
  const end = new EndOfRun(scenario);
  const flood = new Flood(scenario);
  const forward = polls ? withUpdateLabels(listen) : listen;
  const listener: TraceListener = (event) => {
    flood.listen(event);
    end.listen(event);
    forward(event);
  };
  const key = plan.key ?? scenario.writes[0]?.key;
  const film = new Film(scenario, polls ? step.topic : view, createNode, listener, { key, polls });
  const size = { nodes: scenario.nodes, step: step.number };
  let messages = 0;
  try {
    const lacksVariant = asksForVariant(step, scenario.decay) && !hasDecay(createNode, scenario.decay);
    const note = lacksVariant ? unwrittenNote(scenario.decay) : undefined;
    for (;;) {
      const isOver = guarded(size, () => film.over);
      if (film.fault !== undefined) throw film.cause;
      onRound?.(film);
      const round = film.frames.length;
      const ending = whole === true ? undefined : end.now;
      if (isOver || ending) return { film, note, ending: ending ?? (round < scenario.rounds ? 'quiet' : 'rounds') };
      beat('round');
      guarded(size, () => film.record(round + 1));
      messages += film.frames.at(-1)!.flights.length;
      if (film.fault === undefined && (messages > MAX_MESSAGES || round * scenario.nodes > MAX_NODE_STATES)) {
        film.frames.pop();
        return { film, fault: { sentence: `Stopped after round ${round}: too many messages to draw.`, round } };
      }
    }
  } catch (error) {
    if ((film.frames.at(-1)?.flights.length ?? 0) > MAX_MESSAGES) film.frames.pop();
    return { film, fault: faultOf(error, film.simulation, code, step.entry === 'picker' ? 'selectPeers' : 'handle') };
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
  return { ...frame, flights: frame.flights.map(shorten) };
}
