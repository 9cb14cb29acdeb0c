import { printableName } from '../platform/text/printable.ts';
import type { Dropping } from './ipc-messages.ts';

const REASONS: Readonly<Record<Dropping['why'], string | undefined>> = {
  key: 'authentication failed (different secret or label, or corrupted in transit)',
  version: 'unknown format (a different workshop version, or another program)',
  short: 'the datagram is too short',
  large: 'the datagram is too large',
  form: 'the datagram is authentic but malformed',
  flood: 'rate limit exceeded',
  update: 'an update exceeds the size limit',
  badge: 'a badge is too long, or was not written by its owner',
  keys: 'the key limit has been reached',
  members: 'the member limit has been reached',
  // Nothing is wrong: a node has moved, and somebody has not heard of it yet.
  other: undefined,
};

/** Says it for people; undefined for what need not be told. */
export function tellDropping(member: number, { why, from }: Dropping): string | undefined {
  const reason = REASONS[why];
  return reason === undefined ? undefined : `member ${member} is dropping data from ${typeof from === 'number' ? `node ${from}` : from}: ${reason}. Further drops are only counted.`;
}

/** Sentences for whoever watches: on standard error, until a live view takes them. */
export class Told {
  #listener = (sentence: string): void => void process.stderr.write(`${sentence}\n`);
  readonly #once = new Set<string>();
  #last: string | undefined;

  /** A live view hides what was printed before it, so it hears the last sentence again. */
  listen(listener: (sentence: string) => void): void {
    this.#listener = listener;
    if (this.#last !== undefined) listener(this.#last);
  }

  /** Parts of a sentence come from other processes, and from strangers. */
  say(sentence: string): void {
    this.#last = printableName(sentence);
    this.#listener(this.#last);
  }

  /** Nothing, where something was said under this name before. */
  sayOnce(name: string, sentence: string): void {
    if (this.#once.has(name)) return;
    this.#once.add(name);
    this.say(sentence);
  }

  /** Says it when a trouble begins. Undefined means that it is over, so it can be said again. */
  sayWhile(name: string, sentence: string | undefined): void {
    if (sentence === undefined) this.#once.delete(name);
    else this.sayOnce(name, sentence);
  }
}
