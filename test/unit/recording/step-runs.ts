import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { reportedViewOf, standardScenario, viewsOf } from '../../../src/course/content/step-runs.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { Session } from '../../../src/recording/session.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import { RECIPES } from '../terminal-viewer/films.ts';
import type { TraceListener } from '../../../src/host/node/trace.ts';
import { INSTRUMENTS } from '../../../src/recording/instruments.ts';

/** A step's standard run on the reference solution, with motion. */
export async function runOf(
  number: number,
  changes: Partial<Scenario> = {},
  listener?: TraceListener,
): Promise<Recording> {
  const step = ALL_STEPS[number - 1]!;
  const scenario = { ...standardScenario(step), ...changes };
  const solution = await import(pathToFileURL(join(ROOT, 'solutions', fileOf(step))).href);
  const createNode: CreateNode = solution.createNode ?? RECIPES.calls.createNode;
  const view = viewsOf(step, scenario)[0]!;
  const { features, title, card } = step;
  const endsEarly = reportedViewOf(step, scenario) !== 'beliefs';
  const session = new Session(
    { scenario, view, features, title, card, endsEarly, motion: 'outline', listener },
    createNode,
    INSTRUMENTS,
  );
  session.record();
  return session.recording;
}

/** A partition of 40 nodes into halves. */
export function halves(at: number, until?: number) {
  const ids = [...Array(40).keys()];
  return { type: 'link', from: ids.slice(0, 20), to: ids.slice(20), loss: 1, at, until } as const;
}
