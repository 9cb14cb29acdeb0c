/** The process in which the search runs somebody's code: it is told what to search, reports, and is gone. */
import type { CreateNode } from '../../gossip/types.ts';
import { watch, weRun } from '../../host/watchdog/watch.ts';
import { STEPS } from '../../course/content/steps.ts';
import { faultOutside, guarded, loadGuarded } from '../../runner/jobs/guard.ts';
import { hangUp } from '../../runner/jobs/hang-up.ts';
import type { Talk } from '../../view/sequence/talk.ts';
import { hunt } from './hunt.ts';
import type { HuntReport, HuntRequest, Report } from './messages.ts';
import { toldIn } from './story.ts';

watch();
/** As in all worlds here, so that code gets its usual time. */
const FEW = { nodes: 4 };

process.once('message', (request: HuntRequest) => void search(request));

async function search(request: HuntRequest): Promise<void> {
  report({ type: 'loading' });
  const done = await reportOn(request).catch((error: unknown) => ({ fault: faultOutside(error, request.code) }));
  weRun();
  process.send!({ type: 'done', ...done } satisfies Report, hangUp);
}

async function reportOn({ step, code, states }: HuntRequest): Promise<HuntReport> {
  const createNode = (await loadGuarded(code, STEPS[step - 1]!, FEW.nodes)) as CreateNode<Talk>;
  report({ type: 'playing', round: 1 });
  const { failure, ...covered } = hunt(createNode, step, states, (piece) => guarded(FEW, piece));
  return { ...covered, ...(failure && { found: toldIn(failure) }) };
}

function report(message: Report): void {
  process.send!(message);
}
