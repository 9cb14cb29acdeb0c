/** The all-seeing picture of an incident's run, which is its debrief. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Investigation, RemedyResult } from '../../course/incidents/investigation.ts';
import { stepAt } from '../../course/content/course-steps.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import { needsDemo } from '../../course/source/edition.ts';
import { demoFile } from '../../course/source/recorded-nodes.ts';
import { ROOT } from '../../platform/fs/root.ts';

/** Undefined if a student edition has no recording of the run. Without `tried`, it is the incident's own run. */
export function pictureOf(
  { attempt }: Investigation,
  ownCode: string,
  tried?: RemedyResult,
): ReturnType<typeof runForArguments> | undefined {
  const { scenario } = tried ?? attempt.symptom;
  const { run } = tried?.remedy ?? attempt.incident;
  const { request, spot } = runForArguments(run, attempt.isReference ? 'solutions' : ownCode);
  const step = stepAt(request.step);
  if (needsDemo(request.code, step) && !existsSync(join(ROOT, demoFile(step, scenario)))) return undefined;
  return { request: { ...request, scenario, hidesCauses: attempt.incident.diagnosis === undefined }, spot };
}
