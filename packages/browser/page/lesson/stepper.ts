import { button, el } from '../../../canvas/dom.ts';

export interface Ending {
  /** What follows the last picture. Without it, the sequence starts over. */
  readonly onward?: { readonly label: string; readonly run: () => void };
  /** Offered beside `onward`. */
  readonly extra?: HTMLElement | undefined;
}

type Stepper = Readonly<Record<'position' | 'back' | 'next', HTMLElement>> & { select(index: number): void };

/** The buttons that lead through a fixed sequence of pictures. `show` draws one of them. */
export function createStepper(count: number, show: (index: number) => void, { onward, extra }: Ending): Stepper {
  let current = 0;
  const position = el('span', { class: 'dim' });
  const back = button('Back', () => select(Math.max(0, current - 1)));
  const advance = (): void => (current === count - 1 && onward ? onward.run() : select((current + 1) % count));
  const next = button('', advance, onward ? 'next primary' : 'next');
  function select(index: number): void {
    current = index;
    show(index);
    position.textContent = `${index + 1} of ${count}`;
    next.textContent = index < count - 1 ? 'Next' : (onward?.label ?? 'From the start');
    extra?.toggleAttribute('hidden', index < count - 1);
  }
  return { position, back, next, select };
}
