import { COUNT, describeRefusal, readNumber, type Quantity } from '../../platform/text/read-number.ts';
import type { Session } from '../session/page.ts';

/** Terminals send DEL, and the Windows console sends BS. */
const BACKSPACE = ['\x7f', '\b'];

export interface NumberQuestion {
  readonly text: string;
  /** A count, by default. */
  readonly quantity?: Quantity;
  /** Returns false to refuse the number, which asks again. */
  onNumber(value: number): boolean | void;
  /** Other answers, by their first key. */
  readonly keys?: Readonly<Record<string, () => void>>;
}

/** Reads a number in place of the menu, until Enter. Escape or q cancels it. */
export function askNumber(session: Session, question: NumberQuestion, typed = ''): void {
  const again = (text: string): void => askNumber(session, question, text);
  function submit(): void {
    const { quantity = COUNT } = question;
    const value = readNumber(typed, quantity);
    if (!(value >= 0 && Number.isFinite(value))) session.notify(`"${typed}": ${describeRefusal(typed, quantity)}.`);
    else if (question.onNumber(value) !== false) return;
    again('');
  }
  function onKey(key: string): boolean {
    const other = typed === '' ? question.keys?.[key] : undefined;
    if (other !== undefined) {
      other();
    } else if (key === 'return') {
      submit();
    } else if (BACKSPACE.includes(key)) {
      again(typed.slice(0, -1));
    } else if (key !== 'q' && key !== 'escape') {
      const character = key === 'space' ? ' ' : key;
      again(/^\P{C}$/u.test(character) ? typed + character : typed);
    }
    return true;
  }
  session.ask({ name: undefined, text: `${question.text} ${typed}`.trim(), acceptsTypeAhead: true, onKey });
}
