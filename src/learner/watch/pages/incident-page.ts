/** What all pages of an incident have in common. */
import { menuOf } from '../../../terminal/bindings.ts';
import { line, type Line } from '../../../terminal/line.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Session, type Shortcut } from '../session/page.ts';

/** Of two bindings for one key, the first counts. */
export function showIncidentPage(
  session: Session,
  title: string,
  lines: (columns: number) => Line[],
  bindings: readonly Shortcut[],
): void {
  const unique = bindings.filter((binding) => binding === bindings.find(({ keys }) => keys[0] === binding.keys[0]));
  session.show({
    title,
    bindings: unique,
    isModal: true,
    isExclusive: true,
    staysOpen: () => true,
    content(state, { columns, plain }) {
      // Plain mode prints no titles, and a narrow menu has no room for all the keys.
      const heading = plain ? [line(title, 'bold')] : [];
      const keys = plain || columns >= 80 ? [] : [[], line(`  Keys: ${menuOf(unique, state).join(', ')}`, 'dim')];
      return [textBlock([...heading, ...lines(columns), ...keys])];
    },
  });
}

export function backTo(show: () => void): Shortcut {
  return pageKey(['q', 'escape'], undefined, show);
}

/** If `work` throws, the learner gets a notice. */
export function simulate<Result>(
  session: Session,
  work: () => Promise<Result>,
  onDone: (result: Result) => void,
): void {
  session.request({ wait: { name: 'The simulation', text: 'Simulating …', holdsKeys: true }, run: work, onDone });
}
