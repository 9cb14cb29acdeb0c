import type { RevealApi } from 'reveal.js';
import type { GossipPlayground } from '../element/gossip-playground.ts';

export function playgrounds(): GossipPlayground[] {
  return [...document.querySelectorAll<GossipPlayground>('gossip-playground')];
}

/** Runs the playground of the current slide, and lets a clicker play its script. */
export function runPlaygrounds(deck: RevealApi): void {
  function follow(): void {
    for (const playground of playgrounds()) playground.follow(deck.getCurrentSlide().contains(playground));
  }
  // Reveal reports a slide's fragments before it has entered the slide.
  const followSoon = (): void => queueMicrotask(follow);
  for (const event of ['slidechanged', 'fragmentshown', 'fragmenthidden']) deck.on(event, followSoon);
  document.addEventListener('visibilitychange', follow);
  follow();
}
