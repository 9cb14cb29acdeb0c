/** The lesson's questions: a guess that is revealed once the step passes, and a review of the previous step. */
import { answerTo, noteAnswer } from '../../learner/model/record/step-activity.ts';
import { judgeGuess, LETTERS, type Question } from '../../course/content/questions.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../session/page.ts';
import { isPassing, isUntouched, stepOf, type WatchState } from '../session/state.ts';
import { optionLines } from '../shared/pictures.ts';

const KEY = 'p';

export const guessShortcut: Shortcut = {
  keys: [KEY],
  help: "show the lesson's quiz",
  label(state) {
    if (storedGuess(state) !== undefined) return isPassing(state) ? 'your guess' : undefined;
    return isUntouched(state) ? 'guess' : undefined;
  },
  run(session) {
    const { state } = session;
    const { guess, last } = state.lesson.questions ?? {};
    if (guess === undefined || guess.answers.length === 0) return session.notify('This step has no quiz.');
    const review = last === undefined ? [] : [pageKey(['f'], 'from last time', () => session.show(reviewPage(last)))];
    const page = isPassing(state)
      ? answerPage(guess, storedGuess(state))
      : questionPage('Guess first', guess, storeGuess);
    session.show({ ...page, bindings: [...(page.bindings ?? []), ...review] });
  },
};

function storedGuess(state: WatchState): string | undefined {
  return answerTo(state.activity, stepOf(state), 'guess');
}

function storeGuess(session: Session, letter: string): void {
  session.show(undefined);
  const { state } = session;
  session.dispatch({ type: 'activity', change: noteAnswer(state.activity, stepOf(state), 'guess', letter) });
  session.notify(`You guessed ${letter}. Once this step passes, press ${KEY} for the answer.`);
}

function reviewPage(question: Question): Page {
  return questionPage('From last time', question, (session, letter) => session.show(answerPage(question, letter)));
}

function questionPage(heading: string, question: Question, onAnswer: Shortcut['run']): Page {
  return {
    key: KEY,
    bindings: [pageKey(LETTERS, 'answer', onAnswer)],
    content: (_state, { columns }) => [
      textBlock([line(`  ${heading}: ${question.text}`, 'bold')]),
      { priority: 'essential', lines: optionLines(question.answers, columns) },
    ],
  };
}

function answerPage(question: Question, guess: string | undefined): Page {
  return { key: KEY, content: () => [textBlock(answerLines(question, guess))] };
}

/** For plain mode, which has no menu to say that the answer to a guess is ready. */
export function guessLines(state: WatchState): Line[] {
  const guess = storedGuess(state);
  const question = state.lesson.questions?.guess;
  return question?.answers.length && guess !== undefined && isPassing(state) ? answerLines(question, guess) : [];
}

/** An answer never appears without its question. */
function answerLines(question: Question, guess: string | undefined): Line[] {
  return [line(`  ${question.text}`, 'bold'), line(`  ${judgeGuess(question, guess)}`), line(`  ${question.because}`)];
}
