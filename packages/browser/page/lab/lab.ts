/** The Lab panel, which runs `lab`, `hunt` and `scorecard` in a worker of their own. */
import { workers } from 'generated:page';
import { button, el } from '../../../canvas/dom.ts';
import { isHuntable, demersExperiment, stepsOf, EXPERIMENTS } from '../../../labs/results.ts';
import type { Exploration, Lesson, RunnerApi } from '../../shared/protocol.ts';
import { closeFailureEvents, openHuntEvents } from '../debugger/failure-events.ts';
import { byId, closeDialog } from '../dom.ts';
import { on } from '../events.ts';
import { revealPanel } from '../layout.ts';
import { describeFault, showAuthor } from '../simulation/author.ts';
import { currentFiles } from '../store.ts';
import { WorkerClient } from '../worker-client.ts';
import { renderFindings } from './findings.ts';
import { describeError } from '../syntax-error.ts';

const worker = new WorkerClient<RunnerApi>(workers.runner, 20_000);
const field = byId<HTMLInputElement>('lab-command');
const status = byId('lab-status');
/** Avoids redrawing the results, and losing a text selection, when only the progress has changed. */
let drawn = '';
let shownCommand = '';

export function setUpLab(): void {
  worker.onProgress = (progress) => show(progress as Exploration);
  byId('lab-form').onsubmit = (event) => {
    event.preventDefault();
    void explore(field.value.replace(/^\s*node rumor /, ''));
  };
  byId('lab-cancel').onclick = () => {
    stop('Cancelled.');
    field.focus();
  };
  on('pageClosed', () => worker.cancel());
  on('edited', markOutdated);
  on('workReplaced', markOutdated);
}

/** Offers the commands that apply to this step. */
export function resetLab(lesson: Lesson): void {
  const choices = [demersExperiment(), ...EXPERIMENTS]
    .filter((experiment) => stepsOf(experiment).includes(lesson.number))
    .map(({ name, title }) => ({ title, command: `lab ${name}`.trim() }));
  if (isHuntable(lesson)) choices.push({ title: 'Search for a counterexample', command: `hunt ${lesson.number}` });
  if (lesson.reward === 'scorecard') choices.push({ title: 'Compare with other designs', command: 'scorecard' });
  const buttons = choices.map(({ title, command }) => button(`▶ ${title}`, () => void explore(command), 'choice'));
  byId('lab-choices').replaceChildren(...buttons);
  document.querySelector<HTMLElement>('[data-panel=lab]')!.hidden = choices.length === 0;
  field.value = choices[0]?.command ?? '';
  clear();
  stop('An experiment runs your code many times and measures it.');
}

export async function explore(command: string): Promise<void> {
  closeDialog();
  revealPanel('lab');
  stop('Running…');
  clear();
  field.value = shownCommand = command;
  byId('lab-progress').removeAttribute('value');
  byId('lab-running').hidden = false;
  const { signal } = worker;
  try {
    const result = await worker.call('explore', currentFiles(), command);
    finish(result);
    if (!byId('lab').hidden) byId('lab-form').scrollIntoView({ block: 'start' });
  } catch (error) {
    const message = await describeError(error);
    if (signal.aborted) return;
    stop(message);
    status.className = 'notice';
  }
}

function finish(result: Exploration): void {
  show(result);
  stop(result.fault ? describeFault(result.fault) : 'Finished.');
  status.classList.toggle('notice', result.fault !== undefined);
}

function clear(): void {
  closeFailureEvents('lab');
  drawn = '';
  byId('lab-results').replaceChildren();
}

function stop(message: string): void {
  worker.cancel();
  byId('lab-running').hidden = true;
  status.textContent = message;
  status.className = '';
}

function markOutdated(): void {
  if (drawn === '' && byId('lab-running').hidden) return;
  stop('Your code has changed since these results. Run the command again to update them.');
  status.className = 'notice';
}

function show({ author, share, findings, printed }: Exploration): void {
  byId<HTMLProgressElement>('lab-progress').value = share;
  const content = JSON.stringify([author, findings, printed]);
  if (content === drawn) return;
  drawn = content;
  byId('lab-results').replaceChildren(
    showAuthor(el('p'), author),
    ...(findings?.kind === 'hunt' && findings.story
      ? [button('Show events', () => openHuntEvents(shownCommand, finish))]
      : []),
    ...(findings ? renderFindings(findings) : []),
    ...(printed ? [el('h2', {}, 'Console output'), el('pre', {}, printed)] : []),
  );
}
