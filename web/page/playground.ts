/** The Playground panel, which runs the learner's steps up to the first one that does not pass. */
import { lessons, workers } from 'generated:page';
import { setText } from '../../src/canvas/draw/controls.ts';
import type { Round, RoundInput } from '../../src/canvas/playground/cluster.ts';
import { mountPlayground, type Mounted } from '../../src/canvas/draw/playground/mount.ts';
import { CLUSTER_STEP, labelOf } from '../../src/course/content/steps.ts';
import type { Files, Lesson, RunnerApi } from '../protocol.ts';
import { asSentence, byId } from './dom.ts';
import { on } from './events.ts';
import { sidePanel } from './layout.ts';
import { currentFiles } from './store.ts';
import { hasPassed, standingOfStep, writtenSteps } from './testing.ts';
import { WorkerClient } from './worker-client.ts';

/** The reference's busiest round takes less than a tenth of a second. */
const ROUND_TIMEOUT_MS = 3000;

const worker = new WorkerClient<RunnerApi>(workers.runner, ROUND_TIMEOUT_MS);
let mounted: Mounted | undefined;
let running: { readonly step: Lesson; readonly files: Files; readonly fingerprint: string } | undefined;

export function setUpPlayground(): void {
  on('resultsChanged', refresh);
  on('panelShown', refresh);
}

/** While a step waits for its tests, the cluster keeps the code that passed. */
function refresh(): void {
  if (sidePanel() !== 'playground') return;
  const next = lessons.find((lesson) => lesson.number === CLUSTER_STEP.number || !hasPassed(lesson))!;
  // Step 01 has no node.
  const step = next.number > 2 ? lessons[next.number - 2] : undefined;
  if (next.number < CLUSTER_STEP.number && standingOfStep(next) === 'unknown') {
    if (running === undefined) setText(byId('playground-code'), 'Testing your steps…');
    return;
  }
  byId('playground-cluster').hidden = step === undefined;
  setText(byId('playground-code'), describe(step));
  if (step === undefined) running = undefined;
  else start(step);
}

function describe(step: Lesson | undefined): string {
  if (step === undefined) return 'Once steps 01 and 02 pass, your code runs here on a live cluster.';
  return `Your code, steps 01 to ${labelOf(step.number)}`;
}

function start(step: Lesson): void {
  const { fingerprint } = writtenSteps()[step.number - 1]!;
  if (running?.fingerprint === fingerprint) return;
  running = { step, fingerprint, files: currentFiles() };
  const offer = { features: step.features ?? [] };
  mounted?.view.offer(offer);
  mounted?.playground.reload(`The nodes restart with your step ${labelOf(step.number)}.`);
  mounted ??= mountPlayground(byId('playground-cluster'), offer, { playRound });
}

async function playRound(input: RoundInput): Promise<Round> {
  if (input.number === 1) {
    // The previous nodes may be stuck in a round.
    worker.cancel();
    await worker.call('loadPlayground', running!.files, running!.step.number);
  }
  return worker.call('playRound', input).catch(({ message }: Error) => {
    throw new Error(asSentence(message));
  });
}
