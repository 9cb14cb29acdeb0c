/** Keeps the playground's cluster between the page's calls. */
import {
  LiveCluster,
  PLACES,
  codeOf,
  pushingTo,
  standInFor,
  type Round,
  type RoundInput,
  type CodeAuthor,
} from '../../canvas/playground.ts';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import { kindOf } from '../../../src/course/content/step.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';
import { faultOf, faultOutside, guarded } from '../../../src/runner/jobs/guard.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';
import { EndlessError } from '../../../src/host/failure/endless.ts';
import { NO_RESPONSE } from '../shared/protocol.ts';
import { chooseCode } from './choose-code.ts';
import { BROWSER } from './runtime.ts';

let loaded: { readonly cluster: LiveCluster; readonly step: number; readonly code: string } | undefined;

export async function loadPlayground(number: number): Promise<CodeAuthor> {
  const step = stepAt(number);
  // With a recording on offer, an unstarted step whose solution is withheld is reported instead of refused.
  const { code, author, isRecorded } = chooseCode(step, 'steps', true);
  loaded = undefined;
  if (isRecorded === true) {
    loaded = { step: number, code: '/steps', cluster: new LiveCluster(standInFor(codeOf(step).features)) };
    return 'stand-in';
  }
  const createNode = await BROWSER.loadCode(code, step);
  loaded = {
    step: number,
    code,
    cluster: new LiveCluster(kindOf(step).picksPeers ? pushingTo(createNode) : createNode),
  };
  return author as CodeAuthor;
}

export function playRound(input: RoundInput): Round | { readonly fault: RunFault } {
  // The page has replaced a worker that did not respond, and the cluster is gone with it.
  if (loaded === undefined) throw new Error(NO_RESPONSE);
  const { cluster, step, code } = loaded;
  try {
    return guarded(BROWSER, { nodes: PLACES.length, step }, () => cluster.play(input));
  } catch (error) {
    const isInNode = error instanceof NodeFault || error instanceof EndlessError;
    return { fault: isInNode ? faultOf(BROWSER, error, cluster.simulation, code) : faultOutside(BROWSER, error, code) };
  }
}
