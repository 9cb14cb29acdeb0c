import { printableName } from '../terminal/printable.ts';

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
