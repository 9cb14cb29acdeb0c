/** Puts a running playground on a page. */
import type { Control } from '../../playground/dares.ts';
import { Playground, type PlaygroundOptions } from '../../playground/playground.ts';
import { parseProgress, progressOf } from '../../playground/progress.ts';
import type { Progress } from '../../playground/state.ts';
import { PlaygroundView } from './view.ts';

export interface MountOptions extends Omit<PlaygroundOptions, 'onChange'> {
  /** Without them, each dare brings its controls. */
  readonly controls?: readonly Control[] | undefined;
  /** Keeps the visitor's progress across a reload. */
  readonly storage?: { load(): unknown; save(progress: Progress): void } | undefined;
}

/** It replaces the content of `parent`, and runs only while some of it is on screen. */
export function mountPlayground(parent: HTMLElement, options: MountOptions): Playground {
  const { controls, storage, rumors = 0 } = options;
  const view = new PlaygroundView((action) => playground.act(action), controls);
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  let saved = '';
  const playground: Playground = new Playground({
    ...options,
    rumors: isStill ? Math.min(1, rumors) : rumors,
    onChange(state) {
      view.show(state);
      const progress = JSON.stringify(progressOf(state));
      if (state.isTouched && progress !== saved && storage !== undefined) {
        // Another tab may have earned stars since.
        const met = [...new Set([...parseProgress(storage.load()).met, ...state.met])];
        storage.save({ ...progressOf(state), met });
      }
      saved = progress;
    },
  });
  let isOnScreen = false;
  const update = (): void => playground.setVisible(isOnScreen && !document.hidden);
  playground.restore(parseProgress(storage?.load()));
  parent.replaceChildren(view.element);
  document.addEventListener('visibilitychange', update);
  new IntersectionObserver((entries) => {
    isOnScreen = entries.at(-1)!.isIntersecting;
    update();
  }).observe(view.element);
  return playground;
}
