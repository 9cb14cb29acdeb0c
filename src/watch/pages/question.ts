/** The lesson's questions: a guess that is revealed once the step passes, and a review of the previous step. */
import { answerTo, noteAnswer } from '../../learner/model/record/step-activity.ts';
import { judgeGuess, LETTERS, type Question } from '../../course/content/questions.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Entry, type Page, type Session, type Shortcut } from '../session/page.ts';
import { isPassing, isUntouched, stepOf, type WatchState } from '../session/state.ts';
import { optionLines } from '../shared/pictures.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';

export const questionEntries: readonly Entry[] = [
  {
    name: ENTRIES.guess,
    isAvailable: (state) => guessOf(state) !== undefined && !isPassing(state),
    run: (session) => session.show(questionPage(ENTRIES.guess, guessOf(session.state)!, storeGuess)),
  },
  {
    name: ENTRIES.answer,
    isAvailable: (state) => guessOf(state) !== undefined && isPassing(state),
    run: (session) => session.show(answerPage(guessOf(session.state)!, storedGuess(session.state))),
  },
  {
    name: ENTRIES.review,
    isAvailable: ({ lesson }) => lesson.questions?.last !== undefined,
    run: (session) => session.show(reviewPage(session.state.lesson.questions!.last!)),
  },
];

/** An instructor may have removed it from the lesson. */
function guessOf({ lesson }: WatchState): Question | undefined {
  return lesson.questions?.guess.answers.length ? lesson.questions.guess : undefined;
}

/** The entry to point out: the guess before the learner has begun, and its answer after the pass. */
export function dueGuessEntries(state: WatchState): string[] {
  if (guessOf(state) === undefined) return [];
  if (storedGuess(state) === undefined) return isUntouched(state) ? [ENTRIES.guess] : [];
  return isPassing(state) ? [ENTRIES.answer] : [];
}

function storedGuess(state: WatchState): string | undefined {
  return answerTo(state.activity, stepOf(state), 'guess');
}

function storeGuess(session: Session, letter: string): void {
  session.show(undefined);
  const { state } = session;
  session.dispatch({ type: 'activity', change: noteAnswer(state.activity, stepOf(state), 'guess', letter) });
  session.notify(`You guessed ${letter}. Once this step passes, ${inMenu(ENTRIES.answer)}.`);
}

function reviewPage(question: Question): Page {
  return questionPage(ENTRIES.review, question, (session, letter) => session.show(answerPage(question, letter)));
}

function questionPage(heading: string, question: Question, onAnswer: Shortcut['run']): Page {
  return {
    bindings: [pageKey(LETTERS, 'answer', onAnswer)],
    content: (_state, { columns }) => [
      textBlock([line(`  ${heading}: ${question.text}`, 'bold')]),
      { priority: 'essential', lines: optionLines(question.answers, columns) },
    ],
  };
}

function answerPage(question: Question, guess: string | undefined): Page {
  return { content: () => [textBlock(answerLines(question, guess))] };
}

/** For plain mode, which has no footer to say that the answer to a guess is ready. */
export function guessLines(state: WatchState): Line[] {
  const guess = storedGuess(state);
  const question = state.lesson.questions?.guess;
  return question?.answers.length && guess !== undefined && isPassing(state) ? answerLines(question, guess) : [];
}

/** An answer never appears without its question. */
function answerLines(question: Question, guess: string | undefined): Line[] {
  return [line(`  ${question.text}`, 'bold'), line(`  ${judgeGuess(question, guess)}`), line(`  ${question.because}`)];
}
