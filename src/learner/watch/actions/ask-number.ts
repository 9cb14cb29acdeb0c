import { DIGITS } from '../../../terminal/bindings.ts';
import type { Session } from '../session/page.ts';

const MAX_LENGTH = 8;
/** Terminals send DEL, and the Windows console sends BS. */
const BACKSPACE = ['\x7f', '\b'];

export interface NumberQuestion {
  readonly text: string;
  /** Returns false to refuse the number, which asks again. */
  onNumber(value: number): boolean | void;
  /** Other answers, by key. */
  readonly keys?: Readonly<Record<string, () => void>>;
}

/** Reads a number in place of the menu, until Enter. Escape or q cancels it. */
export function askNumber(session: Session, question: NumberQuestion, typed = ''): void {
  const again = (text: string): void => askNumber(session, question, text);
  function onKey(key: string): boolean {
    const other = question.keys?.[key];
    if (other !== undefined) {
      other();
    } else if (key === 'return') {
      const value = typed === '' ? NaN : Number(typed);
      if (Number.isNaN(value) || question.onNumber(value) === false) again('');
    } else if (BACKSPACE.includes(key)) {
      again(typed.slice(0, -1));
    } else if (key !== 'q' && key !== 'escape') {
      const character = key === ',' ? '.' : key;
      again(([...DIGITS, '.'].includes(character) ? typed + character : typed).slice(0, MAX_LENGTH));
    }
    return true;
  }
  session.ask({ name: undefined, text: `${question.text} ${typed}`.trim(), acceptsTypeAhead: true, onKey });
}
