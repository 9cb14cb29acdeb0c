import { Film } from '../../src/canvas/model/film.ts';
import type { Step } from '../../src/course/content/steps.ts';
import type { CreateNode } from '../../src/gossip/types.ts';
import { withoutWorld } from '../../src/host/node/forbid-globals.ts';
import { EndOfRun } from '../../src/runner/playback/end-of-run.ts';
import type { Scenario } from '../../src/sim/scenario.ts';
import { FilmMaker } from '../../src/view/film/film-maker.ts';
import { plainLines } from '../../src/view/plain.ts';
import { topicFor, writesSeveralValues } from '../../src/view/topics/topics.ts';
import { beat } from '../platform/heartbeat.ts';
import { stopIfEndless } from '../platform/loop-limit.ts';
import type { Recording } from '../protocol.ts';

const ROUND_LIMIT_MS = 20_000;
/** A recording is copied to the page, which must stay responsive. */
const MAX_MESSAGES = 100_000;

/** Records one run both for the canvas and as text. It ends in the same round as in the terminal. */
export function record(
  step: Step,
  scenario: Scenario,
  createNode: CreateNode,
): Pick<Recording, 'view' | 'frames' | 'values' | 'fault' | 'transcript' | 'summary'> {
  const topic = topicFor(step.topic, scenario);
  const textMaker = new FilmMaker(scenario, topic, step.title);
  const end = new EndOfRun(scenario);
  // The canvas cannot show values and membership together.
  const view = step.topic !== 'calls' && writesSeveralValues(scenario) ? 'values' : step.topic;
  const film = new Film(scenario, view, createNode, (event) => {
    end.listen(event);
    textMaker.listen(event);
  });
  let messages = 0;
  while (messages <= MAX_MESSAGES && !guarded(() => film.over) && end.now === undefined) {
    beat('round');
    guarded(() => film.record(film.frames.length + 1));
    messages += film.frames.at(-1)!.flights.length;
  }
  const isTooLarge = messages > MAX_MESSAGES;
  const frames = isTooLarge ? film.frames.slice(0, -1) : film.frames;
  const fault = isTooLarge ? `Stopped after round ${frames.length}: too many messages to draw.` : film.fault;
  const ending = end.now ?? (frames.length < scenario.rounds ? 'quiet' : 'rounds');
  const text = { ...textMaker.finish(undefined), ending: fault === undefined ? ending : undefined };
  const summary = fault === undefined ? topic.summary(text, text.frames.at(-1)!) : '';
  return { view, frames, values: film.values, fault, transcript: plainLines(text), summary };
}

/** Runs learner code with a loop limit, and without clocks or unseeded randomness. */
export function guarded<T>(body: () => T): T {
  return stopIfEndless(ROUND_LIMIT_MS, () => withoutWorld(body));
}
