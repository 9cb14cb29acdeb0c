/** The lesson's questions: a review of the previous step, then a guess that is revealed once the step passes. */
import { labeledAnswer, LETTERS, type Question } from '../../../course/content/questions.ts';
import { verdictParts } from '../../../runner/tests/render-outcome.ts';
import { line, type Line } from '../../../terminal/line.ts';
import { wrap } from '../../../terminal/wrap.ts';
import { directionsBlock } from '../header.ts';
import type { Block } from '../layout.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../page.ts';
import { isPassing, isUntouched, type WatchState } from '../state.ts';

export const guessShortcut: Shortcut = {
  keys: ['p'],
  help: "show the lesson's quiz",
  label: (state) => (isUntouched(state) ? 'guess' : undefined),
  run: (session) => session.setHome(guessPage(session.state)),
};

/** The question that an untouched step opens with. */
export function openingQuestion(state: WatchState): Page | undefined {
  if (!isUntouched(state)) return undefined;
  const review = state.lesson.questions?.last;
  if (review === undefined) return guessPage(state);
  return questionPage('From last time', review, [], (session, letter) => {
    const verdict = letter === review.right ? `${review.right} is correct` : `The answer is ${review.right}`;
    const feedback = letter === undefined ? [] : [line(`  ${verdict}. ${review.because}`)];
    session.setHome(guessPage(session.state, feedback));
  });
}

function guessPage(state: WatchState, feedback: readonly Line[] = []): Page | undefined {
  const guess = state.lesson.questions?.guess;
  if (guess === undefined || guess.answers.length === 0) return undefined;
  return questionPage('Guess first', guess, feedback, (session, letter) => {
    session.setHome(undefined);
    if (letter === undefined) return;
    const { guesses, current } = session.state.progress;
    session.dispatch({ type: 'progress', changes: { guesses: { ...guesses, [current]: letter } } });
    session.notify(`You guessed ${letter}. Finish this step to see the answer.`);
  });
}

/** `feedback` is about the previous question. `onAnswer` gets no letter if the learner skips. */
function questionPage(
  heading: string,
  question: Question,
  feedback: readonly Line[],
  onAnswer: (session: Session, letter: string | undefined) => void,
): Page {
  return {
    key: 'p',
    bindings: [
      pageKey(LETTERS, 'answer', onAnswer),
      { ...pageKey(['return'], 'skip', (session) => onAnswer(session, undefined)), aliases: ['escape'] },
    ],
    content(state, viewport): Block[] {
      const { columns, plain } = viewport;
      const { outcome } = state.tests;
      const task =
        plain || outcome === undefined ? [] : verdictParts(outcome, { width: columns, keys: true }).explained;
      return [
        // After the review question, the learner has already seen the directions.
        feedback.length === 0
          ? { ...directionsBlock(state, viewport), priority: 'high' }
          : { priority: 'high', lines: feedback, minRows: 1 },
        { priority: 'low', lines: plain ? [] : [[]] },
        { priority: 'essential', lines: [line(`  ${heading}: ${question.text}`, 'bold')], minRows: 1 },
        { priority: 'essential', lines: optionLines(question, columns) },
        { priority: 'low', lines: viewport.compact || task.length === 0 ? [] : [[], ...task.slice(0, -1)] },
      ];
    },
  };
}

export function optionLines({ answers }: Question, columns: number): Line[] {
  return answers.flatMap((answer, i) => wrap(`    ${LETTERS[i]}  ${answer}`, columns, 3)).map((text) => line(text));
}

/** The answer to the lesson's question, once the step passes. It is the last line. */
export function guessLines(state: WatchState): Line[] {
  const guess = state.progress.guesses[state.progress.current];
  const question = state.lesson.questions?.guess;
  if (question === undefined || question.answers.length === 0 || !isPassing(state)) return [];
  const answer = `The answer is ${question.right}. ${question.because}`;
  if (guess === undefined) return [line(`  The lesson asked: ${question.text}`), line(`  ${answer}`)];
  if (guess === question.right) return [line(`  You guessed ${guess}, which is correct. ${question.because}`)];
  // Earlier versions saved a guess as a sentence.
  return [line(`  You guessed ${LETTERS.includes(guess) ? labeledAnswer(question, guess) : `"${guess}"`}. ${answer}`)];
}
