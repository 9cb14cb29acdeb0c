/** Steps through step 10's replicas, one event per key press: an application's opening, or a failure. */
import { COUNTER, openingFrames, runOf, type Application } from '../../course/content/applications.ts';
import type { Question } from '../../course/content/questions.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import type { Recording } from '../../recording/recording.ts';
import { describeFrame, type ReplicaFrame } from '../../recording/replicas/frame.ts';
import { filmWorthShowing } from '../../runner/recording/show-run.ts';
import { inline, line, type Line } from '../../platform/text/line.ts';
import { drawReplicaFrame, MIN_REPLICA_ROWS } from '../../terminal-viewer/close-up/replicas.ts';
import { isAtEnd } from '../../playback/player.ts';
import { withLesson } from '../screen/header.ts';
import { textBlock, type Block } from '../screen/layout.ts';
import { pictureBlock } from '../screen/picture.ts';
import { pageKey, type Page, type Session, type Viewport } from '../session/page.ts';
import { answerLines, noteGuess, questionPage } from './question.ts';

type Show = (page: Page | undefined) => void;

interface Sequence {
  readonly title: string;
  readonly frames: readonly ReplicaFrame[];
  readonly show: Show;
  /** What follows the last frame. */
  readonly onward: { readonly label: string; readonly page?: Page };
}

export function frameBlock(frame: ReplicaFrame, { columns, unicode, plain }: Viewport, selected?: number): Block {
  const text = describeFrame(frame).map((each) => line(`  ${inline(each)}`));
  if (plain) return textBlock(text);
  const draw = (rows: number): Line[] => drawReplicaFrame(frame, { columns, rows, unicode, selected });
  return { priority: 'essential', minRows: MIN_REPLICA_ROWS + 2, fallback: text, draw };
}

export function applicationOpening(
  application: Application,
  session: Session,
  state: Session['state'],
  show: Show,
): Page {
  const guess = application === COUNTER ? state.lesson.questions?.guess : undefined;
  const onward = guess?.answers.length ? { label: 'next', page: guessPage(guess, show) } : { label: 'your turn' };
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
  const next = pageKey(['space'], isLast ? onward.label : 'next', () =>
    show(isLast ? onward.page : framePage(sequence, index + 1)),
  );
  return {
    bindings: [
      { ...next, aliases: ['right', 'e'], isHighlighted: true },
      pageKey(['left'], index === 0 ? undefined : 'back', () => show(framePage(sequence, Math.max(0, index - 1)))),
      { ...pageKey(['return'], isLast ? undefined : 'skip', () => show(undefined)), aliases: ['escape', 'i'] },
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

function guessPage(question: Question, show: Show): Page {
  const page = questionPage('Guess first', question, (session, letter) => {
    const { code } = session.state;
    noteGuess(session, letter);
    const play = (recording: Recording | undefined): void =>
      session.dispatch({ type: 'recorded', run: 'experiment', recording });
    const answer = answerLines(question, letter).slice(1);
    play(undefined);
    session.request({
      wait: { name: undefined, text: 'Running the obvious counter on eight replicas …', holdsKeys: true },
      run: () => session.host.record(runForArguments(runOf(COUNTER, 'obvious').split(' '), code).request),
      onDone(run) {
        play(filmWorthShowing(run));
        const { truth, shown } = run.film?.frames.at(-1)?.clients ?? {};
        const result =
          run.fault === undefined ? `It counts ${shown?.[0]} of ${truth} likes.` : `No run: ${run.fault.sentence}`;
        show(obviousRunPage(line(`  ${result}`, 'bold'), answer, show));
      },
    });
  });
  return {
    ...page,
    bindings: [...page.bindings!, { ...pageKey(['return'], 'skip', () => show(undefined)), aliases: ['escape'] }],
  };
}

function obviousRunPage(result: Line, [verdict, reason]: readonly Line[], show: Show): Page {
  return {
    bindings: [
      { ...pageKey(['space'], 'your turn', () => show(undefined)), aliases: ['return', 'escape'], isHighlighted: true },
      // A repeated answer must not start the catch-up.
      pageKey(['c'], undefined, () => undefined),
    ],
    content(state, viewport) {
      const player = state.findings.players?.experiment;
      if (viewport.plain || player === undefined) return [textBlock([result, verdict!, reason!])];
      const heading = isAtEnd(player)
        ? [result, verdict!]
        : [line('  The obvious counter runs on eight replicas.'), []];
      return [textBlock(heading), pictureBlock(state, viewport, 'essential', 'experiment')!];
    },
  };
}
