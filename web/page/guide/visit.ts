/** What has happened since the learner opened the step, as input for the shared model. */
import type { Application } from '../../../src/course/content/applications.ts';
import type { Experiment } from '../../../src/course/content/experiments.ts';
import { awaitedStep, phaseOf, type Phase, type Visit } from '../../../src/learner/model/phase.ts';
import type { Lesson } from '../../protocol.ts';
import { emit } from '../events.ts';
import { isStarter, load, save, workOn } from '../store.ts';
import { hasPassed, writtenSteps } from '../testing.ts';

interface PageVisit extends Visit {
  /** Whatever the phase, the guide may show one of step 10's applications to try by hand, or the course's summary. */
  readonly byHand?: Application | undefined;
  readonly showsSummary?: boolean;
  /** The opening has the whole walkthrough, and not only the problem. */
  readonly showsAll?: boolean;
}

let visit: PageVisit = {};

export function triedByHand(): Application | undefined {
  return visit.byHand;
}

export function showsSummary(): boolean {
  return visit.showsSummary === true;
}

export function showsAll(): boolean {
  return visit.showsAll === true;
}

export function beginVisit(lesson: Lesson): void {
  const isOpening = isStarter(lesson, workOn(lesson).source);
  visit = {
    isOpening,
    awaited: awaitedStep(lesson, writtenSteps()),
    experiments: lesson.experiments,
    finishedExperiments: finishedExperiments(lesson),
    isFirstRun: !hasPassed(lesson),
  };
}

function finishedExperiments({ number }: Lesson): string[] {
  return load<string[]>(`experiments:${number}`, [], Array.isArray);
}

export function finishExperiment(lesson: Lesson, { title }: Experiment): void {
  const titles = [...new Set([...finishedExperiments(lesson), title])];
  save(`experiments:${lesson.number}`, titles);
  if (visit.experiments === lesson.experiments) endRun({ finishedExperiments: titles });
}

/** `overrides` asks where the learner would be, for example without the opening. */
export function currentPhase(overrides: Visit = {}): Phase {
  return phaseOf({ ...visit, ...overrides });
}

export function noteInVisit(change: Visit): void {
  visit = { ...visit, ...change };
}

/** The run of passing code has reached its end, so the takeaway follows. */
export function endFirstRun(): void {
  endRun({ isFirstRun: false });
}

function endRun(change: Visit): void {
  // A figure may still be on the page after the code has stopped passing.
  if (!('untried' in currentPhase())) return;
  noteInVisit(change);
  emit('runEnded');
}

/** For a change that the learner asked for, which the guide shows at once. */
export function moveOn(change: PageVisit): void {
  visit = { ...visit, byHand: undefined, showsSummary: false, showsAll: false, ...change };
  emit('movedOn');
}
