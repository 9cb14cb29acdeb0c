/** Draws a decision: a slider for its setting, and a row with twenty runs of the learner's code for each value. */
import { lessons } from 'generated:page';
import { button, el } from '../../../src/browser-viewer/controls.ts';
import { trialRows } from '../../../src/browser-viewer/trials.ts';
import type { DecisionPage, TrialRunner } from '../../../src/learner/model/decision.ts';
import type { Files } from '../../protocol.ts';
import { on } from '../events.ts';
import { currentFiles, isStarter, workOn } from '../store.ts';
import { describeError } from '../syntax-error.ts';
import { CancelledError } from '../worker-client.ts';
import { recorder, renderFigure } from './figure.ts';
import { standingOfStep, writtenSteps } from '../testing.ts';
import { activityStore, addActivity } from '../../record-storage.ts';

const refreshes = new Map<HTMLElement, () => void>();

on('codeSettled', ({ trouble }) => {
  for (const [element, refresh] of refreshes) {
    if (!element.isConnected) refreshes.delete(element);
    else if (trouble === undefined) refresh();
  }
});

/** `onResult` is called whenever the chosen value has all its runs. They run only while the table is in view. */
export function renderDecision(model: DecisionPage, onResult?: () => void): HTMLElement {
  const { title, prompt, options, run } = model.decision;
  const lesson = lessons[Number(run[0]) - 1]!;
  const slider = el('input', { type: 'range', max: String(options.length - 1), 'aria-label': title });
  const label = el('b');
  const table = el('table', { class: 'trial-history' });
  const message = el('p', { role: 'status' });
  const figure = el('div');
  const replay = button('', () => {
    const { args, caption } = model.nextReplay();
    figure.replaceChildren(renderFigure({ args: args.join(' ') }, caption));
    figure.scrollIntoView({ block: 'nearest' });
  });
  const question = el('p', {}, el('strong', {}, `${title[0]!.toUpperCase()}${title.slice(1)}.`), ` ${prompt}`);
  const controls = el('div', { class: 'row' }, slider, label);
  const element = el('div', { class: 'decision' }, question, controls, table, message, replay, figure);
  let running = new AbortController();
  let isVisible = false;

  function select(index: number): void {
    model.select(index);
    figure.replaceChildren();
    isVisible = true;
    refresh();
  }

  function refresh(): void {
    const files = currentFiles();
    running.abort();
    running = new AbortController();
    model.useActivity(activityStore.read());
    model.useCode(writtenSteps()[lesson.number - 1]!.codeId());
    draw();
    if (isVisible) void model.run(runnerOf(model, files, running.signal), running.signal, draw);
  }

  function draw(): void {
    const { index, option, trials } = model;
    const { text, tone } = model.message;
    const isReference = isStarter(lesson, workOn(lesson).source);
    const [headings, ...rows] = trialRows(trials, options);
    for (const [each, row] of rows.entries()) row.onpointerup = () => select(each);
    rows[index]!.ariaCurrent = 'true';
    table.replaceChildren(headings!, ...rows);
    slider.value = String(index);
    slider.setAttribute('aria-valuetext', option.label);
    label.textContent = option.label;
    const said = tone === 'dim' && isReference ? `${text} This is the reference solution.` : text;
    if (message.textContent !== said) message.textContent = said;
    message.className = tone;
    replay.textContent = `Watch ${model.replayLabel}`;
    // A withheld solution has published results, but no code to replay.
    replay.hidden = isReference && lesson.solution === undefined;
    // Runs of the reference solution, or of code that is broken for an experiment, are not the learner's findings.
    const change = model.takeChange(activityStore.read());
    addActivity(standingOfStep(lesson) === 'open' ? { choices: change.choices } : change);
    if (model.hasRuns(option.value)) queueMicrotask(() => onResult?.());
  }

  slider.oninput = () => select(slider.valueAsNumber);
  new IntersectionObserver((entries) => {
    isVisible = entries.at(-1)!.isIntersecting;
    refresh();
  }).observe(element);
  refreshes.set(element, refresh);
  refresh();
  return element;
}

function runnerOf({ decision }: DecisionPage, files: Files, signal: AbortSignal): TrialRunner {
  return {
    async measure(value, seeds, onRun) {
      try {
        for (const seed of seeds) {
          if (!signal.aborted) onRun(await recorder.call('trial', files, decision, value, seed));
        }
      } catch (error) {
        if (!(error instanceof CancelledError)) throw error;
      }
    },
    async explain(args, error) {
      const recording = await recorder.call('play', files, args.join(' ')).catch(() => undefined);
      const { sentence = await describeError(error), place } = recording?.fault ?? {};
      return place === undefined ? sentence : `${sentence} (${place})`;
    },
  };
}
