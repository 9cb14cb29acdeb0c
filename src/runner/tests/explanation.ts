/** What a failure tells the learner. Its parts are in the order of events, and the layout wraps them. */
export interface Explanation {
  /** What happened before, with one event in each entry. */
  readonly given?: readonly string[] | undefined;
  /** What the code did, with the actual values. */
  readonly did: string;
  /** What would have been right. */
  readonly expected: string;
  /** Why it matters. A test without a check has only its title to say that. */
  readonly because?: string | undefined;
  /** The command that shows exactly this run. */
  readonly replay?: string;
}

/** The first entry of a `given` that is not in the test file. */
export const FURTHER_CASE = 'a further case:';

/** How the parts are told: a column of labels, and what stands beside it. Nobody else reads or writes them. */
const LABELS: readonly (readonly [part: keyof Explanation, label: string])[] = [
  ['given', 'given'],
  ['did', 'your code'],
  ['expected', 'expected'],
  ['because', 'because'],
  ['replay', 'replay'],
];
const WIDTH = 11;
export const INDENT = ' '.repeat(WIDTH);

/** An explanation as plain text, for Vitest's own reporters and the grader's reports. */
export function explanationText(explanation: Partial<Explanation>): string {
  const texts = { ...explanation, given: explanation.given?.join('\n') || undefined };
  const rows = LABELS.map(([part, label]) => [label, texts[part]] as const).filter(([, text]) => text !== undefined);
  return rows.map(([label, text]) => label.padEnd(WIDTH) + text!.replaceAll('\n', `\n${INDENT}`)).join('\n');
}

/** A failure without its reason. */
export function withoutReason<T extends { readonly explanation?: Explanation | undefined }>(failure: T): T {
  if (failure.explanation === undefined) return failure;
  const explanation = { ...failure.explanation, because: undefined };
  return { ...failure, explanation, message: explanationText(explanation) };
}

/** How far the text of a line is from its beginning, so that what does not fit stands below it. */
export function besideLabel(line: string): number {
  return partOf(line) === undefined ? 0 : WIDTH;
}

export function partOf(line: string): keyof Explanation | undefined {
  return LABELS.find(([, label]) => line.startsWith(label.padEnd(WIDTH)))?.[0];
}
