/** What has happened since the learner opened the step, as input for the shared model. */
import { lessons } from 'generated:page';
import type { Application } from '../../../../src/course/content/applications.ts';
import { actionsOf, startFlow, type Actions, type Flow } from '../../../../src/learner/model/flow.ts';
import { awaitedStep, isPass, phaseOf, type Phase, type Visit } from '../../../../src/learner/model/phase.ts';
import type { Lesson } from '../../shared/protocol.ts';
import { emit, on } from '../events.ts';
import { isStarter, workOn } from '../store.ts';
import { finishedExperiments, noteFinished } from '../../../../src/learner/model/record/step-activity.ts';
import { activityStore, addActivity } from '../../shared/record-storage.ts';
import { hasPassed, shownStanding, writtenSteps } from '../testing.ts';
import { decisionPageOf } from '../lesson/decision-store.ts';

interface PageVisit extends Visit {
  readonly flow: Flow;
  /** Whatever the phase, the guide may show one of step 10's applications to try by hand. */
  readonly byHand?: Application | undefined;
  /** The opening has the whole walkthrough, and not only the problem. */
  readonly showsAll?: boolean;
}

let visit: PageVisit = { flow: startFlow([], [], false) };
let step: Lesson;

export function beginVisit(lesson: Lesson): void {
  const finished = finishedExperiments(activityStore.read(), lesson);
  step = lesson;
  visit = {
    isOpening: isStarter(lesson, workOn(lesson).source),
    awaited: awaitedStep(lesson, writtenSteps()),
    flow: startFlow(lesson.experiments, finished, !hasPassed(lesson), decisionPageOf),
  };
}

on('activityImported', () => {
  if (step === undefined) return;
  for (const page of visit.flow.decisions) page.useActivity(activityStore.read());
  noteInVisit({ flow: { ...visit.flow, finished: finishedExperiments(activityStore.read(), step) } });
});

export function currentVisit(): PageVisit {
  return visit;
}

/** `overrides` asks where the learner would be, for example without the opening. */
export function currentPhase(overrides: Visit = {}): Phase {
  return phaseOf({ ...visit, ...overrides });
}

/** Undefined unless the step or one of its milestones passes. */
export function currentActions(): Actions | undefined {
  const phase = currentPhase({ isOpening: false });
  return isPass(phase) ? actionsOf(visit.flow, step, phase, lessons.map(shownStanding)) : undefined;
}

export function noteInVisit(change: Partial<PageVisit>): void {
  visit = { ...visit, ...change };
}

/** For the end of a run or an experiment, whose figure may outlast the pass. */
export function advanceFlow(change: (flow: Flow) => Flow): void {
  if (!isPass(currentPhase())) return;
  const flow = change(visit.flow);
  addActivity(noteFinished(activityStore.read(), step, flow.finished));
  noteInVisit({ flow });
  emit('runEnded');
}

/** For a change that the learner asked for, which the guide shows at once. */
export function moveOn(change: Partial<PageVisit>): void {
  visit = { ...visit, byHand: undefined, showsAll: false, ...change };
  emit('movedOn');
}
