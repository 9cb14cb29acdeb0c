/** The Simulation panel. Each control edits the `play` command, which a worker then runs. */
import { lessons } from 'generated:page';
import { button, el, knobControl, slidersFor, type KnobControl, type Knob } from '../../../canvas/dom.ts';
import { flagValue, SCENARIO_FILE, withFlag, withoutFlags, type PlayCommand } from './play-command.ts';
import type { Playhead } from '../../../canvas/runs.ts';
import { indexOfStep } from '../../../../src/course/content/course-steps.ts';
import { featuredArguments } from '../../../../src/course/content/step-runs.ts';
import type { Spot } from '../../../../src/course/scenario/replay.ts';
import { isCutIn, toggleCut } from '../../../../src/sim/changes.ts';
import { knobRow, type Knobs } from '../../../../src/sim/knobs.ts';
import type { Author, Files, Lesson, Article, PageRecording } from '../../shared/protocol.ts';
import type { EventSource } from '../debugger/event-list.ts';
import { byId, closeDialog, onPress, press, saveFile, showDialog } from '../dom.ts';
import { on } from '../events.ts';
import { revealPanel, sidePanel } from '../layout.ts';
import { linkTo, updateHistory, type LinkedRun } from '../route.ts';
import { changeRun, cutAlong, type ScenarioChange } from './change-run.ts';
import { Inspector } from './inspector.ts';
import { addGain, createRecorder, filesFor } from './recorder.ts';
import { Stage } from './stage.ts';
import type { ViewName } from '../../../../src/recording/recording.ts';
import { plainLines } from '../../../../src/terminal-viewer/plain.ts';
import { isApplication } from '../../../../src/sim/clients/workloads.ts';
import { Incident } from './incident.ts';
import { describeError } from '../syntax-error.ts';
import { isDone, type StepOutcome } from '../../../../src/runner/tests/outcome.ts';

const FROM_THE_START: Playhead = { position: 0, playing: true };

const recorder = createRecorder();
const flags = byId<HTMLInputElement>('flags');
const stage: Stage = new Stage({
  help: matchMedia('(pointer: coarse)').matches
    ? 'Tap a node to inspect it.'
    : 'Click a node to inspect it. Drag across the network to partition it.',
  node: (node) => stage.select(node === stage.run?.chosen ? undefined : node),
  cut: (line) => changeScenario(cutAlong(line, stage.run!)),
  changeView: (wanted) => {
    if (isApplication(wanted)) command = withFlag(command, 'app', wanted);
    else view = wanted;
    void rerun(command, sameMoment());
  },
  moved: showControls,
});
const inspector = new Inspector(stage, changeScenario, eventSource);
let openLesson: Lesson | undefined;
let incident: Incident | undefined;
let command: PlayCommand = { args: '' };
/** The command of the run on screen. */
let recorded = command;
let recordedFiles: Files = {};
let view: ViewName | undefined;
let sliders: { step: number; controls: KnobControl[] } | undefined;
/** The command or the code has changed since the picture was recorded. */
let isStale = true;
let isRecording = false;
/** A pass plays the whole story once per visit, after an edit. */
let autoplay: 'unedited' | 'due' | 'played' = 'unedited';
/** The run after an edit goes quickly to its result, unless the edit brought the first pass. */
let isQuick = false;

export function setUpSimulation(): void {
  byId('stage').append(stage.element);
  stage.element.append(byId('sliders'), byId('run-actions'));
  byId('transcript').before(stepper('Round', 'stepRound'), stepper('Message', 'stepMessage'));
  byId('more').onclick = toggleControls;
  byId('scenario').onsubmit = (event) => {
    event.preventDefault();
    void rerun({ ...command, args: flags.value.replace(/^\s*(node rumor )?play |--plain/g, '').trim() });
  };
  byId('partition').onclick = () => changeScenario(toggleCut);
  byId('reset-run').onclick = () =>
    play(
      incident?.symptom ?? {
        args: featuredArguments(lessons[indexOfStep(stage.recording?.step ?? openLesson!.number)]!),
      },
    );
  byId('share').onclick = share;
  byId('save-scenario').onclick = () => saveFile(SCENARIO_FILE, new Blob([command.file!]));
  byId('transcript').onclick = () => {
    const lines = stage.recording ? plainLines(stage.recording) : [];
    showDialog('The run as text', el('pre', { class: 'line', tabindex: '0' }, lines.join('\n')));
  };
  onPress('code', (code) => {
    const edited = code === 'steps' ? withoutFlags(command, 'code') : withFlag(command, 'code', code);
    void rerun(withoutFlags(edited, 'design'), sameMoment(), { compare: true });
  });
  on('edited', returnToOwnCode);
  on('workReplaced', returnToOwnCode);
  on('edited', () => {
    if (autoplay === 'unedited') autoplay = 'due';
  });
  on('testsStarted', refreshIfShown);
  on('codeSettled', playOnPass);
  on('panelShown', refreshIfShown);
}

function eventSource({ view: shown }: PageRecording): EventSource {
  const files = recordedFiles;
  const { args } = recorded;
  const record: EventSource['record'] = ({ node }) =>
    recorder.call('inspect', files, args, shown, { node, round: inspector.spot?.round });
  return { files, record };
}

function toggleControls(): void {
  const controls = byId('controls');
  controls.hidden = !controls.hidden;
  byId('more').setAttribute('aria-expanded', String(!controls.hidden));
  controls.scrollIntoView({ block: 'nearest' });
}

/** The command to use for a run that the open page quotes. */
export function quotedRun(quoted: PlayCommand): PlayCommand {
  return incident?.onWorkingCode(quoted) ?? quoted;
}

/** Prepares the step's standard run or the incident's symptom, which is recorded when the panel is shown. */
export function resetSimulation(lesson: Lesson, article?: Article): void {
  openLesson = lesson;
  autoplay = 'unedited';
  incident = article && new Incident(article, lesson);
  discardRun();
}

/** Drops the run on screen, and one that is still being recorded, which would put itself in the address. */
export function discardRun(): void {
  recorder.cancel();
  inspector.close();
  command = quotedRun(incident?.symptom ?? { args: featuredArguments(openLesson!) });
  view = undefined;
  isStale = true;
  isRecording = false;
  stage.showLoading();
}

/** Opens the panel with this run. */
export function play({ view: wanted, ...wantedCommand }: LinkedRun): void {
  closeDialog();
  view = wanted as ViewName | undefined;
  inspector.failure = undefined;
  stage.showLoading();
  void rerun(quotedRun(wantedCommand));
  revealPanel('simulation');
}

/** Opens the last events of a test's run: those of the node that it names, or else of the one that failed. */
export function playFailure(run: PlayCommand, expected: string | undefined): void {
  closeDialog();
  view = undefined;
  stage.showLoading();
  inspector.failure = { expected, isOpen: false };
  void rerun(run, undefined, { isFailure: true });
  revealPanel('simulation');
}

/** Opens a node's controls. If the panel already has the cluster of `run`, the learner's changes to it are kept. */
export function controlNode(run: PlayCommand): void {
  const isSameCluster = flagValue(command, 'nodes') === flagValue(run, 'nodes');
  if (stage.run === undefined || !isSameCluster) return play(withFlag(run, 'node', 0));
  stage.select(stage.run.chosen ?? 0);
  revealPanel('simulation');
}

/** A learner who edits code expects to see that code run, even if a lesson asked for the reference. */
function returnToOwnCode(): void {
  if (incident) return;
  recorder.cancel();
  if (flagValue(command, 'code') !== undefined || flagValue(command, 'design') !== undefined) {
    command = withoutFlags(command, 'code', 'design');
    updateAddress();
  }
  isStale = true;
  isRecording = false;
}

function refreshIfShown(): void {
  const isShown = incident !== undefined || sidePanel() === 'simulation';
  if (!isStale || !isShown || document.body.classList.contains('diagnosing')) return;
  void rerun(command, undefined, { spot: inspector.spot });
  isQuick = stage.recording !== undefined;
}

function playOnPass(outcome: StepOutcome): void {
  if (autoplay !== 'due' || !isDone(outcome)) return;
  autoplay = 'played';
  if (sidePanel() !== 'simulation') return;
  refreshIfShown();
  isQuick = false;
  if (!isRecording && inspector.spot === undefined) stage.replay();
}

/** The finished run stays finished, so that a change shows its effect on the outcome. */
function sameMoment(): Playhead {
  const { run } = stage;
  if (run === undefined) return FROM_THE_START;
  return stage.isAtEnd ? { position: Infinity, playing: false } : run.head;
}

interface RerunOptions {
  readonly compare?: boolean;
  readonly said?: string;
  readonly revertOnError?: boolean;
  /** Where to open the run, instead of where its command says. */
  readonly spot?: Spot | undefined;
  readonly isFailure?: boolean;
}

async function rerun(
  wanted: PlayCommand,
  head?: Playhead,
  { compare = false, said = '', revertOnError = false, spot, isFailure = false }: RerunOptions = {},
): Promise<void> {
  recorder.cancel();
  command = flagValue(wanted, 'scenario') === SCENARIO_FILE ? wanted : { args: wanted.args };
  isStale = false;
  isQuick = false;
  isRecording = true;
  flags.value = command.args;
  byId('run-title').textContent = incident?.titleOf(command) ?? '';
  byId('printed').hidden = true;
  byId('simulation').ariaBusy = 'true';
  byId('save-scenario').hidden = command.file === undefined;
  if (stage.recording?.author !== 'goal') showCodeChoice();
  const { signal } = recorder;
  try {
    const files = filesFor(command);
    let recording = { ...(await recorder.call('play', files, command.args, view)), ...spot };
    if (isFailure) {
      const { node, round, fault, frames } = recording;
      recording = { ...recording, node: node ?? fault?.node ?? 0, round: round ?? frames.length - 1 };
    }
    showCodeChoice(recording.author);
    if (incident) recording = { ...recording, hidesCauses: incident.hidesCauses };
    if (incident && recording.author === 'goal') recording = { ...recording, author: 'reference' };
    const requested = recording.round === undefined ? FROM_THE_START : { position: recording.round, playing: false };
    isRecording = false;
    recorded = command;
    recordedFiles = files;
    stage.said = said;
    stage.show(recording, head ?? requested, { compare, isQuick });
    showSliders(lessons[indexOfStep(recording.step)]!);
    updateAddress();
    void addGain(stage, recorder, files, command.args);
  } catch (error) {
    const message = await describeError(error);
    // A refused flag can only be corrected in the command, which is among the controls.
    if (message.startsWith('--') && !revertOnError && byId('controls').hidden) toggleControls();
    if (signal.aborted) return;
    isRecording = false;
    if (revertOnError && stage.recording) {
      // A slider can conflict with the scenario, for example by removing a node that a fault names.
      command = recorded;
      flags.value = command.args;
      showSliders(lessons[indexOfStep(stage.recording.step)]!);
      stage.showProblem(`Not changed. ${message}`);
    } else {
      stage.showNothing(message);
      showCodeChoice();
    }
  }
  byId('simulation').ariaBusy = 'false';
  byId('printed').hidden = !stage.recording?.printed;
  byId('printed').querySelector('pre')!.textContent = stage.recording?.printed ?? '';
}

/** The switch must agree with the picture: an unwritten step runs the reference, whatever the command says. */
function showCodeChoice(author?: Author): void {
  const own = byId('author').querySelector('button')!;
  own.disabled = author === 'goal';
  own.title = own.disabled ? 'Your code runs once you have written a gap' : '';
  const code = own.disabled || author === 'reference' ? 'solutions' : (flagValue(command, 'code') ?? 'steps');
  press('code', author === 'obvious' ? '' : code);
}

/** The run of an incident with a diagnosis names the culprit, and groups pass their address around. */
function updateAddress(): void {
  if (incident === undefined || incident.hidesCauses) updateHistory({}, linkTo({ ...command, view }));
}

function changeScenario(change: ScenarioChange | undefined): void {
  const { recording, run } = stage;
  if (!recording || !run || !change || isRecording) return;
  const { command: edited, scenario, round, said } = changeRun(command, run, change, stage.isAtEnd);
  const isWrite = scenario.writes.length > recording.scenario.writes.length;
  // After a write, the learner wants to see values. They may converge early, which must not shorten the run.
  if (isWrite) view = 'values';
  void rerun(isWrite ? withFlag(edited, 'min-rounds', run.end) : edited, { position: round, playing: true }, { said });
}

function withoutSpot(): PlayCommand {
  return withoutFlags(command, 'round', 'node');
}

function showControls(): void {
  const { recording, run } = stage;
  const isCut = recording && run && isCutIn(recording.scenario, run.now.round + 1);
  byId('partition').textContent = isCut ? 'Heal partition' : 'Partition';
  inspector.show();
}

function showSliders(lesson: Lesson): void {
  if (sliders?.step !== lesson.number) {
    const { featured, others } = slidersFor(lesson);
    const controls = [...featured, ...others].map(sliderFor);
    const elements = controls.map(({ element }) => element);
    byId('sliders').replaceChildren(...elements.slice(0, featured.length));
    byId('other-sliders').replaceChildren(...elements.slice(featured.length));
    sliders = { step: lesson.number, controls };
  }
  for (const control of sliders.controls) control.show(stage.run!.settings);
}

function sliderFor(knob: Knob): KnobControl {
  return knobControl(knob, (value) => {
    const { flag } = knobRow(knob.name as keyof Knobs);
    void rerun(withFlag(withoutSpot(), flag, value), sameMoment(), { compare: true, revertOnError: true });
  });
}

function stepper(label: string, method: 'stepRound' | 'stepMessage'): HTMLElement {
  return el(
    'div',
    { class: 'stepper' },
    button('‹', () => stage[method](-1), '', `Previous ${label.toLowerCase()}`),
    label,
    button('›', () => stage[method](1), '', `Next ${label.toLowerCase()}`),
  );
}

function share(): void {
  stage.pause();
  // A newer command may still be recording.
  let shared = withoutFlags(stage.run === undefined ? command : recorded, 'round', 'node');
  if (stage.run?.chosen !== undefined) shared = withFlag(shared, 'node', stage.run.chosen);
  if (stage.run && stage.run.now.round < stage.run.end) shared = withFlag(shared, 'round', stage.run.now.round);
  const link = el('input', { readonly: '', autofocus: '', 'aria-label': 'Link', value: linkTo({ ...shared, view }) });
  showDialog(
    'Link to this run',
    'The link holds the scenario and the round, but no code. It runs on the code of whoever opens it.',
    el('p', { class: 'row' }, link),
    'In the terminal:',
    el('pre', { class: 'line' }, `node rumor play ${shared.args}`),
  );
  link.select();
}
