/** Plays back a recording with the deck's drawing code. The simulation and the lessons' figures each have a stage. */
import { button, el, setText, prefersStillness } from '../../../canvas/dom.ts';
import {
  heightsSoFar,
  linesOf,
  topOf,
  describeFlight,
  describeConditions,
  stepFrom,
  nextArrival,
  Replay,
  type Playhead,
  type Arrival,
} from '../../../canvas/runs.ts';
import {
  Legend,
  Picture,
  Surface,
  CanvasPlayer,
  NodeNumbers,
  renderCard,
  type Pointed,
} from '../../../canvas/views.ts';
import type { Gain, ViewName } from '../../../../src/recording/recording.ts';
import type { Arrow } from '../../../../src/view/sequence/diagram.ts';
import type { PageRecording } from '../../shared/protocol.ts';
import { describeFault, showAuthor } from './author.ts';
import { summaryOf, VIEWS } from '../../../../src/recording/views/views.ts';
import { isApplication } from '../../../../src/sim/clients/workloads.ts';
import { plural } from '../../../../src/platform/text/line.ts';
import { roundAt } from '../../../../src/recording/warp.ts';
import { isAtEnd, openPlayer, seek, SPEEDS, toggle, withPace, type Player } from '../../../../src/playback/player.ts';
import type { Card } from '../../../../src/recording/cards/card.ts';
import { spotlightCards } from '../../../../src/recording/story/spotlight.ts';
import { asSentence } from '../../../../src/platform/text/sentence.ts';

/** The chart code sizes its labels for a projector. */
const MAX_CARDS = 3;
const CHART_SCALE = 0.5;
const SAMPLED = 'Only a sample of the messages is drawn. The counts include all of them.';

export interface StageOptions extends Pick<Pointed, 'node'> {
  /** Shown while there is nothing else to say. A stage without it, such as a figure's, has no commentary. */
  readonly help?: string;
  /** Without this, dragging does nothing. */
  readonly cut?: Pointed['cut'];
  readonly changeView: (view: ViewName) => void;
  /** Called when the round or the selected node changes, and when the run reaches its end. */
  readonly moved?: () => void;
}

export class Stage {
  readonly element: HTMLElement;
  readonly network = new Surface();
  recording: PageRecording | undefined;
  run: Replay | undefined;
  /** Explains the last action. It stays until the playhead is moved by hand. */
  said = '';
  readonly #options: StageOptions;
  readonly #chart = new Surface();
  readonly #legend = new Legend();
  readonly #counts = el('p', { class: 'counts' });
  readonly #numbers = new NodeNumbers();
  readonly #author = el('p', { hidden: '' });
  readonly #views = el('select', { 'aria-label': 'What the nodes show', hidden: '' });
  readonly #conditions = el('p', { class: 'conditions' });
  readonly #problem = el('p', { class: 'notice', role: 'status' });
  readonly #caption = el('p', { class: 'caption', role: 'status', tabindex: '0' });
  readonly #sentence = el('p', { class: 'sentence', role: 'status' });
  readonly #cards = el('div', { class: 'spotlight', 'aria-hidden': 'true' });
  readonly #speed = el(
    'select',
    { 'aria-label': 'Speed' },
    ...SPEEDS.map((speed) => el('option', { value: String(speed) }, `${speed}×`)),
  );
  readonly #toggle = button('Play', () => this.toggle(), 'toggle primary');
  readonly #slider = el('input', { type: 'range', min: '0', max: '0', 'aria-label': 'Round' });
  readonly #round = el('span', { class: 'round' });
  readonly #player = new CanvasPlayer({
    surfaces: [this.network, this.#chart],
    head: () => this.run?.head,
    advance: (seconds) => this.run!.advance(seconds),
    paint: () => this.#paint(),
    pause: () => this.pause(),
  });
  #picture: Picture | undefined;
  #arrows: readonly Arrow[] = [];
  #reported: readonly unknown[] = [];
  #shownCards = '';

  constructor(options: StageOptions) {
    this.#options = options;
    const network = el('div', { class: 'network' }, this.network.canvas, this.#numbers.element);
    const chart = el('div', { class: 'chart' }, this.#chart.canvas);
    this.element = el(
      'div',
      { class: 'stage' },
      el('div', { class: 'title' }, this.#author, this.#views),
      this.#problem,
      this.#counts,
      network,
      el('div', { class: 'key' }, this.#legend.list, this.#conditions),
      chart,
      this.#cards,
      this.#caption,
      el('div', { class: 'transport' }, this.#sentence, this.#toggle, this.#slider, this.#round, this.#speed),
    );
    this.#caption.hidden = options.help === undefined;
    this.#slider.oninput = () => this.showRound(this.#slider.valueAsNumber);
    this.#speed.value = '1';
    this.#speed.onchange = () => this.#move((player) => ({ ...player, speed: Number(this.#speed.value) }));
    this.#views.onchange = () => options.changeView(this.#views.value as ViewName);
    this.#player.listen({
      places: () => this.run?.places ?? [],
      flights: () => this.#picture?.flightsAt(this.run!.head.position) ?? [],
      cuts: options.cut !== undefined,
      scrollsOnTouch: true,
      node: options.node,
      cut: (line) => options.cut?.(line),
      message: ({ flight }) => this.#move(paused, { flight, position: this.run!.head.position }),
    });
  }

  get isAtEnd(): boolean {
    return this.run !== undefined && isAtEnd(this.run.player);
  }

  /** With `compare`, the chart keeps the curve of the run that is being replaced. */
  show(recording: PageRecording, head: Playhead, { compare = false, isQuick = false } = {}): void {
    const previous = this.run;
    const wanted = recording.node ?? previous?.chosen;
    const chosen = wanted !== undefined && wanted < recording.scenario.nodes ? wanted : undefined;
    const pace = isQuick && chosen === undefined ? 'quick' : paceFor(chosen);
    const player = openPlayer(recording, { pace, speed: Number(this.#speed.value), hasMotion: !prefersStillness() });
    // A learner who prefers reduced motion gets the result, and Play then tells the story in stills.
    const skips = head.playing && !player.hasMotion;
    const start = seek(player, skips ? Infinity : roundAt(head.position).round);
    const run = new Replay({ ...start, isPlaying: head.playing && !skips }, recording.step);
    run.chosen = chosen;
    if (compare && previous !== undefined && this.recording?.view === recording.view) {
      run.earlier = heightsSoFar(new Replay(seek(previous.player, Infinity), recording.step));
    }
    this.recording = recording;
    this.run = run;
    this.#picture = new Picture(run);
    // In an incident, finding the slow node is the exercise.
    this.#picture.marksSlowNodes = recording.hidesCauses !== true;
    this.#picture.showsChosenTraffic = true;
    this.#arrows = [];
    this.#slider.max = String(run.end);
    this.#views.replaceChildren(...recording.views.map((view) => el('option', { value: view }, `Show ${view}`)));
    this.#views.value = recording.view;
    this.#views.hidden = recording.views.length < 2;
    showAuthor(this.#author, recording.author);
    setText(this.#problem, recording.fault ? describeFault(recording.fault) : (recording.note ?? ''));
    this.element.classList.remove('empty', 'loading');
    this.element.classList.toggle('bars', recording.view === 'calls');
    this.element.classList.toggle('application', isApplication(recording.view));
    this.#player.update();
  }

  showProblem(text: string): void {
    setText(this.#problem, text);
  }

  showLoading(): void {
    this.showNothing('Simulating…');
    this.element.classList.add('loading');
  }

  /** Replaces the picture with a message. */
  showNothing(text: string): void {
    this.recording = undefined;
    this.run = undefined;
    this.#picture = undefined;
    this.#views.hidden = true;
    showAuthor(this.#author, undefined);
    setText(this.#problem, text);
    this.element.classList.add('empty');
    this.element.classList.remove('loading');
    this.#options.moved?.();
  }

  toggle(): void {
    this.#move(toggle);
  }

  replay(): void {
    if (!prefersStillness()) this.#move((player) => toggle(seek(player, 0)));
  }

  pause(): void {
    if (this.run?.player.isPlaying) this.#move(paused);
  }

  /** Pauses at the end of `round`, or of the run if that comes first. */
  showRound(round: number): void {
    this.#move((player) => seek(player, round));
  }

  stepRound(direction: 1 | -1): void {
    if (this.run) this.showRound(stepFrom(this.run.head.position, direction));
  }

  showGain(gain: Gain): void {
    const { run } = this;
    if (run === undefined) return;
    run.player = { ...run.player, recording: { ...run.player.recording, gain } };
    this.#paint();
  }

  /** Follows the selected node's messages, or all messages if no node is selected. */
  stepMessage(direction: 1 | -1): void {
    const next = this.run && nextArrival(this.run, direction);
    if (next) this.#move((player) => seek(player, next.round - 1), next);
  }

  select(node: number | undefined): void {
    const { run } = this;
    if (run === undefined) return;
    if (node !== undefined) return this.pointAt(node, run.now.round, []);
    run.chosen = undefined;
    this.#move((player) => withPace(player, paceFor(run.chosen)));
  }

  /** Pauses at the end of `round` with `node` selected, and draws the arrows until the next move. */
  pointAt(node: number, round: number, arrows: readonly Arrow[]): void {
    const { run } = this;
    if (run === undefined) return;
    run.chosen = node;
    this.#move((player) => seek(withPace(player, paceFor(run.chosen)), round), undefined, arrows);
  }

  #move(
    change: (player: Player) => Player,
    message?: Pick<Arrival, 'flight' | 'position'>,
    arrows: readonly Arrow[] = [],
  ): void {
    if (this.run === undefined) return;
    this.run.player = change(this.run.player);
    this.run.message = message;
    this.#arrows = arrows;
    this.said = '';
    this.#player.update();
  }

  #paint(): void {
    const { run, recording } = this;
    const picture = this.#picture;
    if (!run || !recording || !picture) return;
    const { cue } = run;
    const { position, playing } = run.head;
    // The last frame shows the result, which the last round's routine messages would cover.
    const isResting = this.isAtEnd && run.chosen === undefined && run.message === undefined;
    picture.cue = isResting && run.end > 1 && recording.fault === undefined ? { hidesMessages: true } : cue;
    this.element.classList.toggle('telling', playing && run.chosen === undefined);
    // On a phone, the detail would take the network's room.
    const detail = matchMedia('(max-width: 460px)').matches ? undefined : cue.caption?.detail;
    setText(this.#sentence, [cue.caption?.text, detail].filter(Boolean).join(' '));
    this.#showCards(cue.spotlight === undefined ? [] : spotlightCards(recording, cue.spotlight));
    this.#sentence.classList.toggle('past', cue.caption?.isCurrent !== true);
    const { round, phase } = run.now;
    // Between two rounds, the picture shows the conditions of the next one.
    const inEffect = playing || phase < 1 ? round : round + 1;
    this.network.paint((context, width, height) => {
      picture.paintNetwork(context, width, height, position, this.#player.dragged, this.#highlight());
      this.#numbers.show(
        run.places,
        width,
        height,
        run.chosen === undefined ? (cue.spotlight?.moment.nodes ?? []) : [run.chosen],
      );
    });
    this.#chart.paint((context, width, height) => {
      context.scale(CHART_SCALE, CHART_SCALE);
      picture.paintChart(context, width / CHART_SCALE, height / CHART_SCALE, position, { hasKey: false });
    });
    const unit = recording.view === 'beliefs' && topOf(run) !== undefined ? ' (node pairs)' : '';
    const curves = recording.view === 'calls' ? [] : linesOf(run, round);
    const named = curves.map((curve) => ({ ...curve, name: curve.name + unit }));
    const { all } = picture.kindsAt(position);
    const sent = picture.cue === cue ? picture.messagesAt(position) : [];
    this.#legend.show({ all, rare: all }, picture.looksAt(position), sent, named);
    setText(this.#conditions, describeConditions(recording.scenario, inEffect).join('\n'));
    setText(this.#toggle, playing ? 'Pause' : 'Play');
    setText(this.#caption, this.#captionOf(recording));

    const state = [run, round, run.chosen, this.isAtEnd];
    if (state.every((each, index) => each === this.#reported[index])) return;
    this.#reported = state;
    this.network.canvas.ariaLabel = `The network of ${recording.scenario.nodes} nodes in round ${round}`;
    this.#chart.canvas.ariaLabel = recording.view === 'calls' ? 'Picks per node' : picture.curveWords(position);
    this.#counts.replaceChildren(...countsIn(recording, round).map((count) => el('span', {}, `${count} `)));
    this.#slider.value = String(round);
    setText(this.#round, `Round ${round} of ${run.end}`);
    this.#options.moved?.();
  }

  #showCards(cards: readonly Card[]): void {
    const shown = JSON.stringify(cards);
    if (shown === this.#shownCards) return;
    this.#shownCards = shown;
    this.#cards.replaceChildren(...cards.slice(0, MAX_CARDS).map((card) => renderCard(card)));
  }

  #highlight(): Parameters<Picture['paintNetwork']>[5] {
    if (this.run?.message === undefined) return { arrows: this.#arrows };
    const { from, to, outcome } = this.run.message.flight;
    return { arrows: [{ from, to, text: '', fate: outcome === 'lost' ? 'lost' : 'arrives' }] };
  }

  #captionOf(recording: PageRecording): string {
    if (this.run?.message !== undefined) return describeFlight(this.run.message.flight);
    if (this.isAtEnd && recording.fault === undefined) return asSentence(summaryOf(recording));
    return this.said || (recording.isSampled ? SAMPLED : (this.#options.help ?? ''));
  }
}

function countsIn(recording: PageRecording, round: number): string[] {
  const frame = recording.frames[round]!;
  const counts = VIEWS[recording.view].counts(recording, frame);
  if (recording.view !== 'beliefs' || frame.everFalselyDead === 0) return counts;
  const nodes = plural(frame.everFalselyDead, 'live node');
  if (frame.falsePositives === 0)
    return [`no false positives now; earlier in the run, ${nodes} had been declared dead`];
  return [`${counts.join(', ')};`, `${plural(frame.everFalselyDead, 'node')} ever declared dead while up`];
}

function paused(player: Player): Player {
  return { ...player, isPlaying: false };
}

/** A learner who selects a node is studying its traffic in every round, not following the story. */
function paceFor(chosen: number | undefined): Player['pace'] {
  return chosen === undefined ? 'story' : 'steady';
}
