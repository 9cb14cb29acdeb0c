/** The picture below a task or a failure: what the gap must do, or the event in which the test failed. */
import { el } from '../../src/canvas/draw/controls.ts';
import { failingEventIn, type NodeHistory } from '../../src/recording/events/history.ts';
import { hasEvents, replayOfFailure } from '../../src/runner/tests/failed-input.ts';
import { isWaiting, required, type StepOutcome } from '../../src/runner/tests/outcome.ts';
import { drawEvent } from '../../src/view/close-up/event.ts';
import type { Lesson } from '../protocol.ts';
import { renderSequence } from './sequence.ts';

const EVENT_SIZE = { columns: 88, rows: 6 };

/** `inspect` repeats the failing test, and records its events. */
export async function renderCloseUp(
  { walkthrough }: Lesson,
  outcome: StepOutcome,
  inspect: (input: string) => Promise<readonly NodeHistory[]>,
): Promise<HTMLElement | undefined> {
  if (outcome.trouble) return undefined;
  const failed = required(outcome).find((test) => !test.passed && !isWaiting(outcome.gaps, test));
  if (failed === undefined) {
    const gap = outcome.gaps?.open[0]?.name;
    const row = walkthrough?.rows.find(({ gaps }) => gap !== undefined && gaps?.includes(gap));
    return (
      row && figure(`An example of ${gap} at work: ${row.caption}`, renderSequence({ ...walkthrough!, rows: [row] }))
    );
  }
  if (!hasEvents(failed) || replayOfFailure(failed) !== undefined) return undefined;
  const histories = await inspect(failed.input!.inspect!);
  if (histories.length === 0) return undefined;
  const lines = drawEvent(failingEventIn(histories.at(-1)!), EVENT_SIZE, false);
  const spans = lines.flatMap((line) => [
    ...line.map(({ text, style }) => el('span', { 'data-style': style }, text)),
    '\n',
  ]);
  return figure('Where this test failed:', el('pre', { tabindex: '0' }, ...spans));
}

function figure(caption: string, picture: HTMLElement): HTMLElement {
  return el('figure', { class: 'close-up' }, el('figcaption', {}, caption), picture);
}
