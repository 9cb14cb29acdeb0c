/** The lesson's experiment on a passing step: a prediction, the run, what happened, and why. */
import type { Figure } from '../../course/claims/measures.ts';
import { conclude, type Conclusion, type Prediction } from '../../course/claims/prediction.ts';
import { labeledAnswer, LETTERS } from '../../course/content/questions.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import { join, line } from '../../platform/text/line.ts';
import { plainStory } from '../../terminal-viewer/plain.ts';
import { textBlock, type Block, type Priority, type TextBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Session, type Shortcut, type Viewport } from '../session/page.ts';
import { pictureBlock } from '../screen/picture.ts';
import type { WatchState } from '../session/state.ts';
import { withFinished } from '../../learner/model/flow.ts';
import { optionLines } from './question.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Measurement } from '../../runner/claims/measure.ts';
import { filmWorthShowing } from '../../runner/recording/show-run.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { isAtEnd, seek } from '../../playback/player.ts';
import { detourShortcut, experimentPage } from '../actions/next.ts';
import { viewRun } from '../actions/view-run.ts';

/** A low window shows a longer question without its introduction. */
const QUESTION_ROWS = 2;
const VIEW = 'rewind or change faults';

export function showPrediction(session: Session): void {
  const experiment = session.state.flow.experiment as Prediction;
  session.show(predictionPage(experiment));
  // The run is recorded while the learner reads the question.
  session.request({ run: () => session.host.record(requestFor(experiment, session.state)) });
}

function requestFor({ run }: Pick<Prediction, 'run'>, { code }: WatchState): RunRequest {
  return runForArguments(run, code).request;
}

function predictionPage(experiment: Prediction): Page {
  const { title, question } = experiment;
  const predict = pageKey(LETTERS, 'predict', (session, key) => new ExperimentRun(session, experiment, key).start());
  return experimentPage([predict], (_state, { columns }) => [
    { priority: 'normal', lines: [line(`  Experiment: ${title}`, 'good')] },
    textBlock([line(`  ${question.text}`, 'bold')]),
    { priority: 'low', lines: [[]] },
    { priority: 'essential', lines: optionLines(question, columns) },
  ]);
}

/** The pages that follow a prediction. Ten rows cannot hold the picture and the explanation, so each has its own. */
class ExperimentRun {
  readonly #session: Session;
  readonly #experiment: Prediction;
  readonly #prediction: string;
  /** Undefined until the run has been measured. */
  #conclusion: Conclusion | undefined;
  #isSkipped = false;

  constructor(session: Session, experiment: Prediction, prediction: string) {
    this.#session = session;
    this.#experiment = experiment;
    this.#prediction = prediction;
  }

  start(): void {
    const session = this.#session;
    session.dispatch({ type: 'recorded', run: 'experiment', recording: undefined });
    session.show(this.#runningPage());
    const show = session.whileCurrent((recording: Recording | undefined) =>
      session.dispatch({ type: 'recorded', run: 'experiment', recording }),
    );
    session.request({
      run: async (signal) => {
        const run = await session.host.record(requestFor(this.#experiment, session.state), show);
        show(filmWorthShowing(run));
        const measurement = run.fault === undefined ? await this.#measure(signal) : { fault: run.fault.sentence };
        return { measurement, place: run.fault?.place };
      },
      onDone: ({ measurement, place }) => this.#conclude(measurement, place),
    });
  }

  #conclude(measurement: Measurement, place: string | undefined): void {
    const session = this.#session;
    if ('fault' in measurement) return session.show(this.#failurePage(measurement.fault, place));
    this.#conclusion = conclude(this.#experiment, this.#prediction, measurement.figures);
    if (session.host.plain) {
      this.#finish();
      return session.show(this.#explanationPage(this.#conclusion));
    }
    const hasEnded = ({ findings }: WatchState): boolean => {
      const player = findings.players?.experiment;
      return this.#isSkipped || player === undefined || isAtEnd(player);
    };
    session.when(hasEnded, () => this.#showResult());
  }

  async #measure(signal: AbortSignal): Promise<Measurement> {
    const { host, state } = this.#session;
    const figures: Figure[] = [];
    for (const run of this.#experiment.measurements) {
      signal.throwIfAborted();
      const measurement = (await host.measure([requestFor(run, state)], run.readings, signal))[0]!;
      if ('fault' in measurement) return measurement;
      figures.push(...measurement.figures);
    }
    return { figures };
  }

  /** Rests on the round that the question asked about. The result follows once the run has been measured. */
  #showResult(): void {
    this.#isSkipped = true;
    if (this.#conclusion !== undefined) {
      this.#session.show(this.#resultPage(this.#conclusion));
      this.#finish();
    }
    const player = this.#session.state.findings.players?.experiment;
    if (player === undefined) return;
    this.#session.dispatch({
      type: 'played',
      run: 'experiment',
      player: seek(player, this.#experiment.round ?? Infinity),
    });
  }

  #finish(): void {
    this.#session.dispatch({ type: 'flow', flow: withFinished(this.#session.state.flow, this.#experiment) });
  }

  #runningPage(): Page {
    const { question } = this.#experiment;
    const prediction = line(`  You predicted ${labeledAnswer(question, this.#prediction)}.`);
    const bindings = [
      pageKey(['return'], this.#session.host.plain ? undefined : 'skip to the result', () => this.#showResult()),
      // A repeated answer must not start the catch-up or another experiment.
      pageKey(LETTERS, undefined, () => undefined),
      this.#viewKey(undefined),
    ];
    return experimentPage(bindings, (state, viewport) => {
      const whole = wrap(`  ${question.text}`, viewport.columns);
      const isTooLong = viewport.compact && whole.length > QUESTION_ROWS;
      const asked = isTooLong ? [`  ${question.text.split(/(?<=\.) /).at(-1)}`] : whole;
      const lines = viewport.plain ? [] : asked.map((text) => line(text, 'good'));
      return [textBlock(viewport.compact ? lines : [...lines, prediction]), ...runBlocks(state, viewport, 'essential')];
    });
  }

  #resultPage(conclusion: Conclusion): Page {
    return experimentPage(
      [pageKey(['return'], 'why?', (session) => session.show(this.#explanationPage(conclusion))), this.#viewKey(VIEW)],
      (state, viewport) => [resultBlock(conclusion), ...runBlocks(state, viewport, 'essential')],
    );
  }

  #explanationPage(conclusion: Conclusion): Page {
    return experimentPage([detourShortcut, this.#viewKey(VIEW)], (state, viewport) => {
      const recording = state.findings.players?.experiment?.recording;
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
    return experimentPage([this.#viewKey('view the run')], () => [textBlock(lines)]);
  }

  #viewKey(label: string | undefined): Shortcut {
    return pageKey(['v'], label, (session) => {
      const spot = { round: this.#experiment.round ?? Infinity };
      viewRun(session, () => ({ request: requestFor(this.#experiment, session.state), spot, which: 'experiment' }));
    });
  }
}

function resultBlock({ result }: Conclusion): TextBlock {
  return textBlock([line(`  ${result}`, 'bold')]);
}

function runBlocks(state: WatchState, viewport: Viewport, priority: Priority): Block[] {
  if (viewport.plain) return [];
  const picture = pictureBlock(state, viewport, priority, 'experiment');
  return picture === undefined ? [] : [picture];
}
