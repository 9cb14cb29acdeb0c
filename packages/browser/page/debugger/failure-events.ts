/** The events of a failing test or a counterexample, beside the code and the failure's message. */
import { workers } from 'generated:page';
import { button } from '../../../canvas/dom.ts';
import type { NodeHistory } from '../../../../src/recording/events/history.ts';
import { firstFailure, isDone, type StepOutcome, type TestOutcome } from '../../../../src/runner/tests/outcome.ts';
import { hasEvents, replayOfFailure } from '../../../../src/runner/tests/failed-input.ts';
import { keepPlace, moveTo, openFailure } from '../../../../src/playback/events/navigation.ts';
import type { Exploration, Files, RunnerApi } from '../../shared/protocol.ts';
import { byId } from '../dom.ts';
import { on } from '../events.ts';
import { revealPanel, selectPanel, showPane, sidePanel } from '../layout.ts';
import { currentFiles } from '../store.ts';
import { describeError } from '../syntax-error.ts';
import { WorkerClient } from '../worker-client.ts';
import { EventList } from './event-list.ts';

const worker = new WorkerClient<RunnerApi>(workers.runner, 30_000);
const dock = byId('failure-events');
const list = new EventList(showNodes, () => sidePanel() === 'events');

interface Failure {
  /** The panel that reports it. */
  readonly owner: 'tests' | 'lab';
  readonly title: string;
  readonly record: (files: Files) => Promise<Recorded>;
}

interface Recorded {
  readonly histories: readonly NodeHistory[];
  readonly expected: string | undefined;
  /** The search finished, and found no counterexample. */
  readonly isFixed?: boolean;
}

let shown: Failure | undefined;
let wasDone = false;

dock.append(list.element);
byId('close-failure').onclick = leave;
dock.onkeydown = ({ key }) => {
  if (key === 'Escape') leave();
};
on('edited', markOutdated);
on('workReplaced', markOutdated);
on('codeSettled', refresh);

function leave(): void {
  const { owner } = shown!;
  closeFailureEvents();
  showPane('result');
  byId(owner).focus();
}

export function closeFailureEvents(owner = shown?.owner): void {
  if (shown === undefined || owner !== shown.owner) return;
  worker.cancel();
  shown = undefined;
  byId('events-tab').hidden = true;
  if (sidePanel() === 'events') selectPanel('guide');
}

export function openTestEvents(step: number, test: TestOutcome): Promise<void> {
  return open(failureOf(step, test));
}

/** Each edit repeats the search, and `onSearched` receives its result. */
export function openHuntEvents(command: string, onSearched: (result: Exploration) => void): Promise<void> {
  async function record(files: Files): Promise<Recorded> {
    const { histories, expected, exploration } = await worker.call('inspectHunt', files, command);
    onSearched(exploration);
    return { histories, expected, isFixed: exploration.findings?.kind === 'hunt' && !exploration.findings.story };
  }
  return open({ owner: 'lab', title: command, record });
}

function failureOf(step: number, test: TestOutcome): Failure {
  async function record(files: Files): Promise<Recorded> {
    const histories = await worker.call('inspectTest', files, step, test.input!.inspect!);
    return { histories, expected: test.explanation?.expected };
  }
  return { owner: 'tests', title: test.title, record };
}

function open(failure: Failure): Promise<void> {
  byId('events-tab').hidden = false;
  revealPanel('events');
  dock.classList.remove('outdated');
  list.open(undefined, { files: {} });
  list.focus();
  showNodes();
  return show(failure);
}

function markOutdated(): void {
  worker.cancel();
  dock.classList.add('outdated');
}

/** Code that does not compile yet leaves the events in place, marked as outdated. */
function refresh(outcome: StepOutcome): void {
  if (outcome.trouble) return;
  const isNewPass = isDone(outcome) && !wasDone;
  wasDone = isDone(outcome);
  if (shown === undefined) return;
  // A search that finds nothing takes seconds, and a new pass must not wait for it.
  if (shown.owner === 'lab' && !isNewPass) return void show(shown, outcome);
  const failed = firstFailure(outcome);
  if (failed && hasEvents(failed) && replayOfFailure(failed) === undefined)
    return void show(failureOf(outcome.step, failed));
  closeFixed(outcome);
}

/** The failure is gone. If the step passes too, its result and its run take the place of the events. */
function closeFixed(outcome: StepOutcome): void {
  if (isDone(outcome) && sidePanel() === 'events' && shown?.owner === 'lab') selectPanel('tests');
  closeFailureEvents();
}

/** `outcome` is the test result of the edit that led to this recording. */
async function show(failure: Failure, outcome?: StepOutcome): Promise<void> {
  worker.cancel();
  const previous = failure.title === shown?.title ? list.navigation : undefined;
  shown = failure;
  const { signal } = worker;
  const files = currentFiles();
  try {
    const { histories, expected, isFixed } = await failure.record(files);
    if (isFixed && outcome) return closeFixed(outcome);
    const fresh = histories.length === 0 ? undefined : openFailure(histories, expected);
    const navigation = previous && fresh ? keepPlace(previous, fresh) : fresh;
    list.open(navigation, { files }, { why: 'Your current code does not fail in this way.' });
  } catch (error) {
    const why = await describeError(error);
    if (signal.aborted) return;
    list.open(undefined, { files }, { why });
  }
  dock.classList.remove('outdated');
  showNodes();
}

function showNodes(): void {
  const { navigation } = list;
  const hadFocus = byId('failure-nodes').contains(document.activeElement);
  const buttons = (navigation?.histories ?? []).map((history) => {
    const choice = button(`Node ${history.node}`, () => {
      list.show(moveTo(list.navigation!, history, history.focus ?? Infinity));
      showNodes();
    });
    choice.ariaPressed = String(history === navigation!.at?.history);
    return choice;
  });
  const node = navigation?.at?.history.node;
  byId('failure-title').textContent = node === undefined ? 'Events' : `Events of node ${node}`;
  byId('failure-nodes').replaceChildren(...(buttons.length > 1 ? buttons : []));
  if (hadFocus) buttons.find(({ ariaPressed }) => ariaPressed === 'true')?.focus();
}
