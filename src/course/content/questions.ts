/** A question with three answers, as plain prose. */
export interface Question {
  readonly text: string;
  /** The answers a, b and c. */
  readonly answers: readonly string[];
  readonly right: 'a' | 'b' | 'c';
  /** A short explanation of the correct answer. */
  readonly because: string;
}

export interface Questions {
  /** A review question about the previous step. */
  readonly last?: Question;
  readonly guess: Question;
}

export const LETTERS: readonly string[] = ['a', 'b', 'c'];

/** The heading above each question, and the `<summary>` that reveals its answer. */
export const PLACES = {
  last: { heading: 'From last time', summary: 'The answer' },
  guess: { heading: 'Guess first', summary: 'Was your guess right?' },
} as const;

/** For example, `b) about 200`. */
export function labeledAnswer({ answers }: Question, letter: string): string {
  return `${letter}) ${answers[LETTERS.indexOf(letter)]}`;
}

/** A guess may be a sentence, from a release that asked for one. */
export function judgeGuess(question: Question, guess: string | undefined): string {
  const right = labeledAnswer(question, question.right);
  if (guess === undefined) return `The answer is ${right}.`;
  if (guess === question.right) return `You guessed ${right}, which is correct.`;
  const guessed = LETTERS.includes(guess) ? labeledAnswer(question, guess) : `"${guess}"`;
  return `You guessed ${guessed}. The answer is ${right}.`;
}
