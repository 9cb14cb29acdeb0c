/** Keeps the playground's cluster between the page's calls. */
import { LiveCluster, PLACES, type Round, type RoundInput } from '../../src/canvas/playground/cluster.ts';
import { ALL_STEPS } from '../../src/course/content/steps.ts';
import { NodeFault } from '../../src/host/node/node-fault.ts';
import { faultOf, faultOutside, guarded } from '../../src/runner/jobs/guard.ts';
import { codeFolder, loadCode } from '../platform/load-code.ts';
import { EndlessError } from '../platform/loop-limit.ts';
import { NO_RESPONSE } from '../protocol.ts';

const CODE = codeFolder('steps');

let loaded: { readonly cluster: LiveCluster; readonly step: number } | undefined;

export async function loadPlayground(step: number): Promise<void> {
  loaded = { step, cluster: new LiveCluster(await loadCode(CODE, ALL_STEPS[step - 1]!)) };
}

export function playRound(input: RoundInput): Round {
  // The page has replaced a worker that did not respond, and the cluster is gone with it.
  if (loaded === undefined) throw new Error(NO_RESPONSE);
  const { cluster, step } = loaded;
  try {
    return guarded({ nodes: PLACES.length, step }, () => cluster.play(input));
  } catch (error) {
    const isInNode = error instanceof NodeFault || error instanceof EndlessError;
    const { sentence, place } = isInNode ? faultOf(error, cluster.simulation, CODE) : faultOutside(error, CODE);
    throw new Error(place === undefined ? sentence : `${sentence} (${place})`, { cause: error });
  }
}
