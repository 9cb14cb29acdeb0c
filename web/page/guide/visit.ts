/** What has happened since the learner opened the step, as input for the shared model. */
import type { Application } from '../../../src/course/content/applications.ts';
import { awaitedStep, phaseOf, type Phase, type Visit } from '../../../src/learner/model/phase.ts';
import type { Lesson } from '../../protocol.ts';
import { emit } from '../events.ts';
import { isStarter, workOn } from '../store.ts';
import { writtenSteps } from '../testing.ts';

/** In step 10, the guide may show an application to try by hand, whatever the phase. */
type PageVisit = Visit & { readonly byHand?: Application | undefined };

let visit: PageVisit = {};

export function triedByHand(): Application | undefined {
  return visit.byHand;
}

export function beginVisit(lesson: Lesson): void {
  const isOpening = isStarter(lesson, workOn(lesson).source);
  visit = { isOpening, awaited: awaitedStep(lesson, writtenSteps()), experiments: lesson.experiments };
}

/** `overrides` asks where the learner would be, for example without the opening. */
export function currentPhase(overrides: Visit = {}): Phase {
  return phaseOf({ ...visit, ...overrides });
}

export function noteInVisit(change: Visit): void {
  visit = { ...visit, ...change };
}

/** For a change that the learner asked for, which the guide shows at once. */
export function moveOn(change: PageVisit): void {
  visit = { ...visit, byHand: undefined, ...change };
  emit('movedOn');
}
