/** What all pages of an incident have in common. */
import type { IncidentPage } from '../../course/incidents/pages.ts';
import { menuOf } from '../../terminal/bindings.ts';
import { line } from '../../platform/text/line.ts';
import { pageLines } from '../../learner/incidents/pages.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Entry, type Session, type Shortcut } from '../session/page.ts';
import { currentActivity } from '../../terminal/activity.ts';

export interface Extras {
  readonly entries?: readonly Entry[];
  /** Names keys that the footer has no room for. */
  readonly keyHelp?: string | undefined;
}

/** Of two bindings for one key, the first counts. */
export function showIncidentPage(
  session: Session,
  page: IncidentPage,
  bindings: readonly Shortcut[],
  { entries = [], keyHelp }: Extras = {},
): void {
  const title = keyHelp === undefined ? page.title : `${page.title}   (${keyHelp})`;
  const unique = bindings.filter((binding) => binding === bindings.find(({ keys }) => keys[0] === binding.keys[0]));
  session.show({
    title,
    bindings: unique,
    entries,
    isModal: true,
    isExclusive: true,
    staysOpen: () => true,
    // A dashboard comes first on its page, and begins with its time axis.
    pinned: (viewport) => (page.dashboard === undefined ? [] : pageLines(page, viewport).slice(0, 1)),
    content(state, { columns, plain, unicode }) {
      // Plain mode prints no titles, and a narrow footer has no room for all the keys.
      const heading = plain ? [line(title, 'bold')] : [];
      const keys = plain || columns >= 80 ? [] : [[], line(`  Keys: ${menuOf(unique, state).join(', ')}`, 'dim')];
      const lines = pageLines(page, { columns, unicode: unicode && !plain });
      return [textBlock([...heading, ...lines.slice(plain || page.dashboard === undefined ? 0 : 1), ...keys])];
    },
  });
}

export function onEnter(label: string, run: () => void): Shortcut {
  return { ...pageKey(['return'], label, run), isHighlighted: true };
}

export function backTo(show: () => void): Shortcut {
  return pageKey(['q', 'escape'], undefined, show);
}

const PROGRESS_MS = 400;

/** If `work` throws, the learner gets a notice. */
export function simulate<Result>(
  session: Session,
  work: () => Promise<Result>,
  onDone: (result: Result) => void,
): void {
  session.request({
    wait: { name: 'The simulation', text: 'Simulating …', holdsKeys: true },
    run(_signal, report) {
      if (session.host.plain) return work();
      const timer = setInterval(() => report(`${currentActivity() ?? 'Simulating'} …`), PROGRESS_MS);
      return work().finally(() => clearInterval(timer));
    },
    onDone,
  });
}
