/** Hints, one at a time, and the notes on the solution that replace them once the step passes. */
import type { Hint } from '../../course/content/hints.ts';
import { hintsForFile, orderHints } from '../../course/source/shuffled-hints.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { hintsSeen, noteHints } from '../../learner/model/record/step-activity.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../session/page.ts';
import { currentGap, hintedTest, hintGap, isPassing, stepOf, untilSolved, type WatchState } from '../session/state.ts';
import { statusBlock } from './result.ts';
import { kindOf } from '../../course/content/step.ts';
import { blocksOf } from '../../course/content/markdown.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';

/** The hints for one gap, in the order that h reveals them. */
interface Series {
  readonly gap: string | undefined;
  readonly hints: readonly Hint[];
}

const HELP = 'show a hint, or notes';

export const hintShortcut: Shortcut = {
  keys: ['h'],
  help: HELP,
  isAvailable: (state) => !hasNotes(state),
  label: () => 'hint',
  run: (session) => withSeries(session, (series) => reveal(session, series, false)),
};

export const notesShortcut: Shortcut = {
  keys: ['h'],
  help: HELP,
  isAvailable: hasNotes,
  label: () => 'why',
  run: (session) => session.show(notesPage),
};

function hasNotes(state: WatchState): boolean {
  return isPassing(state) && state.lesson.notes !== undefined;
}

const notesPage: Page = {
  key: 'h',
  staysOpen: isPassing,
  content: ({ lesson }) => [textBlock([line('  Notes on the solution', 'bold'), ...markdownLines(lesson.notes ?? '')])],
};

export function currentHints(state: WatchState): readonly Hint[] {
  const { hints, shuffled } = state.lesson;
  const hasLevels = kindOf(stepOf(state)).hasLevels;
  const ordered = orderHints(hints, shuffled, hintGap(state), currentGap(state) === undefined, hasLevels);
  return hintsForFile(ordered, state.saved.source ?? '');
}

/** Finding the faulty gap reruns the tests, so it waits until the learner asks for a hint. */
function withSeries(session: Session, use: (series: Series) => void): void {
  const { lesson, located, saved } = session.state;
  const finish = (): void => use({ gap: hintGap(session.state), hints: currentHints(session.state) });
  const hasChoice = Object.keys(lesson.shuffled).length > 1;
  if (!hasChoice || located?.source === saved.source || hintedTest(session.state) === undefined) return finish();
  session.request({
    wait: { name: 'The hint', text: 'Looking for the gap that causes this failure …' },
    run: (signal) => session.host.findFaultyGap(signal),
    onDone(gap) {
      // The failure on the screen may have been that of the previous save.
      if (hintedTest(session.state) === undefined) return session.notify('That failure is gone since your last save.');
      session.dispatch({ type: 'located', gap });
      finish();
    },
  });
}

/** Shows the last hint that the learner has seen for this gap, or the one after it. */
function reveal(session: Session, series: Series, wantsNext: boolean): void {
  session.host.readActivity();
  const { activity } = session.state;
  const step = stepOf(session.state);
  const seen = hintsSeen(activity, step, series.gap);
  const { length } = series.hints;
  if (length === 0) return session.notify('This step has no hints.');
  if (wantsNext && seen >= length) {
    return session.notify(`That was the last hint. To see the answer, ${inMenu(ENTRIES.compare)}.`);
  }
  const number = Math.min(length, wantsNext || seen === 0 ? seen + 1 : seen);
  session.dispatch({ type: 'activity', change: noteHints(activity, step, series.gap, number) });
  session.show(hintPage(series, number, session.state));
}

function hintPage(series: Series, number: number, start: WatchState): Page {
  const { hints } = series;
  const { title, text } = hints[number - 1]!;
  const next = hints[number];
  const nextHint = pageKey(['h'], next && 'next hint', (session) => {
    // Half-typed code that does not load points to no gap, so the current series continues.
    if (session.state.tests.outcome?.trouble !== undefined) reveal(session, series, true);
    else withSeries(session, (latest) => reveal(session, latest, true));
  });
  return {
    key: 'h',
    bindings: [{ ...nextHint, isAvailable: (state) => isPassing(state) === isPassing(start) }],
    staysOpen: untilSolved(start),
    content(state, { compact, plain }) {
      const blank = compact ? [] : [[]];
      const footer = next === undefined ? 'This is the last hint.' : `Press h for the next hint: "${next.title}"`;
      const heading = line(`  Hint ${number} of ${hints.length}: ${title}`, 'bold');
      const hint = textBlock([heading, ...blank, ...markdownLines(text), ...blank, line(`  ${footer}`, 'dim')]);
      const isEditing = state.saved.source !== start.saved.source || state.tests.outcome?.trouble !== undefined;
      return isEditing && !plain ? [hint, statusBlock(state)] : [hint];
    },
  };
}

/** Joins the lines of each paragraph, so that the layout can wrap them. Code and lists keep their lines. */
function markdownLines(markdown: string): Line[] {
  const texts = blocksOf(markdown).map((block) => {
    if (block.type === 'code') return block.text.replace(/^/gm, '    ') + /\n*$/.exec(block.raw)![0];
    return block.type === 'paragraph' ? block.raw.replace(/\n(?=.)/g, ' ') : block.raw;
  });
  return texts
    .join('')
    .split('\n')
    .map((text) => line(text === '' ? '' : `  ${text}`));
}
