import { join, line, type Line } from '../../platform/text/line.ts';
import type { Session } from '../session/page.ts';

export interface Choice {
  /** What selects it when it is typed. */
  readonly code: string;
  readonly text: string;
  run(): void;
}

export interface Choices {
  readonly title: string;
  /** The key that opened the list, which also closes it. */
  readonly key: string;
  readonly choices: readonly Choice[];
  readonly selected: number;
}

/** Shows a list over the page. The arrow keys or a code select a row, and Enter runs it. */
export function choose(session: Session, { title, key: ownKey, choices, selected: first }: Choices): void {
  const { plain } = session.host;
  const rows = choices.map(({ code, text }): Line => join(line(code.padStart(3), 'dim'), line(`  ${text}`)));
  const instruction = plain
    ? "Type an entry's code and press enter, or q to go back."
    : 'up/down select  enter open  q back';
  const moves: Readonly<Record<string, number>> = { up: -1, down: 1, pageup: -5, pagedown: 5 };

  function ask(selected: number, typed: string): void {
    function onKey(key: string, isTypedAhead: boolean): boolean {
      const move = moves[key];
      if (move !== undefined) {
        ask(Math.max(0, Math.min(selected + move, choices.length - 1)), '');
      } else if (key === 'return') {
        // A terminal that reads whole lines sends an Enter with the key that opens the list.
        if (typed === '' && isTypedAhead) ask(selected, typed);
        else if (typed === '' ? !plain : choices[selected]!.code === typed) choices[selected]!.run();
        else if (typed !== '') refuse(typed);
      } else if (key !== 'q' && key !== 'escape' && key !== ownKey) {
        const text = /^[a-z\d]$/.test(key) ? typed + key : '';
        const exact = choices.findIndex(({ code }) => code === text);
        const index = exact === -1 ? choices.findIndex(({ code }) => text !== '' && code.startsWith(text)) : exact;
        ask(index === -1 ? selected : index, text);
      }
      return true;
    }
    const text = plain ? instruction : `${instruction}  ${typed}`.trimEnd();
    session.ask({ name: undefined, text, acceptsTypeAhead: true, list: { title, rows, selected }, onKey });
  }

  function refuse(typed: string): void {
    ask(first, '');
    session.notify(`There is no entry ${typed}.`);
  }

  ask(first, '');
}
