import { join } from 'node:path';
import { loadIsolated } from '../../course/challenge/load-isolated.ts';
import { fileOf } from '../../course/content/step.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';
import { loadCode } from '../../course/source/load-code.ts';
import { stopIfEndless } from '../../host/watchdog/cpu-limit.ts';
import { countCall, theyRun, weRun } from '../../host/watchdog/watch.ts';
import { patienceSeconds } from '../tests/heartbeat.ts';
import type { Runtime } from './runtime.ts';

export const NODE: Runtime = {
  files: WORKSHOP,
  loadCode,
  loadIsolated: (folder, step, exported) => loadIsolated(join(folder, fileOf(step)), undefined, exported),
  stopIfEndless,
  patience: () => patienceSeconds() * 1000,
  countCall,
  watchStepCode: theyRun,
  stopWatching: weRun,
};
