import { relative } from 'node:path';
import { stepAt } from '../../course/content/course-steps.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { unpackRecording } from '../../recording/packed-motion.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { hasStatusLine, printStatus } from '../../terminal/progress.ts';
import type { RunRecording } from './record-run.ts';
import { fillOpenGaps } from './fill-open-gaps.ts';
import { MAX_NODES_IN_WARM_PROCESS, RECORDER } from './recorder-process.ts';
import { refuseIfTooLarge } from './too-large.ts';
import { READER_GONE, type Outcome, type RunFault, type RoundProgress } from '../jobs/job.ts';
import { runJob, type JobOptions } from '../jobs/run-job.ts';
import type { RecordJob } from './record-job.ts';
import { requireDemo } from '../../course/source/demos.ts';
import { needsDemo } from '../../course/source/edition.ts';

/** Milliseconds between two lines. */
const EVERY = 15_000;

/** Tells now and then how far a long run is: minutes of silence look like a hang. */
export function progressTeller({ rounds }: Scenario): (report: RoundProgress) => void {
  let told: number | undefined;
  return (report) => {
    // We count from the first round. A slow start comes from a busy machine, which has its own notice.
    told ??= performance.now();
    if (performance.now() - told < EVERY) return;
    told = performance.now();
    printStatus(`Still running: round ${report.round} of at most ${rounds}. Press Ctrl-C to stop.\n`);
  };
}

/** A run of somebody's code, recorded to its end or to the point where it failed. */
export interface RecordedRun extends Outcome {
  readonly film?: RunRecording;
  /** What the code printed. */
  readonly printed: string;
}

/** Gets the rounds so far, while a run is being recorded. */
export type GrowthListener = (recording: RunRecording) => void;

/** Plays a scenario through the code of a folder, in a child process. `onBusy`: the machine is so busy that it takes longer. */
export async function record(request: RunRequest, onBusy?: () => void, signal?: AbortSignal, onGrowth?: GrowthListener): Promise<RecordedRun> {
  const step = stepAt(request.step);
  if (needsDemo(request.code, step)) requireDemo(step, request.scenario);
  const stoodIn = request.isObvious ? undefined : fillOpenGaps(request.code, step);
  const usesReference = stoodIn !== undefined;
  const played = { ...request, code: stoodIn?.folder ?? request.code };
  const recording = await recordCode(played, { onBusy, signal }, onGrowth && ((soFar) => onGrowth({ ...soFar, usesReference })));
  await refuseIfTooLarge(played, recording, (other) => recordCode(other, { onBusy, signal }));
  if (stoodIn === undefined) return recording;
  const note = `Using the reference solution for unwritten gaps: ${stoodIn.names.join(', ')}. ${recording.note ?? ''}`.trimEnd();
  return { ...recording, film: recording.film && { ...recording.film, usesReference }, note, fault: recording.fault && asWritten(recording.fault, stoodIn.folder, request.code) };
}

/** A fault in the folder `from`, as if it had happened in `to`. */
function asWritten(fault: RunFault, from: string, to: string): RunFault {
  const [stoodIn, written] = [from, to].map((folder) => slashed(relative(ROOT, folder)));
  const told = (text: string): string => text.replaceAll(stoodIn!, written!);
  return { ...fault, sentence: told(fault.sentence), ...(fault.place === undefined ? {} : { place: told(fault.place) }) };
}

async function recordCode(
  request: RunRequest,
  { onBusy, signal }: Pick<JobOptions<RecordJob>, 'onBusy' | 'signal'>,
  onGrowth?: GrowthListener,
): Promise<RecordedRun> {
  // Only for callers that want to hear of a wait, and have neither a picture nor a status line to show it.
  const tellProgress = onBusy && onGrowth === undefined && !hasStatusLine() ? progressTeller(request.scenario) : undefined;
  let soFar: RunRecording | undefined;
  let shownFrames = 0;
  const job = await runJob<RecordJob>(RECORDER, { ...request, streams: onGrowth !== undefined }, {
    step: stepAt(request.step),
    code: request.code,
    stdout: request.trace ? 'inherit' : 'pipe',
    onBusy,
    signal,
    isLarge: request.scenario.nodes > MAX_NODES_IN_WARM_PROCESS,
    describe: ({ round }) => `Simulating round ${round} of at most ${request.scenario.rounds}`,
    onRestart: () => (soFar = undefined),
    onProgress(progress) {
      tellProgress?.(progress);
      if (progress.soFar === undefined) return;
      soFar = unpackRecording<RunRecording>(progress.soFar, soFar?.frames);
      if (soFar.frames.length < shownFrames) return;
      shownFrames = soFar.frames.length;
      onGrowth?.(soFar);
    },
  });
  signal?.throwIfAborted();
  const { printed } = job;
  if (job.ok) return { printed, ...job.result, film: job.result.film && unpackRecording<RunRecording>(job.result.film, soFar?.frames) };
  return job.exitCode === READER_GONE ? { printed } : { printed, fault: job.fault };
}
