/** Tells a learner who edits a caught-up step that the edits earn no points, and how to make the step their own. */
import { button, el } from '../../canvas/dom.ts';
import type { Lesson } from '../shared/protocol.ts';
import { applyChanges } from './actions.ts';
import { byId, showDialog } from './dom.ts';
import { currentFiles, isCaughtUp, isStarter, workOn } from './store.ts';

export function showCaughtUpNotice(lesson: Lesson): void {
  const notice = byId('caught-up');
  const isEdited = isCaughtUp(lesson) && !lesson.references.includes(workOn(lesson).source);
  const key = isEdited ? lesson.path : '';
  // Replacing the text with every keystroke would make a screen reader repeat it.
  if (notice.dataset['step'] === key) return;
  notice.dataset['step'] = key;
  notice.replaceChildren();
  if (!isEdited) return;
  const offer = button('Make it your own', () => offerOwnStart(lesson), 'link');
  notice.append('You caught up on this step, so these edits earn no points. ', offer);
}

function offerOwnStart(lesson: Lesson): void {
  const basis = currentFiles();
  const { attempt = lesson.starter } = workOn(lesson);
  const startFrom = (label: string, source: string): HTMLElement =>
    button(label, () => applyChanges('reset', basis, { [lesson.path]: { source, caughtUp: false } }));
  const choices = [
    ...(isStarter(lesson, attempt) ? [] : [startFrom('Continue my attempt', attempt)]),
    startFrom('Restore the starter', lesson.starter),
  ];
  choices[0]!.className = 'primary';
  showDialog(
    `Make step ${lesson.number} your own`,
    'The step earns points again once the reference solution is out of the file.',
    'If you have already rewritten a part, copy it first, and paste it in afterward. Undo also keeps this version.',
    el('p', { class: 'row wrap' }, ...choices),
  );
}
