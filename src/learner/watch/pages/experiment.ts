/** The lesson's experiment on a passing step: a prediction, the run, what happened, and why. */
import { conclude, type Conclusion, type Experiment } from '../../../course/content/experiments.ts';
import { labeledAnswer, LETTERS } from '../../../course/content/questions.ts';
import { runForArguments, type RunRequest } from '../../../course/scenario/wanted-run.ts';
import { join, line, type Line } from '../../../terminal/line.ts';
import { plainStory } from '../../../view/plain.ts';
import { textBlock, type Block, type Priority, type TextBlock } from '../layout.ts';
import type { Page, Session, Shortcut, Viewport } from '../page.ts';
import { pictureBlock } from '../picture.ts';
import { isPassing, type Findings, type WatchState } from '../state.ts';
import { optionLines } from './question.ts';

const KEY = 'b';
const NEXT_STEP = 'n next step';
const VIEW = 'v rewind or change faults';

/** Comes first in the menu until the learner has tried each of the step's experiments. */
export const experimentShortcut: Shortcut = {
  key: KEY,
  help: 'break it: predict, then run a fault',
  isAvailable: (state) => untriedExperiment(state) !== undefined,
  label: () => 'break it',
  isHighlighted: true,
  run: openExperiment,
};

export const repeatExperimentShortcut: Shortcut = {
  ...experimentShortcut,
  isAvailable: (state) => isPassing(state) && experimentsIn(state).length > 0,
  isHighlighted: false,
};

export function experimentOfferLines(state: WatchState): Line[] {
  const experiment = untriedExperiment(state);
  return experiment === undefined ? [] : [line(`  Now break it: press ${KEY} to ${experiment.title}.`, 'good')];
}

function experimentsIn({ lesson }: WatchState): readonly Experiment[] {
  return lesson.experiments ?? [];
}

function untriedExperiment(state: WatchState): Experiment | undefined {
  return isPassing(state) ? experimentsIn(state)[state.experimentsTried ?? 0] : undefined;
}

function openExperiment(session: Session): void {
  const all = experimentsIn(session.state);
  const experiment = all[(session.state.experimentsTried ?? 0) % all.length]!;
  session.show(predictionPage(experiment));
  // The run is recorded while the learner reads the question.
  session.host.request(async (signal) => {
    await session.host.record(requestFor(experiment, session.state), signal);
  });
}

function requestFor({ run }: Experiment, { code }: WatchState): RunRequest {
  return runForArguments(run, code).request;
}

/** An experiment is about the code that passed, so a save or a failure ends it. */
function staysOpen(state: WatchState): boolean {
  return isPassing(state) && !state.tests.isRunning;
}

function predictionPage(experiment: Experiment): Page {
  const { title, question } = experiment;
  return {
    menu: ['a/b/c predict', NEXT_STEP],
    isModal: true,
    staysOpen,
    content: (_state, { columns }) => [
      { priority: 'normal', lines: [line(`  Experiment: ${title}`, 'good')] },
      textBlock([line(`  ${question.text}`, 'bold')]),
      { priority: 'low', lines: [[]] },
      { priority: 'essential', lines: optionLines(question, columns) },
    ],
    onKey(key, session) {
      if (key === 'q') session.show(undefined);
      else if (LETTERS.includes(key)) new ExperimentRun(session, experiment, key).start();
      else return false;
      return true;
    },
  };
}

/** The pages that follow a prediction. Ten rows cannot hold the picture and the explanation, so each has its own. */
class ExperimentRun {
  readonly #session: Session;
  readonly #experiment: Experiment;
  readonly #prediction: string;
  readonly #playback = new AbortController();

  constructor(session: Session, experiment: Experiment, prediction: string) {
    this.#session = session;
    this.#experiment = experiment;
    this.#prediction = prediction;
  }

  start(): void {
    const page = this.#runningPage();
    this.#session.dispatch({ type: 'predicted' });
    this.#session.show(page);
    this.#session.host.request((signal) => this.#run(page, signal));
  }

  async #run(page: Page, signal: AbortSignal): Promise<void> {
    const session = this.#session;
    const { host } = session;
    const request = requestFor(this.#experiment, session.state);
    const report = (findings: Findings): void => {
      if (session.page === page) this.#update(findings);
      else this.#playback.abort();
    };
    const run = await host.record(request, signal);
    const [measurement] = await Promise.all([
      run.fault === undefined
        ? host.measure(request, this.#experiment.readings, signal)
        : { fault: run.fault.sentence },
      host.play(run, report, AbortSignal.any([signal, this.#playback.signal])),
    ]);
    if (signal.aborted || session.page !== page) return;
    if ('fault' in measurement) return session.show(this.#failurePage(measurement.fault, run.fault?.place));
    this.#update({ frame: this.#experiment.round ?? Infinity });
    const conclusion = conclude(this.#experiment, this.#prediction, measurement.figures);
    session.show(host.plain ? this.#explanationPage(conclusion) : this.#resultPage(conclusion));
  }

  #update(findings: Findings): void {
    const experiment = { ...this.#session.state.findings.experiment, ...findings };
    this.#session.dispatch({ type: 'found', findings: { experiment } });
  }

  #runningPage(): Page {
    const { title, question } = this.#experiment;
    const lines = [
      line(`  Experiment: ${title}`, 'good'),
      line(`  You predicted ${labeledAnswer(question, this.#prediction)}.`),
    ];
    const skip = (): void => this.#playback.abort();
    return this.#page(
      this.#session.host.plain ? [] : ['enter skip to the result'],
      (state, viewport) => [textBlock(lines), ...runBlocks(state, viewport, 'essential')],
      // A repeated answer must not start the catch-up or another experiment.
      { return: skip, b: () => undefined, c: () => undefined },
    );
  }

  #resultPage(conclusion: Conclusion): Page {
    return this.#page(
      ['enter why?', VIEW],
      (state, viewport) => [resultBlock(conclusion), ...runBlocks(state, viewport, 'essential')],
      { return: () => this.#session.show(this.#explanationPage(conclusion)) },
    );
  }

  #explanationPage(conclusion: Conclusion): Page {
    const hasNext = untriedExperiment(this.#session.state) !== undefined;
    return this.#page([...(hasNext ? [`${KEY} next experiment`] : []), VIEW], (state, viewport) => {
      const recording = state.findings.experiment?.simulation?.recording;
      const story = viewport.plain && recording !== undefined ? plainStory(recording) : [];
      return [
        textBlock(story.map((text) => line(text))),
        resultBlock(conclusion),
        { priority: 'normal', lines: [[]] },
        textBlock([line(`  ${conclusion.verdict}`, 'bold')]),
        textBlock([line(`  ${conclusion.explanation}`)]),
        ...(viewport.compact ? [] : runBlocks(state, viewport, 'low')),
      ];
    });
  }

  #failurePage(sentence: string, place?: string): Page {
    const lines = [
      line('  Your code passes its tests, but failed in this experiment:', 'bad'),
      line(`    ${sentence}`),
      ...(place === undefined ? [] : [join(line('    at '), line(place, 'place'))]),
    ];
    return this.#page(['v view the run'], () => [textBlock(lines)]);
  }

  #page(menu: readonly string[], content: Page['content'], actions: Readonly<Record<string, () => void>> = {}): Page {
    const view = (): void => {
      const { host, state } = this.#session;
      const spot = { round: this.#experiment.round ?? Infinity };
      void host.view(() => ({ request: requestFor(this.#experiment, state), spot, which: 'experiment' }), 'experiment');
    };
    const keys = new Map(Object.entries({ v: view, q: () => this.#session.show(undefined), ...actions }));
    return {
      menu: [...menu, NEXT_STEP],
      isModal: true,
      staysOpen,
      content,
      onKey(key) {
        keys.get(key)?.();
        return keys.has(key);
      },
    };
  }
}

function resultBlock({ result }: Conclusion): TextBlock {
  return textBlock([line(`  ${result}`, 'bold')]);
}

function runBlocks(state: WatchState, viewport: Viewport, priority: Priority): Block[] {
  if (viewport.plain) return [];
  const picture = pictureBlock({ ...state, findings: state.findings.experiment ?? {} }, viewport, priority);
  return picture === undefined ? [] : [picture];
}
