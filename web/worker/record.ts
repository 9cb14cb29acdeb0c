/** The `play` command: chooses whose code to run, and limits the recording to what the page can draw. */
import { describeNode } from '../../src/canvas/model/answer.ts';
import { Diary } from '../../src/canvas/model/diary.ts';
import type { Flight, Frame, ViewName } from '../../src/recording/recording.ts';
import { ALL_STEPS, viewsOf, type Step } from '../../src/course/content/steps.ts';
import type { Spot } from '../../src/course/scenario/replay.ts';
import { LEVEL_FLAGS, RUN_FLAGS, wantedRun, type RunRequest } from '../../src/course/scenario/wanted-run.ts';
import { parse, UsageError } from '../../src/terminal/usage.ts';
import { subjectOf } from '../../src/recording/reading.ts';
import { traceBelief } from '../../src/view/sequence/trace-belief.ts';
import { beat } from '../platform/heartbeat.ts';
import type { Author, NodeReport, PageRecording } from '../protocol.ts';
import { chooseCode } from './choose-code.ts';
import { hasDemo, loadDemo } from './demos.ts';
import { captureConsole } from './learner-code.ts';
import { recordRun, type RecordOptions, type RunRecording } from '../../src/runner/playback/record-run.ts';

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

export async function record(text: string, view?: ViewName): Promise<PageRecording> {
  const printer = captureConsole();
  const plan = planOf(text);
  const { step, author, spot } = plan;
  const recording = await recordWithinLimits(plan, { view, animated: true });
  const frames = recording.frames.filter(({ motion }) => motion!.flights.length <= MAX_MESSAGES);
  return {
    ...recording,
    ...spot,
    step: step.number,
    author,
    views: viewsOf(step, recording.scenario),
    frames: step.entry === 'replica' ? frames.map(withShortMessages) : frames,
    printed: printer.text,
  };
}

/** Repeats the run, which is deterministic, and follows one node. */
export async function inspect(text: string, view: ViewName, node: number): Promise<NodeReport[]> {
  const plan = planOf(text);
  const diary = new Diary(node);
  const reports: NodeReport[] = [];
  await recordWithinLimits(plan, {
    view,
    listener: diary.listen,
    onRound(session, round) {
      const { recording } = session;
      const details = plan.step.entry === 'node' ? diary.words(session) : [];
      const reason = traceBelief(recording, node, round, subjectOf(recording, recording.frames[round]!, undefined));
      reports.push({ lines: describeNode(recording, node, round, details), reason });
    },
  });
  return reports;
}

function planOf(text: string): Plan {
  const args = parse(PLAY, text.match(/\S+/g) ?? []);
  const { request, spot } = wantedRun(args, 'steps');
  const { scenario } = request;
  if (scenario.nodes > MAX_NODES) {
    throw new UsageError(`the page draws at most ${MAX_NODES} nodes; use the terminal for more`);
  }
  const step = ALL_STEPS[request.step - 1]!;
  if (request.isObvious) return { request, step, author: 'obvious', spot };
  const { code, author, isRecorded } = chooseCode(step, args.text('code'), hasDemo(step, scenario));
  const plan = { request: { ...request, code }, step, author, spot };
  return isRecorded ? { ...plan, loadDemo: () => loadDemo(step, scenario) } : plan;
}

function recordWithinLimits(plan: Plan, options: Partial<RecordOptions>): Promise<RunRecording> {
  return recordRun(plan.request, {
    ...options,
    loadDemo: plan.loadDemo,
    onRound(session, round) {
      beat('round');
      options.onRound?.(session, round);
      const { frames, scenario } = session.recording;
      const { sent, others } = frames[round]!.total;
      if (sent + others <= MAX_MESSAGES && round * scenario.nodes <= MAX_NODE_STATES) return undefined;
      return { sentence: `Stopped in round ${round}: too many messages to draw.`, round };
    },
  });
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
