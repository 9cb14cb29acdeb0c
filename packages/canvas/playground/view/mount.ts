/** Puts a running playground on a page. */
import type { Control } from '../dares.ts';
import { Playground, type PlaygroundOptions } from '../playground.ts';
import { StoredProgress } from '../progress.ts';
import type { PlaygroundStorage } from '../../../../src/learner/model/record/playground-activity.ts';
import { prefersStillness } from '../../drawing/ticker.ts';
import { PlaygroundView } from './view.ts';

export interface MountOptions extends Omit<PlaygroundOptions, 'onChange'> {
  /** Without them, each dare brings its controls. */
  readonly controls?: readonly Control[] | undefined;
  /** Keeps the visitor's progress across a reload. */
  readonly storage?: PlaygroundStorage | undefined;
}

/** It replaces the content of `parent`, and runs only while some of it is on screen. */
export function mountPlayground(parent: HTMLElement, options: MountOptions): Playground {
  const { controls, storage, rumors = 0 } = options;
  const view = new PlaygroundView((action) => playground.act(action), controls);
  const isStill = prefersStillness();
  const stored = storage && new StoredProgress(storage);
  const playground: Playground = new Playground({
    ...options,
    rumors: isStill ? Math.min(1, rumors) : rumors,
    onChange(state) {
      view.show(state);
      if (stored?.save(state) === true) playground.restore(stored.load());
    },
  });
  let isOnScreen = false;
  const update = (): void => playground.setVisible(isOnScreen && !document.hidden);
  const showStored = (): void => playground.restore(stored?.load() ?? playground.state);
  const saveUnfinished = (): void => stored?.saveUnfinished(playground.state);
  showStored();
  storage?.onChange(showStored);
  addEventListener('pagehide', saveUnfinished);
  // A phone may discard a hidden page without any further event.
  document.addEventListener('visibilitychange', saveUnfinished);
  parent.replaceChildren(view.element);
  document.addEventListener('visibilitychange', update);
  new IntersectionObserver((entries) => {
    isOnScreen = entries.at(-1)!.isIntersecting;
    update();
  }).observe(view.element);
  return playground;
}
