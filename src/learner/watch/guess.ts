import type { Question } from '../../course/content/questions.ts';
import { line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { isGreen, type LoopState, type Next } from './state.ts';

const LETTERS = ['a', 'b', 'c'];

/** Which question a step opens with: one about the step before, then the guess. Who has guessed is not asked again. */
export function firstAsked({ questions, files, progress }: LoopState): LoopState['asked'] {
  const { current, guesses } = progress;
  if (files[current - 1]?.file !== 'starter' || guesses[current] !== undefined || questions === undefined) return undefined;
  return questions.last === undefined ? 'guess' : 'last';
}

/** The question on the screen. */
export function questionAsked({ asked, questions, panel }: LoopState): Question | undefined {
  const question = asked === undefined || panel !== 'verdict' ? undefined : questions?.[asked];
  return question === undefined || question.answers.length === 0 ? undefined : question;
}

/** A key, if it answers the question on the screen, or leaves it. */
export function answering(state: LoopState, key: string): Next | undefined {
  if (questionAsked(state) === undefined) return undefined;
  if (key === 'escape' || key === 'return') return { state: { ...state, asked: after(state) }, todo: [] };
  if (!LETTERS.includes(key)) return undefined;
  if (state.asked === 'last') return { state: { ...state, recalled: key, asked: 'guess' }, todo: [] };
  const { progress } = state;
  const guesses = { ...progress.guesses, [progress.current]: key };
  const notice = `You guessed ${key}. Finish this step to see the answer.`;
  return { state: { ...state, asked: undefined, recalled: undefined, progress: { ...progress, guesses }, notice }, todo: [{ do: 'remember' }] };
}

function after({ asked }: LoopState): LoopState['asked'] {
  return asked === 'last' ? 'guess' : undefined;
}

/** The question on the screen, its answers, and above it what was right about the one before. */
export function questionLines(state: LoopState, columns = Infinity): Line[] {
  const question = questionAsked(state);
  if (question === undefined) return [];
  const { asked, recalled, questions } = state;
  const last = questions?.last;
  return [
    ...(recalled === undefined || last === undefined ? [] : [...rightLines(recalled, last, columns), []]),
    ...wrap(`  ${asked === 'last' ? 'From last time' : 'Guess first'}: ${question.text}`, columns).map((text) => line(text, 'bold')),
    ...question.answers.flatMap((answer, i) => wrap(`    ${LETTERS[i]}  ${answer}`, columns, 3)).map((text) => line(text)),
    line('  Press a, b or c; enter or esc skips.', 'dim'),
  ];
}

function rightLines(chosen: string, { right, because }: Question, columns: number): Line[] {
  const so = chosen === right ? `${right} is correct` : `The answer is ${right}`;
  return wrap(`  ${so}. ${because}`, columns).map((text) => line(text));
}

/** What was guessed, beside what it is; without a guess, what it is. Only for who has done the step. */
export function guessLines(state: LoopState, columns = Infinity): Line[] {
  const guess = state.progress.guesses[state.progress.current];
  const question = state.questions?.guess;
  if (question === undefined || question.answers.length === 0 || !isGreen(state)) return [];
  const words = (letter: string): string => `${letter}) ${question.answers[LETTERS.indexOf(letter)]}`;
  const told = (texts: readonly string[]): Line[] => texts.flatMap((text) => wrap(text, columns)).map((text) => line(text));
  if (guess === undefined) return told([`  The lesson asked: ${question.text}`, `  The answer is ${question.right}. ${question.because}`]);
  // In earlier versions, a guess was a sentence.
  const guessed = LETTERS.includes(guess) ? words(guess) : guess;
  const right = guess === question.right ? 'Correct' : `The answer is ${question.right}`;
  return told([`  you guessed: ${guessed}`, `  ${right}. ${question.because}`]);
}
