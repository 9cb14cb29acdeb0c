/** The Hints panel. Locating the faulty gap takes more test runs, so it waits until the panel is open. */
import { button, el } from '../../canvas/dom.ts';
import type { GapHints, Lesson } from '../shared/protocol.ts';
import { byId } from './dom.ts';
import { on } from './events.ts';
import { sidePanel } from './layout.ts';
import { renderMarkdown } from './lesson/markdown.ts';
import { hintsSeen, noteHints } from '../../../src/learner/model/record/step-activity.ts';
import { activityStore, addActivity } from '../shared/record-storage.ts';
import { CancelledError } from './worker-client.ts';

interface Offer {
  readonly lesson: Lesson;
  /** What the test result suggests by itself. It is shown if `locate` fails. */
  readonly guess: GapHints;
  readonly locate: () => Promise<GapHints>;
}

const panel = byId('hints');
let pending: Offer | undefined;

on('panelShown', () => void locateIfShown());

export function clearHints(): void {
  pending = undefined;
  panel.replaceChildren(el('p', { class: 'dim' }, 'Looking for the gap that needs a hint…'));
}

/** An open panel keeps its hints until the new ones are ready, because the learner may be typing from them. */
export function offerHints(offer: Offer): void {
  if (sidePanel() !== 'hints') clearHints();
  pending = offer;
  void locateIfShown();
}

async function locateIfShown(): Promise<void> {
  if (pending === undefined || sidePanel() !== 'hints') return;
  const { lesson, guess, locate } = pending;
  pending = undefined;
  try {
    showHints(lesson, await locate());
  } catch (error) {
    if (!(error instanceof CancelledError)) showHints(lesson, guess);
  }
}

function showHints(lesson: Lesson, { hints, gap = '' }: GapHints): void {
  const count = Math.max(1, hintsSeen(activityStore.read(), lesson, gap));
  panel.replaceChildren(...hints.slice(0, count).map(({ title, text }) => renderMarkdown(`## ${title}\n${text}`)));
  const reveal = (): void => {
    addActivity(noteHints(activityStore.read(), lesson, gap, count + 1));
    showHints(lesson, { hints, gap });
    panel.focus();
    panel.children[count]?.scrollIntoView({ block: 'nearest' });
  };
  if (count < hints.length) panel.append(button(`Show hint ${count + 1} of ${hints.length}`, reveal));
}
