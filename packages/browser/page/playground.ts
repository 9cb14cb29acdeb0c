/** The Playground panel, which runs the open step's code, whether or not it passes. */
import { workers } from 'generated:page';
import { setText } from '../../canvas/dom.ts';
import { mountPlayground } from '../../canvas/views.ts';
import {
  CONTROLS,
  codeOf,
  describeCode,
  stepToRun,
  type Round,
  type RoundInput,
  type Playground,
  type CodeAuthor,
} from '../../canvas/playground.ts';
import { dependenciesOf, indexOfStep } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import type { Files, Lesson, RunnerApi } from '../shared/protocol.ts';
import { byId } from './dom.ts';
import { on } from './events.ts';
import { sidePanel } from './layout.ts';
import { describeFault } from './simulation/author.ts';
import { currentFiles, lessonOf, workOn } from './store.ts';
import { storageOfPlayground } from '../shared/record-storage.ts';
import { syntaxErrorIn } from './syntax-error.ts';
import { writtenSteps } from './testing.ts';
import { WorkerClient, WorkerError } from './worker-client.ts';
import { firstFailure } from '../../../src/runner/tests/outcome.ts';
import { asSentence } from '../../../src/platform/text/sentence.ts';

/** The reference's busiest round takes less than a tenth of a second. */
const ROUND_TIMEOUT_MS = 3000;

interface Running {
  readonly open: Step;
  readonly files: Files;
  readonly fingerprint: string;
  readonly codeId: string;
  /** The steps that run, and that a catch-up has replaced. */
  readonly caughtUp: readonly number[];
}

const worker = new WorkerClient<RunnerApi>(workers.runner, ROUND_TIMEOUT_MS);
let playground: Playground | undefined;
let running: Running | undefined;

export function setUpPlayground(openLesson: () => Lesson | undefined): void {
  const refresh = (): void => {
    const open = openLesson();
    if (open !== undefined && sidePanel() === 'playground') start(open);
  };
  on('testsStarted', refresh);
  on('panelShown', refresh);
  on('codeSettled', (outcome) => {
    byId('playground-caveat').hidden = outcome.trouble !== undefined || firstFailure(outcome) === undefined;
  });
}

function start(open: Step): void {
  const step = stepToRun(open);
  const written = writtenSteps();
  const { fingerprint, codeId } = written[indexOfStep(step.number)]!;
  if (running?.open.number === open.number && running.fingerprint === fingerprint) return;
  const isCaughtUp = (each: Step): boolean =>
    written[indexOfStep(each.number)]!.file === 'reference' && workOn(lessonOf(each)).caughtUp === true;
  const caughtUp = [...dependenciesOf(step), step].filter(isCaughtUp).map(({ number }) => number);
  running = { open, fingerprint, codeId: codeId(), caughtUp, files: currentFiles() };
  setText(byId('playground-code'), playground?.state.isPaused === true ? 'Resume to load this code.' : 'Loading…');
  const code = { ...codeOf(step), id: codeId() };
  playground?.reload(code);
  playground ??= mountPlayground(byId('playground-cluster'), {
    playRound,
    code,
    storage: storageOfPlayground('editor'),
    controls: CONTROLS,
    // Without it, step 07's own code would not run.
    settings: { hasRepair: true },
  });
}

async function playRound(input: RoundInput): Promise<Round> {
  try {
    if (input.number === 1) await loadCode(running!);
    const result = await worker.call('playRound', input);
    if ('fault' in result) throw new Error(describeFault(result.fault));
    return result;
  } catch (error) {
    throw new Error(await explain(error as Error), { cause: error });
  }
}

async function loadCode(wanted: Running): Promise<void> {
  const { open, files, caughtUp } = wanted;
  // Code that does not load is the learner's.
  let author: CodeAuthor = 'learner';
  // The previous nodes may be stuck in a round.
  worker.cancel();
  try {
    author = await worker.call('loadPlayground', files, stepToRun(open).number);
    playground!.describeCode({ ...codeOf(stepToRun(open)), id: wanted.codeId, isStandIn: author === 'stand-in' });
  } finally {
    if (wanted === running) setText(byId('playground-code'), describeCode(open, author, caughtUp));
  }
}

async function explain(error: Error): Promise<string> {
  const file = error instanceof WorkerError ? error.uncompiled : undefined;
  const problem = file === undefined ? undefined : await syntaxErrorIn(running!.files, file);
  return asSentence(problem ? `Syntax error: ${problem.message} (${file}:${problem.line})` : error.message);
}
