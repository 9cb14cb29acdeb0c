/** What the page's modules tell each other, without importing each other. */
import type { StepOutcome } from '../../../src/runner/tests/outcome.ts';
import type { Lesson } from '../shared/protocol.ts';
import type { PageDestination } from '../../../src/learner/model/course-map.ts';

interface Events {
  /** Step files were replaced by a toolbar command or by another tab. */
  workReplaced: [];
  /** Decisions or other results have arrived from another copy. */
  activityImported: [];
  /** Another page is about to open. Work that was started for this one must stop. */
  pageClosed: [];
  /** The learner typed in the editor. */
  edited: [];
  /** Typing has paused, and the open step's tests have started. */
  testsStarted: [];
  /** A step was tested. Its standing is now up to date. */
  resultsChanged: [lesson: Lesson, outcome: StepOutcome, gap: string | undefined];
  /** The open step was tested, and its result is on screen. */
  codeSettled: [outcome: StepOutcome];
  /** The learner asked for another part of the step, such as its experiment. */
  movedOn: [];
  /** The learner has asked for a page of the map that has no address. */
  pageChosen: [to: PageDestination];
  /** A run or an experiment has ended by itself, which changes what is offered next. */
  runEnded: [];
  /** An inspector was opened, closed or hidden. */
  dockChanged: [];
  panelShown: [name: string];
}

const target = new EventTarget();

export function on<K extends keyof Events>(name: K, listener: (...args: Events[K]) => void): void {
  target.addEventListener(name, (event) => listener(...(event as CustomEvent<Events[K]>).detail));
}

export function emit<K extends keyof Events>(name: K, ...detail: Events[K]): void {
  target.dispatchEvent(new CustomEvent(name, { detail }));
}
