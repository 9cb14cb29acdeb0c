/** Stores the learner's activity in `.workshop/record.json`. */
import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { incidentIdOf, incidentPages } from '../../course/content/incident-pages.ts';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { readJson } from '../../platform/schema.ts';
import { ActivityStore, type TextStorage } from '../model/record/activity-store.ts';
import { activityInFiles } from '../model/record/earlier-formats.ts';
import type { Step } from '../../course/content/step.ts';
import { pathOf } from '../model/record/record.ts';
import { notePassBeforeReplacing, notePasses } from '../model/record/step-activity.ts';
import type { Results, Written } from '../model/standing.ts';
import { ACTIVITY_FILE, recordStorage } from './record-file.ts';

export function activityIn(root: string, storage: TextStorage = recordStorage(root)): ActivityStore {
  const earlier = (name: string): unknown => readJson(v.unknown(), readIfThere(join(root, '.workshop', name)));
  const incidents = earlier('incidents.json');
  const incidentIds = incidents === undefined ? [] : incidentPages(root).map(incidentIdOf);
  return new ActivityStore(storage, activityInFiles(earlier('state.json'), incidents, incidentIds));
}

/** Why the last save failed, if it did. */
export function describeSaveProblem({ problem }: ActivityStore): string | undefined {
  if (problem === undefined) return undefined;
  if (problem.kind === 'newer') {
    return `${ACTIVITY_FILE} was written by a newer version of the workshop, so your results will not be saved.`;
  }
  const cause = problem.error instanceof FileTrouble ? problem.error.message : `${ACTIVITY_FILE} cannot be read`;
  return `${cause}; your results are not saved yet.`;
}

/** Call this before overwriting `state.json`, whose version 1 has part of the activity. Returns why it failed. */
export function saveEarlierActivity(stateFile: string): string | undefined {
  if (readJson(v.object({ version: v.literal(1) }), readIfThere(stateFile)) === undefined) return undefined;
  const store = activityIn(join(stateFile, '..', '..'));
  store.save();
  return describeSaveProblem(store);
}

/** Keeps each of the learner's own steps that passes as `files` has it. */
export function keepPassingVersions(
  root: string,
  files: readonly Written[],
  tested: Results,
  store: ActivityStore = activityIn(root),
): void {
  store.add(notePasses(store.read(), copyOf(root), files, tested));
}

export function keepPassesOfReplaced(root: string, steps: readonly Step[]): void {
  const store = activityIn(root);
  for (const step of steps) {
    const current = readIfThere(join(root, pathOf(step))) ?? '';
    const change = notePassBeforeReplacing(store.read(), copyOf(root), step, current);
    if (change.passes !== undefined) store.add(change);
  }
}

/** A copied folder has the same files as its original, so only its place can tell the two apart. */
function copyOf(root: string): string {
  return createHash('sha256').update(`${hostname()}\0${root}`).digest('hex').slice(0, 12);
}
