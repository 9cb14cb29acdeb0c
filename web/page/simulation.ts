/** Plays back a run that a worker recorded, with the drawing code of the slides. */
import { workers } from 'generated:page';
import { button, el, setText } from '../../src/canvas/draw/controls.ts';
import { heightsSoFar } from '../../src/canvas/draw/curves.ts';
import { Legend } from '../../src/canvas/draw/legend.ts';
import { Picture } from '../../src/canvas/draw/picture.ts';
import { Surface } from '../../src/canvas/draw/surface.ts';
import { Ticker } from '../../src/canvas/draw/ticker.ts';
import { Film } from '../../src/canvas/model/film.ts';
import { places } from '../../src/canvas/model/place.ts';
import { Run } from '../../src/canvas/model/run.ts';
import { readSettings } from '../../src/canvas/model/settings.ts';
import type { Files, Recording, RunnerApi } from '../protocol.ts';
import { byId, closeDialog, showDialog, showPanel } from './dom.ts';
import { currentFiles } from './store.ts';
import { WorkerClient } from './worker-client.ts';

/** The drawing code sizes its labels for a projector. */
const SCALE = 0.55;
const MAX_PLAYBACK_SECONDS = 20;

class RecordedFilm extends Film {
  constructor({ scenario, view, frames, values }: Recording) {
    super({ ...scenario, rounds: frames.length }, view, () => {
      throw new Error('a recording cannot run nodes');
    });
    this.frames.push(...frames);
    this.values.splice(0, Infinity, ...values);
  }

  override get over(): boolean {
    return true;
  }
}

const recorder = new WorkerClient<RunnerApi>(workers.runner, 15_000);
const network = new Surface();
const chart = new Surface();
const legend = new Legend();
const flags = byId<HTMLInputElement>('flags');
const slider = byId<HTMLInputElement>('position');
const ticker = new Ticker((seconds) => {
  shown?.run.advance(seconds);
  paint();
});
let shown: { run: Run; picture: Picture; recording: Recording } | undefined;
let scenarioFiles: Files = {};
let latestRequest = 0;

export function setUpSimulation(): void {
  byId('network').append(network.canvas);
  byId('chart').append(chart.canvas);
  byId('legend').append(legend.list, legend.counts);
  new ResizeObserver(() => {
    network.measureAgain();
    chart.measureAgain();
    paint();
  }).observe(byId('network'));
  byId('scenario').onsubmit = (event) => {
    event.preventDefault();
    void simulate();
  };
  byId('toggle').onclick = () => {
    if (shown?.run.head.playing) shown.run.pause();
    else shown?.run.play();
    ticker.start();
  };
  byId('transcript').onclick = () => {
    const lines = shown?.recording.transcript ?? [];
    showDialog('The run as text', el('pre', { class: 'line', tabindex: '0' }, lines.join('\n')));
  };
  slider.oninput = () => {
    shown?.run.seek(slider.valueAsNumber);
    paint();
  };
}

/** A button for the `play` command in `text`, if it has one. */
export function playButton(text: string, replays: Files = {}): HTMLElement | undefined {
  const args = /node rumor play (\d.*)/.exec(text)?.[1]?.replace(' --plain', '');
  if (args === undefined) return undefined;
  const play = (): void => {
    scenarioFiles = replays;
    flags.value = args;
    closeDialog();
    void simulate();
    byId('simulation').scrollIntoView({ block: 'nearest' });
  };
  return button(`▶ play ${args}`, play, 'play');
}

/** Records and plays the run that the flags field describes. */
export async function simulate(): Promise<void> {
  const request = ++latestRequest;
  showPanel('simulation');
  shown = undefined;
  byId('playback').hidden = true;
  byId('summary').hidden = true;
  setText(byId('simulation-note'), 'Simulating…');
  try {
    const recording = await recorder.call('play', { ...scenarioFiles, ...currentFiles() }, flags.value);
    if (request === latestRequest) show(recording);
  } catch (error) {
    if (request === latestRequest) setText(byId('simulation-note'), `Cannot play: ${(error as Error).message}`);
  }
}

function show(recording: Recording): void {
  const { scenario, step, frames, round, node, fault, usesReference } = recording;
  setText(byId('simulation-note'), fault ?? (usesReference ? 'The reference solution fills your open gaps.' : ''));
  if (frames.length === 0) return;
  const defaults = readSettings({ getAttribute: (name) => (name === 'view' ? recording.view : null) });
  const speed = Math.max(1, frames.length / MAX_PLAYBACK_SECONDS);
  const run = new Run({ ...defaults, ...scenario, step: step.number, node, speed }, heightsSoFar);
  run.film = new RecordedFilm(recording);
  run.places = places(scenario.nodes);
  if (round !== undefined || matchMedia('(prefers-reduced-motion: reduce)').matches) run.seek(round ?? frames.length);
  else run.play();
  shown = { run, picture: new Picture(run), recording };
  setText(byId('summary'), recording.summary);
  byId('summary').hidden = recording.summary === '';
  slider.max = String(frames.length);
  byId('playback').hidden = false;
  ticker.start();
}

function paint(): void {
  if (!shown || byId('simulation').hidden) return ticker.stop();
  const { run, picture } = shown;
  const { position, playing } = run.head;
  if (!playing) ticker.stop();
  network.paint((context, width, height) => {
    context.scale(SCALE, SCALE);
    picture.paintNetwork(context, width / SCALE, height / SCALE, position, undefined);
  });
  chart.paint((context, width, height) => {
    context.scale(SCALE, SCALE);
    picture.paintChart(context, width / SCALE, height / SCALE, position);
  });
  legend.show(picture.kindsAt(position), picture.looksAt(position), run.frame, run.settings);
  network.canvas.ariaLabel = `The network in round ${run.now.round}`;
  chart.canvas.ariaLabel = run.settings.view === 'calls' ? 'Messages per node' : picture.curveWords(position);
  slider.value = String(run.now.round);
  setText(byId('round'), `Round ${run.now.round} of ${run.end}`);
  setText(byId('toggle'), playing ? 'Pause' : 'Play');
}
