/** How the step's mechanism works, one message per key press. An untouched step opens with it. */
import type { Walkthrough } from '../../../recording/walkthrough.ts';
import { join, line } from '../../../terminal/line.ts';
import { describeRow, drawWalkthrough } from '../../../view/close-up/walkthrough.ts';
import { FLIGHT_MS } from '../../../view/playing/pace.ts';
import { placeOf } from '../header.ts';
import { textBlock, type Block } from '../layout.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../page.ts';
import { isPassing, isUntouched, type WatchState } from '../state.ts';

const KEY = 'i';

export const walkthroughShortcut: Shortcut = {
  keys: [KEY],
  help: 'see how this step works',
  isAvailable: ({ lesson }) => lesson.walkthrough !== undefined,
  label: (state) => (isPassing(state) ? undefined : 'how it works'),
  run(session) {
    const walkthrough = session.state.lesson.walkthrough!;
    session.show(session.host.plain ? printedPage(walkthrough) : rowPage(walkthrough, 0, (page) => session.show(page)));
  },
};

/** It takes the place of the test result until the learner saves, or has seen enough. */
export function openingPage(state: WatchState, session: Session): Page | undefined {
  const { walkthrough } = state.lesson;
  if (walkthrough === undefined || !isUntouched(state)) return undefined;
  return session.host.plain ? printedPage(walkthrough) : rowPage(walkthrough, 0, (page) => session.setHome(page));
}

function printedPage({ rows }: Walkthrough): Page {
  const lines = rows.map((row, index) => line(`  ${index + 1}. ${describeRow(row)}`));
  return { key: KEY, content: () => [textBlock([line('How it works:', 'bold'), ...lines])] };
}

function rowPage(walkthrough: Walkthrough, index: number, show: (page: Page | undefined) => void): Page {
  const count = walkthrough.rows.length;
  const isLast = index === count - 1;
  const goTo = (row: number): void => show(row < count ? rowPage(walkthrough, Math.max(0, row), show) : undefined);
  let elapsed = 0;
  return {
    key: KEY,
    bindings: [
      {
        ...pageKey(['space'], isLast ? 'your turn' : 'next', () => goTo(index + 1)),
        aliases: ['right'],
        isHighlighted: true,
      },
      pageKey(['left'], index === 0 ? undefined : 'back', () => goTo(index - 1)),
      { ...pageKey(['return'], isLast ? undefined : 'skip to the task', () => goTo(count)), aliases: ['escape', KEY] },
    ],
    content(state, { columns, unicode, compact }): Block[] {
      const progress = state.playback.hasMotion ? Math.min(1, elapsed / FLIGHT_MS) : 1;
      const title = line(`  How it works, ${index + 1}/${count}.`, 'good');
      return [
        textBlock(
          compact
            ? [join(title, line(' Edit '), line(placeOf(state), 'place'))]
            : [join(title, line(' Press space to continue.')), []],
        ),
        {
          priority: 'essential',
          minRows: 2,
          animate: progress < 1 ? (milliseconds) => void (elapsed += milliseconds) : undefined,
          draw: (rows) => drawWalkthrough(walkthrough, index, { columns, rows, unicode, progress }),
        },
      ];
    },
  };
}
