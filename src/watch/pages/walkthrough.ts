/** A step's walkthrough, one event per key press: the problem as its opening, a gap's example, or all of it. */
import { kindOf } from '../../course/content/step.ts';
import { describeRow, durationOf, openingOf, partOf, timeOf, type Walkthrough } from '../../recording/walkthrough.ts';
import { inline, join, line, type Line } from '../../platform/text/line.ts';
import { drawWalkthrough } from '../../terminal-viewer/close-up/walkthrough.ts';
import { FLIGHT_MS } from '../../playback/pace.ts';
import { directionsBlock, withLesson } from '../screen/header.ts';
import { textBlock, type Block } from '../screen/layout.ts';
import { pageKey, type Entry, type Page, type Session, type Shortcut } from '../session/page.ts';
import { currentApplication, currentExample, isUntouched, phaseIn, stepOf, type WatchState } from '../session/state.ts';
import { applicationOpening } from './replicas.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';

type Show = (page: Page | undefined) => void;

export const walkthroughEntry: Entry = {
  name: ENTRIES.walkthrough,
  isAvailable: (state) => state.lesson.walkthrough !== undefined || kindOf(stepOf(state)).hasApplications,
  run(session) {
    // Closing the walkthrough shows the task, even if the step's opening was on the screen before.
    const show: Show = (page) => (page === undefined ? session.setHome(page) : session.show(page));
    show(firstPage(session.state, session, show));
  },
};

/** While a task is shown, these keys play its example instead of controlling the run. */
export const exampleShortcut: Shortcut = {
  ...pageKey(['space'], 'play the example', (session) =>
    session.show(rowPage(currentExample(session.state)!, 0, (page) => session.show(page))),
  ),
  aliases: ['right'],
  isHighlighted: true,
  isAvailable: (state) => currentExample(state) !== undefined,
};

/** It takes the place of the test result until the learner saves, or has seen enough. */
export function openingPage(state: WatchState, session: Session): Page | undefined {
  const { kind } = phaseIn(state, { isOpening: isUntouched(state) });
  return kind === 'opening' ? firstPage(state, session, (page) => session.setHome(page), openingOf) : undefined;
}

function firstPage(
  state: WatchState,
  session: Session,
  show: Show,
  excerpt = (whole: Walkthrough): Walkthrough => whole,
): Page | undefined {
  const { problem } = state.lesson;
  const walkthrough = state.lesson.walkthrough && excerpt(state.lesson.walkthrough);
  const { host } = session;
  if (kindOf(stepOf(state)).hasApplications) return applicationOpening(currentApplication(state), session, state, show);
  if (walkthrough === undefined) {
    return problem === undefined ? undefined : problemPage(problem, host.plain ? undefined : show);
  }
  return host.plain ? { content: () => [textBlock(walkthroughLines(walkthrough))] } : rowPage(walkthrough, 0, show);
}

/** For a step without a walkthrough. */
function problemPage(problem: string, show: Show | undefined): Page {
  const leave = { ...pageKey(['return'], 'your turn', () => show!(undefined)), isHighlighted: true };
  return {
    bindings: show && [{ ...leave, aliases: ['space', 'right', 'escape'] }],
    content: (state, viewport) => [
      textBlock([line('  The problem', 'bad'), line(`  ${inline(problem)}`)]),
      directionsBlock(state, viewport),
    ],
  };
}

/** For plain mode. */
export function walkthroughLines({ rows }: Walkthrough): Line[] {
  return rows.flatMap((row, index) => {
    const heading = index > 0 && row.isProblem === rows[index - 1]!.isProblem ? [] : [line(`${partOf(row)}:`, 'bold')];
    const details = describeRow(row);
    return [...heading, line(`  ${index + 1}. ${inline(row.caption)}${details === '' ? '' : ` (${details})`}`)];
  });
}

function rowPage(walkthrough: Walkthrough, index: number, show: Show): Page {
  const count = walkthrough.rows.length;
  const row = walkthrough.rows[index]!;
  const isLast = index === count - 1;
  const goTo = (next: number): void => show(next < count ? rowPage(walkthrough, Math.max(0, next), show) : undefined);
  const title = join(
    line(` ${partOf(row)}`, row.isProblem === true ? 'bad' : 'good'),
    line(`  ${index + 1}/${count}, `),
    line(timeOf(row), row.skipsTo === undefined ? 'plain' : 'marked'),
  );
  let elapsed = 0;
  return {
    bindings: [
      {
        ...pageKey(['space'], isLast ? undefined : 'next', () => goTo(index + 1)),
        aliases: ['right'],
        isHighlighted: true,
      },
      pageKey(['left'], index === 0 ? undefined : 'back', () => goTo(index - 1)),
      {
        ...pageKey(['return'], isLast ? 'your turn' : 'skip to the task', () => goTo(count)),
        aliases: ['escape'],
        isHighlighted: isLast,
      },
    ],
    content(state, { columns, unicode, compact }): Block[] {
      const isPlaying = state.playback.hasMotion && elapsed < durationOf(row) * FLIGHT_MS;
      const time = isPlaying ? elapsed / FLIGHT_MS : Infinity;
      return [
        textBlock(
          compact
            ? withLesson(title, state, columns)
            : [join(title, line(isLast ? '' : '. Press space to continue.')), []],
        ),
        {
          priority: 'essential',
          minRows: 2,
          animate: isPlaying ? (milliseconds) => void (elapsed += milliseconds) : undefined,
          draw: (rows) => drawWalkthrough(walkthrough, index, { columns, rows, unicode, time }),
        },
      ];
    },
  };
}
