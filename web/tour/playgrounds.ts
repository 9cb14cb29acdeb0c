/** The playgrounds of the first screen and the tour. They run the reference solution, unless it is withheld. */
import { solutions } from 'generated:tour';
import { el } from '../../src/browser-viewer/controls.ts';
import type { Attributes } from '../../src/playback/tour.ts';
import { LiveCluster } from '../../src/playground/cluster.ts';
import { mountPlayground } from '../../src/browser-viewer/playground/mount.ts';
import { ALL_DARES, type Control } from '../../src/playground/dares.ts';
import type { Dare } from '../../src/playground/state.ts';
import type { Playground } from '../../src/playground/playground.ts';
import { standInFor } from '../../src/playground/stand-in.ts';
import { stepAt } from '../../src/course/content/course-steps.ts';
import { storageOfPlayground } from '../record-storage.ts';

interface Opened {
  readonly element: HTMLElement;
  readonly playground: Playground;
}

const opened = new Map<string | undefined, Opened>();

/** There is one for each ID, so a reader finds a cluster and its stars as they left them. */
export function playgroundFor(attributes: Attributes): Opened {
  const { id, step = 7, controls, dares, rumors = Infinity } = attributes;
  if (opened.has(id)) return opened.get(id)!;
  const element = el('div');
  const { number, features = [] } = stepAt(Number(step));
  const cluster = new LiveCluster(solutions[number] ?? standInFor(features));
  const playground = mountPlayground(element, {
    playRound: (input) => cluster.play(input),
    code: { features, isStandIn: solutions[number] === undefined },
    controls: controls?.split(' ').filter(Boolean) as Control[] | undefined,
    dares: (dares?.split(' ').filter(Boolean) as Dare[] | undefined) ?? ALL_DARES,
    rumors: Number(rumors),
    storage: storageOfPlayground(String(id)),
  });
  opened.set(id, { element, playground });
  return { element, playground };
}
