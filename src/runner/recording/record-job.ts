/** Records or measures runs in a child process, and reports each round to the parent. */
import { writeSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { renewTimeLimit } from '../../host/watchdog/cpu-limit.ts';
import { weRun, weWait } from '../../host/watchdog/watch.ts';
import type { TraceListener } from '../../host/node/trace.ts';
import { stepAt } from '../../course/content/course-steps.ts';
import { labelOf } from '../../course/content/step.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { READER_GONE, type Outcome, type RoundProgress, type RunFault } from '../jobs/job.ts';
import { reportProgress } from '../jobs/serve-job.ts';
import { loadDemo } from '../../course/source/demos.ts';
import { needsDemo } from '../../course/source/edition.ts';
import { packRecording, type Packed } from '../../recording/packed-motion.ts';
import { drawsNetwork } from '../../terminal-viewer/panels/network/geometry.ts';
import { chooseHarmedRun } from './choose-run.ts';
import { recordRun, type RunRecording } from './record-run.ts';
import { measureAll, type ClaimJob } from '../claims/measure.ts';
import { LOOKAHEAD_ROUNDS } from '../../recording/story/moment.ts';
import { hasGain, measureGain } from './measure-gain.ts';
import { NODE } from '../jobs/node-runtime.ts';

export interface RecordJob {
  /** With `streams`, the rounds so far are sent while later ones are recorded. */
  readonly request: RunRequest & { readonly streams?: boolean };
  /** Each recording that is sent has only the frames that are new. */
  readonly progress: RoundProgress & { readonly soFar?: Packed<RunRecording> };
  readonly result: Outcome & { readonly film?: Packed<RunRecording> };
}

/** A short run is sent in one piece, and a longer one at growing intervals, because each piece repeats its changes. */
const FIRST_PIECE_MS = 25;
const INTERVAL_FACTOR = 1.5;

/** Measurements share the recorder's program, so that they can use its warm process. */
export function recordOrMeasure(
  request: (RecordJob | ClaimJob)['request'],
  signal: AbortSignal,
): Promise<(RecordJob | ClaimJob)['result']> {
  return 'runs' in request ? measureAll(request, signal) : play(request, signal);
}

const CANCELLED: RunFault = { sentence: 'the run was cancelled', round: 0 };

/** A cancellation arrives only while the event loop runs. So does a message that is larger than the pipe's buffer. */
async function stopIfCancelled(signal: AbortSignal): Promise<RunFault | undefined> {
  await nextTurn();
  return signal.aborted ? CANCELLED : undefined;
}

async function play(wanted: RecordJob['request'], signal: AbortSignal): Promise<RecordJob['result']> {
  const onRound = (): Promise<RunFault | undefined> => stopIfCancelled(signal);
  const tryRun = (other: RunRequest): Promise<RunRecording> => recordRun(NODE, other, { onRound });
  const request: RecordJob['request'] = wanted.seeksHarm === true ? await chooseHarmedRun(wanted, tryRun) : wanted;
  const step = stepAt(request.step);
  const start = performance.now();
  let due = FIRST_PIECE_MS;
  let sentFrames = 0;
  const isDemo = needsDemo(request.code, step);
  const isCompared = hasGain(request) && !isDemo;
  const recording = await recordRun(NODE, request, {
    listener: request.trace ? tracePrinter() : undefined,
    motion: !request.trace && drawsNetwork(step.view, request.scenario.nodes) ? 'outline' : undefined,
    hasReport: !request.trace,
    loadDemo: isDemo ? () => loadDemo(step, request.scenario) : undefined,
    async onRound(session, round) {
      // The comparison must not delay the first frame, so the whole run is sent before it.
      if (session.isOver && !isCompared) return undefined;
      let soFar: Packed<RunRecording> | undefined;
      const elapsed = performance.now() - start;
      if (request.streams === true && round > LOOKAHEAD_ROUNDS && (elapsed >= due || session.isOver)) {
        soFar = packRecording(
          { ...session.recording, report: undefined, isGrowing: true, condition: request.condition },
          sentFrames,
        );
        sentFrames = round + 1;
        due = elapsed * INTERVAL_FACTOR;
      }
      if (!session.isOver || soFar !== undefined)
        reportProgress<RecordJob>({ type: 'playing', round: round + 1, soFar });
      return onRound();
    },
  });
  const gain = isCompared && recording.fault === undefined ? await measureGain(NODE, request, onRound) : undefined;
  weRun();
  const fault = recording.fault && {
    ...recording.fault,
    sentence: `step ${labelOf(step.number)}, ${recording.fault.sentence}`,
  };
  return {
    film: request.trace ? undefined : packRecording({ ...recording, gain, fault }, sentFrames),
    fault,
    note: recording.note,
  };
}

/** Printing is our work, so after so many lines the code gets its time back. */
const LINES_AT_A_TIME = 20_000;

function tracePrinter(): TraceListener {
  // Standard output belongs to the trace. What the code prints goes where it cannot be taken for it.
  process.stdout.write = process.stderr.write.bind(process.stderr);
  let lines = 0;
  return (event) => {
    printLine(JSON.stringify(event));
    if (++lines % LINES_AT_A_TIME === 0) renewTimeLimit();
  };
}

/** Writes to standard output at once. A reader that has gone away (`| head`) ends the process quietly. */
function printLine(line: string): void {
  let rest = Buffer.from(`${line}\n`);
  let tries = 0;
  while (rest.length > 0) {
    try {
      rest = rest.subarray(weWait(() => writeSync(1, rest)));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EPIPE') process.exit(READER_GONE);
      if (code !== 'EAGAIN') throw error;
      waitForReader(Math.min(LONGEST_PAUSE, 2 ** tries++));
    }
  }
}

/** In milliseconds. */
const LONGEST_PAUSE = 100;
const NEVER_WOKEN = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/** A reader that takes its time (`| less`) must not use up the time of the code. */
function waitForReader(pause: number): void {
  Atomics.wait(NEVER_WOKEN, 0, 0, pause);
  if (pause === LONGEST_PAUSE) renewTimeLimit();
}
