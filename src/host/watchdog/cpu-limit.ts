import { Session } from 'node:inspector';
import { stopAfter } from './stop-after.ts';
import { canWatch, watch, WORD } from './watch.ts';
import { EndlessError } from '../failure/endless.ts';

/** Where no second thread can look, the clock must do: so many times as long, since other programs want the processor too. */
const BY_THE_CLOCK = 30;

let hasStopped = false;

/** Stopped code skips its `finally` blocks, so it may have left state behind in this process. */
export function hasStoppedCode(): boolean {
  return hasStopped;
}

/**
 * Runs `body`, and throws an {@link EndlessError} when it takes more of the processor than so many
 * milliseconds. Time that other programs take does not count.
 *
 * Nothing in `body` can catch it, and what it had done so far stands.
 */
export function stopIfEndless<T>(milliseconds: number, body: () => T): T {
  let limit = Math.ceil(milliseconds);
  const before = printedSoFar();
  let came: { back: () => T } | undefined;
  const play = (): void => void (came = attempt(body));
  if (canWatch) limit = guarded(limit, play);
  else stopAfter(BY_THE_CLOCK * limit, play);
  hasStopped ||= came === undefined;
  if (came === undefined) throw new EndlessError(limit, printedSoFar() - before);
  return (came as { back: () => T }).back();
}

/** Restarts the limit of the enclosing {@link stopIfEndless}, after work that is not the learner's to answer for. */
export function renewTimeLimit(): void {
  stopIfEndless(1000, () => undefined);
}

/** What has become of `body`, to be told outside of the guard. */
function attempt<T>(body: () => T): { back: () => T } {
  try {
    const result = body();
    return { back: () => result };
  } catch (error) {
    return {
      back: () => {
        throw error;
      },
    };
  }
}

const BODY = Symbol.for('rumor-has-it:guarded');
const CALL_BODY = { expression: `globalThis[Symbol.for('rumor-has-it:guarded')]()`, silent: true };

let session: Session | undefined;
/** The numbers of guarded pieces; the one under way, and how much of the processor it may take. */
let last = 0;
let current = { id: 0, limit: 0 };

/**
 * Runs `play` until it comes back, or the second thread ends it. What that thread ends stops at the
 * inspector's call, which is there for that alone: nothing else in Node catches such an end.
 * Answers the limit that counted, which may be that of one call.
 */
function guarded(limit: number, play: () => void): number {
  const outer = current;
  if (outer.id !== 0) leave();
  enter(limit);
  (globalThis as Record<symbol, unknown>)[BODY] = () => {
    play();
    leave();
  };
  if (session === undefined) {
    session = new Session();
    session.connect();
  }
  session.post('Runtime.evaluate', CALL_BODY);
  const counted = Atomics.load(watch(), WORD.limit);
  // What is around this piece has its whole time again for the next stretch.
  if (outer.id === 0) current = outer;
  else enter(outer.limit);
  return counted;
}

function enter(limit: number): void {
  const words = watch();
  current = { id: ++last, limit };
  Atomics.store(words, WORD.limit, limit);
  Atomics.store(words, WORD.calls, 0);
  Atomics.store(words, WORD.guard, current.id);
  Atomics.add(words, WORD.life, 1);
}

/** The end may be on its way already. Then it is waited for, or it would hit what comes next. */
function leave(): void {
  const words = watch();
  if (Atomics.compareExchange(words, WORD.guard, current.id, 0) !== current.id) for (;;);
  Atomics.add(words, WORD.life, 1);
}

function printedSoFar(): number {
  return canWatch ? Atomics.load(watch(), WORD.printed) : 0;
}
