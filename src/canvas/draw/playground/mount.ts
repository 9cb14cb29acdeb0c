/** Puts a running playground on a page. */
import { Playground, type PlaygroundOptions } from '../../playground/playground.ts';
import { PlaygroundView, type Offer } from './view.ts';

export interface Mounted {
  readonly playground: Playground;
  readonly view: PlaygroundView;
}

/** It replaces the content of `parent`, and runs only while some of it is on screen. */
export function mountPlayground(
  parent: HTMLElement,
  offer: Offer,
  { playRound, rumors = 0 }: Pick<PlaygroundOptions, 'playRound' | 'rumors'>,
): Mounted {
  const view = new PlaygroundView((action) => playground.act(action));
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const playground: Playground = new Playground({
    playRound,
    rumors: isStill ? Math.min(1, rumors) : rumors,
    onChange: (state) => view.show(state),
  });
  let isOnScreen = false;
  const update = (): void => playground.setVisible(isOnScreen && !document.hidden);
  view.offer(offer);
  parent.replaceChildren(view.element);
  document.addEventListener('visibilitychange', update);
  new IntersectionObserver((entries) => {
    isOnScreen = entries.at(-1)!.isIntersecting;
    update();
  }).observe(view.element);
  return { playground, view };
}
