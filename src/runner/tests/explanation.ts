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

/** The message of a failure: between processes, and in files, an explanation is a text. */
export function explanationText(explanation: Partial<Explanation>): string {
  const texts = { ...explanation, given: explanation.given?.join('\n') || undefined };
  const rows = LABELS.map(([part, label]) => [label, texts[part]] as const).filter(([, text]) => text !== undefined);
  return rows.map(([label, text]) => label.padEnd(WIDTH) + text!.replaceAll('\n', `\n${INDENT}`)).join('\n');
}

/** The explanation that a message is; undefined for an error, or a TODO, that speaks for itself. */
export function explanationIn(message: string): Explanation | undefined {
  const parts: { -readonly [P in keyof Explanation]?: string } = {};
  let part: keyof Explanation | undefined;
  for (const line of message.split('\n')) {
    const begins = partOf(line);
    if (begins !== undefined) parts[(part = begins)] = line.slice(WIDTH);
    else if (part !== undefined) parts[part] += `\n${line.startsWith(INDENT) ? line.slice(WIDTH) : line}`;
    else return undefined;
  }
  const { given, did, expected } = parts;
  return did === undefined || expected === undefined ? undefined : { ...parts, given: given?.split('\n'), did, expected };
}

export function withoutReason(message: string): string {
  const explanation = explanationIn(message);
  return explanation === undefined ? message : explanationText({ ...explanation, because: undefined });
}

/** How far the text of a line is from its beginning, so that what does not fit stands below it. */
export function besideLabel(line: string): number {
  return partOf(line) === undefined ? 0 : WIDTH;
}

export function partOf(line: string): keyof Explanation | undefined {
  return LABELS.find(([, label]) => line.startsWith(label.padEnd(WIDTH)))?.[0];
}

/** The events in a message. They may also follow an error that speaks for itself. */
export function givenIn(message: string): string[] {
  const lines = message.split('\n');
  const start = lines.findIndex((line) => partOf(line) === 'given');
  if (start === -1) return [];
  const end = lines.findIndex((line, index) => index > start && !line.startsWith(INDENT));
  return lines.slice(start, end === -1 ? undefined : end).map((line) => line.slice(WIDTH));
}
