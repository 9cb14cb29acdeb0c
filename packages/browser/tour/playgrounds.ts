/** The playgrounds of the first screen and the tour. They run the reference solution, unless it is withheld. */
import { solutions } from 'generated:tour';
import { el } from '../../canvas/dom.ts';
import type { Attributes } from '../../canvas/runs.ts';
import {
  LiveCluster,
  ALL_DARES,
  standInFor,
  type Control,
  type Dare,
  type Playground,
} from '../../canvas/playground.ts';
import { mountPlayground } from '../../canvas/views.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import { storageOfPlayground } from '../shared/record-storage.ts';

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
