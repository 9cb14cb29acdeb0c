/** Puts a running playground on a page. */
import type { Control } from '../../playground/dares.ts';
import { Playground, type PlaygroundOptions } from '../../playground/playground.ts';
import { mergeProgress, parseProgress, progressOf } from '../../playground/progress.ts';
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
  let saved = parseProgress(storage?.load());
  const playground: Playground = new Playground({
    ...options,
    rumors: isStill ? Math.min(1, rumors) : rumors,
    onChange(state) {
      view.show(state);
      const progress = progressOf(state);
      if (!state.isTouched || storage === undefined || JSON.stringify(progress) === JSON.stringify(saved)) return;
      saved = mergeProgress(parseProgress(storage.load()), saved, progress);
      storage.save(saved);
      playground.restore(saved);
    },
  });
  let isOnScreen = false;
  const update = (): void => playground.setVisible(isOnScreen && !document.hidden);
  playground.restore(saved);
  parent.replaceChildren(view.element);
  document.addEventListener('visibilitychange', update);
  new IntersectionObserver((entries) => {
    isOnScreen = entries.at(-1)!.isIntersecting;
    update();
  }).observe(view.element);
  return playground;
}
