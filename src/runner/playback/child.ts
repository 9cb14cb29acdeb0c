/**
 * The process in which recorded code runs. Whatever the code does, it does it here: the process is
 * told what to play, plays it to its end, reports, and is gone.
 */
import { writeSync } from 'node:fs';
import type { CreateNode, Message } from '../../gossip/types.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { Simulation } from '../../sim/simulate.ts';
import { stopIfEndless } from '../../host/watchdog/cpu-limit.ts';
import { weRun, weWait } from '../../host/watchdog/watch.ts';
import type { TraceListener } from '../../host/node/trace.ts';
import { FilmMaker } from '../../view/film/film-maker.ts';
import type { Ending, Film } from '../../view/film/film.ts';
import { topicFor } from '../../view/topics/topics.ts';
import { ALL_STEPS, type Step } from '../../course/content/steps.ts';
import { faultOf, faultOutside, guarded, hasDecay, loadGuarded } from '../jobs/guard.ts';
import { Flood } from '../jobs/flood.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { asksForVariant, runTitle, unwrittenNote } from '../../course/scenario/variant.ts';
import { EndOfRun } from './end-of-run.ts';
import { READER_GONE, type Outcome, type RoundProgress } from '../jobs/job.ts';
import { serveJob, reportProgress } from '../jobs/serve-job.ts';
import { loadDemo } from '../../course/source/demos.ts';
import { needsDemo } from '../../course/source/edition.ts';
import { withUpdateLabels } from '../../view/topics/replicas.ts';

export interface RecordJob {
  readonly request: RunRequest;
  readonly progress: RoundProgress;
  readonly result: Outcome & { readonly film?: Film };
}

serveJob<RecordJob>(play);

async function play(request: RunRequest): Promise<RecordJob['result']> {
  const step = ALL_STEPS[request.step - 1]!;
  const { scenario } = request;
  const output = request.trace ? tracePrinter() : filmMaker(scenario, step, request.key);
  let run: Run;
  try {
    const createNode = needsDemo(request.code, step) ? loadDemo(step, scenario) : await loadGuarded(request.code, step, scenario.nodes);
    run = playThrough(request, createNode, output.listen);
  } catch (error) {
    run = { fault: faultOutside(error, request.code) };
  }
  weRun();
  if (run.fault !== undefined) run = { ...run, fault: { ...run.fault, sentence: `step ${step.folder.slice(0, 2)}, ${run.fault.sentence}` } };
  const { ending: _, ...outcome } = run;
  return { ...output.finish(run), ...outcome };
}

/** How a run went, and why it is over. */
interface Run extends Outcome {
  readonly ending?: Ending;
}

/** Where the trace goes, and what is handed over in the end. */
interface Output {
  readonly listen: TraceListener;
  finish(run: Run): { film?: Film };
}

function filmMaker(scenario: Scenario, step: Step, key?: string): Output {
  const maker = new FilmMaker(scenario, topicFor(step.topic, scenario), step.title, key);
  return {
    listen: step.entry === 'replica' ? withUpdateLabels(maker.listen) : maker.listen,
    finish({ fault, note, ending }) {
      const title = runTitle(step, scenario.decay, note === undefined);
      return { film: { ...maker.finish(fault), title, ending } };
    },
  };
}

/** Printing is our work, so after so many lines the code gets its time back. */
const LINES_AT_A_TIME = 20_000;

function tracePrinter(): Output {
  // Standard output belongs to the trace. What the code prints goes where it cannot be taken for it.
  process.stdout.write = process.stderr.write.bind(process.stderr);
  let lines = 0;
  return {
    listen(event) {
      printLine(JSON.stringify(event));
      if (++lines % LINES_AT_A_TIME === 0) giveTimeBack();
    },
    finish: () => ({}),
  };
}

/** Plays the scenario to its end, unless the code fails, takes too long over something, or floods the network. */
function playThrough({ step, scenario, code, key, whole = false }: RunRequest, createNode: CreateNode, listen: TraceListener): Run {
  const { entry } = ALL_STEPS[step - 1]!;
  const end = new EndOfRun(scenario);
  const flood = new Flood(scenario);
  const watch: TraceListener = (event) => {
    flood.listen(event);
    end.listen(event);
    listen(event);
  };
  let simulation: Simulation<Message> | undefined;
  let note: Outcome = {};
  try {
    const { decay } = scenario;
    const written = !asksForVariant(ALL_STEPS[step - 1]!, decay) || hasDecay(createNode, decay);
    if (!written) note = { note: unwrittenNote(decay) };
    const size = { nodes: scenario.nodes, step, fanout: scenario.fanout, keys: scenario.writes.length };
    const polledKey = entry === 'replica' ? (key ?? scenario.writes[0]?.key) : undefined;
    const playing = guarded(size, () => new Simulation(scenario, createNode, watch, polledKey));
    simulation = playing;
    for (;;) {
      const ending = endingOf(playing, scenario, whole ? undefined : end.now);
      if (ending !== undefined) return { ...note, ending };
      reportProgress<RecordJob>({ type: 'playing', round: playing.round + 1 });
      guarded({ ...size, accused: flood.accused.size }, () => playing.playRound());
    }
  } catch (error) {
    // In step 01 the node is ours: the learner has written the function that it asks.
    return { ...note, fault: faultOf(error, simulation, code, entry === 'picker' ? 'selectPeers' : 'handle') };
  }
}

function endingOf({ quiet, round }: Simulation<Message>, { rounds }: Scenario, seen: Ending | undefined): Ending | undefined {
  if (seen !== undefined) return seen;
  if (quiet) return 'quiet';
  return round < rounds ? undefined : 'rounds';
}

/** Writes to standard output at once. A reader that has gone away (`| head`) ends the process quietly. */
function printLine(line: string): void {
  let rest = Buffer.from(`${line}\n`);
  let tries = 0;
  while (rest.length > 0) {
    try {
      rest = rest.subarray(weWait(() => writeSync(1, rest)));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EPIPE') process.exit(READER_GONE);
      if (code !== 'EAGAIN') throw error;
      waitForReader(Math.min(LONGEST_PAUSE, 2 ** tries++));
    }
  }
}

/** In milliseconds. */
const LONGEST_PAUSE = 100;
const NEVER_WOKEN = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/** A reader that takes its time (`| less`) must not use up the time of the code. */
function waitForReader(pause: number): void {
  Atomics.wait(NEVER_WOKEN, 0, 0, pause);
  if (pause === LONGEST_PAUSE) giveTimeBack();
}

/** After a guarded piece, the round around it has its whole time again. */
function giveTimeBack(): void {
  stopIfEndless(1000, () => undefined);
}
