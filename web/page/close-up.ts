/** The picture below a task or a failure: what the gap must do, or the event in which the test failed. */
import { renderCard, renderPicture } from '../../src/canvas/draw/cards.ts';
import { el } from '../../src/canvas/draw/controls.ts';
import { withPast } from '../../src/recording/cards/card.ts';
import { exchangesIn, failingEventIn, type FailingEvent } from '../../src/recording/events/failing-event.ts';
import type { NodeHistory } from '../../src/recording/events/history.ts';
import { hasEvents, replayOfFailure } from '../../src/runner/tests/failed-input.ts';
import { isWaiting, required, type StepOutcome } from '../../src/runner/tests/outcome.ts';
import type { Lesson } from '../protocol.ts';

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
    const index = walkthrough?.rows.findIndex(({ gaps }) => gap !== undefined && gaps?.includes(gap)) ?? -1;
    if (walkthrough === undefined || index === -1) return undefined;
    const { caption } = walkthrough.rows[index]!;
    return figure(`An example of ${gap} at work: ${caption}`, ...renderPicture(walkthrough, index, 1));
  }
  if (!hasEvents(failed) || replayOfFailure(failed) !== undefined) return undefined;
  const history = (await inspect(failed.input!.inspect!)).at(-1);
  const event = history && failingEventIn(history);
  return event && figure('Where this test failed:', renderEvent(event));
}

function renderEvent(event: FailingEvent): HTMLElement {
  const card = renderCard({ ...event.card, entries: withPast(event.card.entries) }, event.owner);
  const exchanges = exchangesIn(event).map(({ kind, text }) => el('li', { class: kind }, text));
  return el('div', { class: 'failing-event' }, card, el('ul', {}, ...exchanges));
}

function figure(caption: string, ...picture: HTMLElement[]): HTMLElement {
  return el('figure', { class: 'close-up' }, el('figcaption', {}, caption), ...picture);
}
