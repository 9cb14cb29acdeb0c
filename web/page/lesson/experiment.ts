/** A question beside its network, then the run, and at its end what happened. */
import { button, el } from '../../../src/browser-viewer/controls.ts';
import { isDecision } from '../../../src/course/claims/decision.ts';
import type { Experiment } from '../../../src/course/content/experiments.ts';
import type { Prediction } from '../../../src/course/claims/prediction.ts';
import { concludeFinale, FINALE } from '../../../src/course/content/finale.ts';
import type { Files, PageRecording } from '../../protocol.ts';
import { createRecorder } from '../simulation/recorder.ts';
import { ConcludedRun } from './concluded-run.ts';
import { renderDecision } from './decision.ts';
import { decisionPageOf } from './decision-store.ts';

const LETTERS = 'abc';
const recorder = createRecorder();

export function renderExperiment(experiment: Experiment): HTMLElement[] {
  return isDecision(experiment) ? [renderDecision(decisionPageOf(experiment))] : renderPrediction(experiment);
}

/** `onFinished` is called once the learner has seen the result. */
export function renderPrediction(experiment: Prediction, onFinished?: () => void): HTMLElement[] {
  const { title, question, round } = experiment;
  let prediction = '';
  const run = new ConcludedRun({ args: experiment.run.join(' ') }, { round, conclude });
  const prompt = el('p', {}, el('strong', {}, `Experiment: ${title}.`), ` ${question.text}`);
  const labels = question.answers.map((answer, index) => `${LETTERS[index]}) ${answer}`);
  const buttons = labels.map((label, index) => button(label, () => predict(LETTERS[index]!)));
  const answers = el('div', { class: 'answers', role: 'group', 'aria-label': question.text }, ...buttons);

  function predict(letter: string): void {
    prediction = letter;
    answers.hidden = true;
    run.figure.caption.textContent = `You predicted ${labels[LETTERS.indexOf(letter)]}.`;
    run.start();
    // The question stays in view above its run.
    prompt.scrollIntoView();
  }

  async function conclude(files: Files): Promise<(Node | string)[]> {
    const conclusion = await recorder.call('conclude', files, experiment, prediction);
    onFinished?.();
    return [el('strong', {}, conclusion.result), ` ${conclusion.verdict} ${conclusion.explanation}`];
  }

  return [prompt, answers, run.figure.element, run.conclusion];
}

export function renderFinale(): HTMLElement {
  async function conclude(files: Files, recording: PageRecording): Promise<Node[]> {
    const baseline = await recorder.call('play', files, FINALE.baseline);
    return [el('strong', {}, concludeFinale(recording, baseline))];
  }
  const run = new ConcludedRun({ args: FINALE.run }, { conclude });
  run.start();
  return el('div', { class: 'experiment' }, el('p', {}, FINALE.setting), run.figure.element, run.conclusion);
}
