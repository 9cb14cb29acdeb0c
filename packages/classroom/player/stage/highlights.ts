import { SHOWN, type GossipSim } from '../element/gossip-sim.ts';

/** Highlights the lines of a listing that the simulation beside it is playing, or has just played. */
export function highlightListings(): void {
  document.addEventListener(SHOWN, ({ target }) => {
    const sim = target as GossipSim;
    const stop = sim.position > 0 ? sim.stops.findIndex(({ round }) => round >= sim.position) : -1;
    for (const line of sim.closest('.listing')?.querySelectorAll<HTMLElement>('[data-stops]') ?? []) {
      line.classList.toggle('highlighted', line.dataset['stops']!.split(' ').includes(String(stop)));
    }
  });
}
