import type { RevealApi } from 'reveal.js';
import { el, setText } from '../../../canvas/dom.ts';
import { SHOWN, type GossipSim } from '../element/gossip-sim.ts';
import { describeBeat } from '../model/beats.ts';
import { ROOM_CHANGED, type RoomDisplay } from './room-display.ts';

/** Tells the speaker what the clicker will do. Reveal's preview cannot, because a beat's fragments are invisible. */
export function showNextPress(deck: RevealApi, room: RoomDisplay): void {
  const line = el('p', { class: 'next-press', role: 'status' });
  const update = (): void => setText(line, `Next press: ${room.state.nextPress ?? nextPress(deck)}`);
  deck.getRevealElement()!.append(line);
  for (const event of ['slidechanged', 'fragmentshown', 'fragmenthidden']) deck.on(event, update);
  for (const event of [SHOWN, ROOM_CHANGED]) document.addEventListener(event, update);
  update();
}

function nextPress(deck: RevealApi): string {
  const slide = deck.getCurrentSlide();
  const fragment = slide.querySelector('.fragment:not(.visible)');
  if (fragment === null) {
    if (deck.isLastSlide()) return 'nothing. This is the last slide.';
    const title = slide.nextElementSibling?.querySelector('h1, h2')?.textContent;
    return title ? `go to “${title}”` : 'go to the next slide';
  }
  if (fragment.matches('.row')) return `show “${fragment.querySelector('p')?.textContent}”`;
  if (fragment.matches('[data-press]')) return fragment.getAttribute('data-press')!;
  if (fragment.matches('.pair')) return 'reveal the answer';
  if (!fragment.matches('.beat')) return 'show the next part of this slide';

  const shown = slide.querySelectorAll('.beat.visible').length;
  if (shown % 2 === 1) return 'skip to the result';
  const sims = [...slide.querySelectorAll<GossipSim>('gossip-sim')];
  const sim = sims.find(({ beats }) => beats.length > shown / 2)!;
  const beat = sim.beats[shown / 2]!;
  return beat.change === undefined && sim.stops.length === 0 ? 'play the run' : describeBeat(beat);
}
