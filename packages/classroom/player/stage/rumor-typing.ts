import { MAX_RUMOR_LENGTH } from '../../room/notice.ts';
import { isShortcut, KEYS, type KeyPress } from './keys.ts';

/**
 * Any letter starts typing a demonstration's rumor. A clicker's keys still work, and digits still count hands unless
 * the field has been clicked.
 */
export class RumorTyping {
  readonly #onWords: (words: string) => void;
  #isTyping = false;

  constructor(onWords: (words: string) => void) {
    this.#onWords = onWords;
  }

  stop(): void {
    this.#isTyping = false;
  }

  /** Returns whether the key was for the field. */
  press(event: KeyPress, field: HTMLInputElement): boolean {
    const { keyCode, target } = event;
    const isAtEnd = field.selectionStart === field.value.length;
    const isClicker = keyCode === KEYS.pageUp || keyCode === KEYS.pageDown || (keyCode === KEYS.right && isAtEnd);
    if (isClicker || keyCode === KEYS.enter || keyCode === KEYS.escape) {
      const wasTyping = this.#isTyping || target === field;
      this.stop();
      field.blur();
      return wasTyping && !isClicker;
    }
    if (this.#isTyping && /^\d$/.test(event.key ?? '')) {
      event.preventDefault?.();
      return false;
    }
    if (target === field) return true;
    // The first letter, and every key from the speaker view, arrives outside the field.
    const words = this.#wordsAfter(event, field.value);
    if (words === undefined) return false;
    event.preventDefault?.();
    this.#isTyping = true;
    field.onpointerdown = () => this.stop();
    this.#onWords(words.slice(0, MAX_RUMOR_LENGTH));
    if (event.isTrusted === true) field.focus();
    return true;
  }

  #wordsAfter(event: KeyPress, words: string): string | undefined {
    const character = characterOf(event);
    if (!this.#isTyping) return character?.match(/\p{L}/u)?.[0].toUpperCase();
    if (event.keyCode === KEYS.backspace) return words.slice(0, -1);
    return character === undefined ? undefined : words + character;
  }
}

function characterOf(event: KeyPress): string | undefined {
  return event.key?.length === 1 && !isShortcut(event) ? event.key : undefined;
}
