/** Steps through step 10's replicas, one event per key press: an application's opening, or a failure. */
import { COUNTER, openingFrames, type Application } from '../../course/content/applications.ts';
import type { Question } from '../../course/content/questions.ts';
import { counterGuessPage } from '../../learner/pages/prediction.ts';
import { line } from '../../platform/text/line.ts';
import type { ReplicaFrame } from '../../recording/replicas/frame.ts';
import { withLesson } from '../screen/header.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Session } from '../session/page.ts';
import { frameBlock } from '../shared/pictures.ts';
import { SharedPage } from '../shared/shared-page.ts';

type Show = (page: Page | undefined) => void;

interface Sequence {
  readonly title: string;
  readonly frames: readonly ReplicaFrame[];
  readonly show: Show;
  /** What follows the last frame. */
  readonly onward: { readonly label: string; readonly page?: Page };
}

export function applicationOpening(
  application: Application,
  session: Session,
  state: Session['state'],
  show: Show,
): Page {
  const guess = application === COUNTER ? state.lesson.questions?.guess : undefined;
  const onward = guess?.answers.length
    ? { label: 'next', page: guessPage(guess, session, show) }
    : { label: 'your turn' };
  return sequencePage(
    { title: `The obvious ${application.name}`, frames: openingFrames(application), show, onward },
    session,
  );
}

export function showFailingHistory(session: Session, frames: readonly ReplicaFrame[]): void {
  const show: Show = (page) => session.show(page);
  show(
    sequencePage({ title: 'The history in which the test failed', frames, show, onward: { label: 'close' } }, session),
  );
}

function sequencePage(sequence: Sequence, { host }: Session): Page {
  if (!host.plain) return framePage(sequence, 0);
  const { title, frames, onward } = sequence;
  return {
    bindings: onward.page?.bindings,
    content: (state, viewport) => [
      textBlock([line(`${title}:`, 'bold')]),
      ...frames.map((frame) => frameBlock(frame, viewport)),
      ...(onward.page?.content(state, viewport) ?? []),
    ],
  };
}

function framePage(sequence: Sequence, index: number): Page {
  const { title, frames, show, onward } = sequence;
  const isLast = index === frames.length - 1;
  const next = pageKey(['space'], isLast ? undefined : 'next', () =>
    show(isLast ? onward.page : framePage(sequence, index + 1)),
  );
  const enter = pageKey(['return'], isLast ? onward.label : 'skip', () => show(isLast ? onward.page : undefined));
  return {
    bindings: [
      { ...next, aliases: ['right'], isHighlighted: true },
      pageKey(['left'], index === 0 ? undefined : 'back', () => show(framePage(sequence, Math.max(0, index - 1)))),
      { ...enter, isHighlighted: isLast },
      pageKey(['escape'], undefined, () => show(undefined)),
    ],
    content(state, viewport) {
      const heading = line(` ${title}  ${index + 1}/${frames.length}`, 'dim');
      return [
        textBlock(viewport.compact ? withLesson(heading, state, viewport.columns) : [heading]),
        frameBlock(frames[index]!, viewport),
      ];
    },
  };
}

function guessPage(question: Question, session: Session, show: Show): Page {
  const leave = { ...pageKey(['return'], 'your turn', () => show(undefined)), aliases: ['space', 'escape'] };
  const bindings = [{ ...leave, isHighlighted: true }];
  return new SharedPage(session, counterGuessPage(question), { show, bindings: () => bindings }).page;
}
