import { workers } from 'generated:page';
import { SCENARIO_FILE, type PlayCommand } from '../../../src/canvas/model/play-command.ts';
import type { Files, RunnerApi } from '../../protocol.ts';
import { currentFiles } from '../store.ts';
import { WorkerClient } from '../worker-client.ts';

export function createRecorder(): WorkerClient<RunnerApi> {
  return new WorkerClient<RunnerApi>(workers.runner, 15_000);
}

/** The learner's code, and the command's scenario file. */
export function filesFor({ file }: PlayCommand): Files {
  return file === undefined ? currentFiles() : { ...currentFiles(), [SCENARIO_FILE]: file };
}
