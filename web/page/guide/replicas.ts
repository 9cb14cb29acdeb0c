/** Step 10's replicas in the guide: an application's opening, a failure, and trying it by hand. */
import { button, el } from '../../../src/browser-viewer/controls.ts';
import { renderReplicas } from '../../../src/browser-viewer/replicas.ts';
import {
  COUNTER,
  MAX_MOVES,
  openingFrames,
  runOf,
  SYNC,
  TOO_MANY_MOVES,
  type Application,
} from '../../../src/course/content/applications.ts';
import { faultFrame, type ReplicaFrame } from '../../../src/recording/replicas/frame.ts';
import type { Move } from '../../../src/sim/histories/history.ts';
import type { Lesson } from '../../protocol.ts';
import { on } from '../events.ts';
import { ConcludedRun } from '../lesson/concluded-run.ts';
import { explainAnswer } from '../lesson/lesson.ts';
import { createRecorder } from '../simulation/recorder.ts';
import { currentFiles } from '../store.ts';
import { noteAnswer } from '../../../src/learner/model/record/step-activity.ts';
import { activityStore, addActivity } from '../../record-storage.ts';
import { describeError } from '../syntax-error.ts';
import { CancelledError } from '../worker-client.ts';

const LETTERS = 'abc';
const worker = createRecorder();
const movesByHand = new Map<Application, readonly Move[]>();
let replay: (() => void) | undefined;

on('testsStarted', () => replay?.());

class ReplicaFigure {
  readonly #cards = el('div', { class: 'stores', tabindex: '0', role: 'group', 'aria-label': 'Replicas' });
  readonly #caption = el('p', { role: 'status' });
  readonly element: HTMLElement;

  constructor(controls: readonly HTMLElement[], belowCards: HTMLElement | string = '') {
    const footer = el('figcaption', {}, ...controls);
    this.element = el('figure', { class: 'history screen' }, this.#cards, belowCards, this.#caption, footer);
  }

  show(frame: ReplicaFrame): void {
    this.#cards.replaceChildren(renderReplicas(frame));
    this.#caption.replaceChildren(
      `${frame.caption} `,
      el('strong', { class: frame.isWrong ? 'bad' : '' }, frame.verdict),
    );
  }
}

/** With `onward`, it opens on the first frame and leads there. Only the last frame has the `extra` button. */
export function renderFrames(frames: readonly ReplicaFrame[], onward?: () => void, extra?: HTMLElement): HTMLElement {
  const last = frames.length - 1;
  let current = 0;
  const count = el('span', { class: 'dim' });
  const back = button('Back', () => select(Math.max(0, current - 1)));
  const next = button(
    '',
    () => (current === last && onward ? onward() : select((current + 1) % frames.length)),
    onward && 'primary',
  );
  const figure = new ReplicaFigure([count, back, ...(extra ? [extra] : []), next]);
  function select(index: number): void {
    current = index;
    figure.show(frames[index]!);
    count.textContent = `${index + 1} of ${frames.length}`;
    next.textContent = index < last ? 'Next' : onward ? 'Your turn' : 'From the start';
    if (extra) extra.hidden = index < last;
  }
  select(onward === undefined ? last : 0);
  figure.element.onkeydown = ({ key }) => ({ ArrowLeft: back, ArrowRight: next })[key]?.click();
  return figure.element;
}

export function renderApplicationOpening(application: Application, lesson: Lesson, goToTask: () => void): HTMLElement {
  function askGuess(): void {
    const guess = renderGuess(lesson, goToTask);
    frames.replaceWith(guess);
    guess.focus();
  }
  const extra = application === COUNTER ? button('Try 8 replicas', askGuess) : undefined;
  const frames = renderFrames(openingFrames(application), goToTask, extra);
  return frames;
}

function renderGuess(lesson: Lesson, goToTask: () => void): HTMLElement {
  const question = lesson.questions.guess;
  function answer(letter: string): void {
    addActivity(noteAnswer(activityStore.read(), lesson, 'guess', letter));
    const run = new ConcludedRun(
      { args: runOf(COUNTER, 'obvious') },
      {
        async conclude(_files, { frames }) {
          const { shown, truth } = frames.at(-1)!.clients!;
          return [el('strong', {}, `It counts ${shown[0]} of ${truth} likes.`), ` ${explainAnswer(question, letter)}`];
        },
      },
    );
    root.replaceChildren(
      run.figure.element,
      run.conclusion,
      el('div', { class: 'onward row' }, button('Your turn', goToTask, 'primary')),
    );
    run.start();
  }
  const buttons = question.answers.map((text, index) =>
    button(`${LETTERS[index]}) ${text}`, () => answer(LETTERS[index]!)),
  );
  const root = el(
    'div',
    { class: 'experiment', tabindex: '-1' },
    el('p', {}, question.text),
    el('div', { class: 'answers' }, ...buttons),
  );
  return root;
}

export function renderByHand(application: Application): HTMLElement {
  const title = el('span', { class: 'dim' });
  const moveButton = (label: string, move: Move): HTMLElement =>
    button(label[0]!.toUpperCase() + label.slice(1), () => void play((moves) => [...moves, move]));
  const columns = [0, 1].map((at) =>
    el(
      'div',
      { class: 'row wrap', role: 'group', 'aria-label': `Replica ${at}` },
      ...application.actions.map(({ label, move }) => moveButton(label, move(at))),
      moveButton('restart', { type: 'crash', at }),
    ),
  );
  const undo = button('Undo', () => void play((moves) => moves.slice(0, -1)));
  const clear = button('Start over', () => void play(() => []));
  const figure = new ReplicaFigure(
    [title, moveButton('sync', SYNC), undo, clear],
    el('div', { class: 'replicas' }, ...columns),
  );

  async function play(change: (moves: readonly Move[]) => readonly Move[]): Promise<void> {
    const moves = change(movesByHand.get(application) ?? []);
    if (moves.length > MAX_MOVES) return title.replaceChildren(TOO_MANY_MOVES);
    movesByHand.set(application, moves);
    worker.cancel();
    try {
      const { frame, isObvious } = await worker.call('tryApplication', currentFiles(), {
        code: '/steps',
        gap: application.gap,
        moves,
      });
      title.textContent = `${isObvious ? 'The obvious' : 'Your'} ${application.name}`;
      figure.show(frame);
    } catch (error) {
      if (!(error instanceof CancelledError)) figure.show(faultFrame(await describeError(error)));
    }
  }
  replay = () => {
    if (figure.element.isConnected) void play((moves) => moves);
  };
  void play((moves) => moves);
  return figure.element;
}
