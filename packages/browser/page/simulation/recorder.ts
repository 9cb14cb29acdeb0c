import { workers } from 'generated:page';
import { SCENARIO_FILE, type PlayCommand } from './play-command.ts';
import type { Files, RunnerApi } from '../../shared/protocol.ts';
import { on } from '../events.ts';
import { currentFiles } from '../store.ts';
import { WorkerClient } from '../worker-client.ts';
import { stepAt } from '../../../../src/course/content/course-steps.ts';
import { hasPassed } from '../testing.ts';
import type { Stage } from './stage.ts';

/** Its calls belong to the open page, and are cancelled with it. */
export function createRecorder(): WorkerClient<RunnerApi> {
  const recorder = new WorkerClient<RunnerApi>(workers.runner, 15_000);
  on('pageClosed', () => recorder.cancel());
  return recorder;
}

/** The learner's code, and the command's scenario file. */
export function filesFor({ file }: PlayCommand): Files {
  return file === undefined ? currentFiles() : { ...currentFiles(), [SCENARIO_FILE]: file };
}

/** The comparison takes a second run, which must not delay the picture. Wrong code could win it. */
export async function addGain(
  stage: Stage,
  recorder: WorkerClient<RunnerApi>,
  files: Files,
  args: string,
): Promise<void> {
  const recording = stage.recording!;
  if (recording.fault !== undefined) return;
  if (recording.author === 'learner' && !hasPassed(stepAt(recording.step))) return;
  const gain = await recorder.call('compare', files, args).catch(() => undefined);
  if (gain !== undefined && stage.recording === recording) stage.showGain(gain);
}
