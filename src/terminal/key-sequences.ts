/**
 * Splits a terminal's input into one sequence per key. Escape is also the first byte of an arrow key, so readline waits
 * half a second after it, and merges it with whatever key comes next.
 */
import { StringDecoder } from 'node:string_decoder';

export const ESCAPE = '\x1b';
const CTRL_C = '\x03';
/** Too short to notice, but longer than the usual delay between the bytes of one key. */
const ESCAPE_MS = 80;
/** On a slow connection, the rest of an arrow key may come this much later. It must not be read as letters. */
const SEQUENCE_MS = 500;
/** What follows the escape byte in a key's sequence, and the prefixes of that. */
const COMPLETE = /^(?:\[\[?[A-Za-d]|O\d?[A-Za-z]|\[\[?[0-?]+[$@-~])/;
const INCOMPLETE = /^(?:\[\[?[0-?]*|O\d?)?$/;

/** Setting it again replaces the previous callback. */
export interface Timer {
  set(milliseconds: number, callback: () => void): void;
  cancel(): void;
}

/** Returns the function that takes each chunk of input. */
export function splitSequences(onSequence: (sequence: string) => void, timer: Timer): (chunk: Buffer | string) => void {
  const decoder = new StringDecoder('utf8');
  /** What has followed an escape byte so far. Undefined outside a sequence. */
  let tail: string | undefined;
  let isEscapeReported = false;

  function reportEscape(): void {
    isEscapeReported = true;
    timer.set(SEQUENCE_MS, reportAsSeparateKeys);
    onSequence(ESCAPE);
  }

  function reportAsSeparateKeys(): void {
    const characters = tail ?? '';
    tail = undefined;
    if (!isEscapeReported) onSequence(ESCAPE);
    for (const character of characters) read(character);
  }

  function read(character: string): void {
    timer.cancel();
    // Escape could close the screen that has to receive the interrupt.
    if (character === CTRL_C) tail = undefined;
    if (tail !== undefined) return continueSequence(tail + character);
    if (character !== ESCAPE) return onSequence(character);
    tail = '';
    isEscapeReported = false;
    timer.set(ESCAPE_MS, reportEscape);
  }

  function continueSequence(text: string): void {
    tail = text;
    if (INCOMPLETE.test(text)) return timer.set(SEQUENCE_MS, reportAsSeparateKeys);
    if (!COMPLETE.test(text)) return reportAsSeparateKeys();
    tail = undefined;
    onSequence(ESCAPE + text);
  }

  return (chunk) => {
    for (const character of decoder.write(chunk)) read(character);
  };
}
