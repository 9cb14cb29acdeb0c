import { setText } from '../../../canvas/dom.ts';
import { adviceOnTodo, readGaps } from '../../../../src/course/content/gap-state.ts';
import { findStep } from '../../../../src/course/content/course-steps.ts';
import type { RunFault } from '../../../../src/runner/jobs/job.ts';
import type { Author } from '../../shared/protocol.ts';
import { lessonOf, workOn } from '../store.ts';
import { asSentence } from '../../../../src/platform/text/sentence.ts';

const LABELS: Readonly<Record<Author, string>> = {
  learner: 'Your code',
  mixed: 'Your code, with the reference in its open gaps',
  goal: 'The goal (reference code)',
  reference: 'The reference solution',
  obvious: 'The obvious design',
};

/** Every picture and measurement carries this label. */
export function showAuthor(label: HTMLElement, author: Author | undefined): HTMLElement {
  label.className = `author ${author}`;
  label.hidden = author === undefined;
  setText(label, author === undefined ? '' : LABELS[author]);
  return label;
}

export function describeFault({ sentence, place, failure }: RunFault): string {
  if (failure?.kind === 'todo') {
    const step = findStep(failure.step);
    const lesson = step && lessonOf(step);
    const fix = lesson && adviceOnTodo(failure.text, readGaps(workOn(lesson).source, lesson.starter));
    if (fix !== undefined) return `This run stopped in step ${failure.step}. ${fix}`;
    const advice = step?.optional ? 'Write it first.' : 'Finish it, or choose Catch up from the menu.';
    return `This run needs step ${failure.step}, which still has an open gap. ${advice}`;
  }
  return asSentence(place === undefined ? sentence : `${sentence} (${place})`);
}
