/** The selected node: its state, what can be done to it, and its sequence diagram. */
import { button, el, setText } from '../../../src/canvas/draw/controls.ts';
import { clientWrite, restartNode } from '../../../src/canvas/model/play-command.ts';
import { arrivalsIn } from '../../../src/canvas/model/replay.ts';
import type { NodeId } from '../../../src/gossip/types.ts';
import { isDownIn, toggleNode, type Change } from '../../../src/sim/changes.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import type { CaptionedRow, PageRecording } from '../../protocol.ts';
import { byId, showDialog } from '../dom.ts';
import { renderSequence } from '../sequence.ts';
import type { Stage } from './stage.ts';
import type { StateRow } from '../../../src/canvas/model/diary.ts';
import { stateRows } from './node-state.ts';
import { toScreen, viewOf } from '../../../src/canvas/draw/viewport.ts';
import { subjectOf } from '../../../src/recording/reading.ts';
import { traceBelief } from '../../../src/view/sequence/trace-belief.ts';

/** More peers than this leave no room for labels. */
const MAX_PEERS = 7;
const MAX_ROWS = 40;
/** Between a node and its card, in pixels. It leaves room for the node's number. */
const GAP = 24;

type NodeChange = (scenario: Scenario, node: NodeId, round: number) => Change;

export class Inspector {
  readonly #stage: Stage;
  readonly #inspect: (node: NodeId) => Promise<StateRow[][]>;
  readonly #card = byId('inspector');
  readonly #field = byId<HTMLInputElement>('node');
  readonly #write: HTMLButtonElement;
  readonly #crash: HTMLButtonElement;
  #asked: { recording: PageRecording; node: NodeId; rounds?: StateRow[][] } | undefined;

  constructor(
    stage: Stage,
    changeScenario: (change: (scenario: Scenario, round: number) => Change) => void,
    inspect: (node: NodeId) => Promise<StateRow[][]>,
  ) {
    this.#stage = stage;
    this.#inspect = inspect;
    const action = (label: string, change: NodeChange): HTMLButtonElement =>
      button(label, () => changeScenario((scenario, round) => change(scenario, stage.run!.chosen!, round)));
    this.#write = action('Write', clientWrite);
    this.#crash = action('Crash', toggleNode);
    byId('node-actions').append(this.#write, this.#crash, action('Restart', restartNode));
    byId('node-diagram').onclick = () => this.#showDiagram();
    byId('deselect').onclick = () => this.#close();
    addEventListener('keydown', ({ key, target }) => {
      const isNearby = target === document.body || byId('simulation').contains(target as Node);
      if (key === 'Escape' && isNearby && !this.#card.hidden) this.#close();
    });
    new ResizeObserver(() => this.#place()).observe(stage.network.canvas);
    this.#field.oninput = () => {
      const isNode = this.#field.value !== '' && this.#field.validity.valid;
      stage.select(isNode ? this.#field.valueAsNumber : undefined);
    };
  }

  show(): void {
    const { recording, run } = this.#stage;
    const node = run?.chosen;
    this.#card.hidden = node === undefined;
    if (node !== undefined || document.activeElement !== this.#field) this.#field.value = String(node ?? '');
    if (!recording || !run) return;
    this.#field.max = String(recording.scenario.nodes - 1);
    if (node === undefined) return;
    const isDown = isDownIn(recording.scenario, node, run.now.round + 1);
    setText(this.#crash, isDown ? 'Resume' : 'Crash');
    this.#write.hidden = recording.view === 'calls';
    this.#write.disabled = isDown;
    if (this.#asked?.recording !== recording || this.#asked.node !== node) void this.#loadDetails(recording, node);
    const { round } = run.now;
    const details = this.#asked?.rounds;
    const rows = stateRows(recording, node, round).concat(details ? (details[round] ?? []) : [['Stores', '…']]);
    const cells = rows.map(([label, value]) => el('tr', {}, el('th', { scope: 'row' }, label), el('td', {}, value)));
    byId('node-title').replaceChildren(`Node ${node} `, el('small', {}, `after round ${round}`));
    byId('node-state').replaceChildren(el('tbody', {}, ...cells));
    this.#place();
  }

  /** What a node stores is not in the recording, so the worker repeats the run. */
  async #loadDetails(recording: PageRecording, node: NodeId): Promise<void> {
    this.#asked = { recording, node };
    const asked = this.#asked;
    asked.rounds = await this.#inspect(node).catch(() => []);
    if (asked === this.#asked) this.show();
  }

  /** Puts the card beside its node: outside the network if it fits there, and always within the stage. */
  #place(): void {
    const { run, network, element } = this.#stage;
    if (run?.chosen === undefined) return;
    const bounds = element.getBoundingClientRect();
    const canvas = network.canvas.getBoundingClientRect();
    const view = viewOf(canvas.width, canvas.height, run.places.length);
    const { x, y } = toScreen(view, run.places[run.chosen]!);
    const { offsetWidth: width, offsetHeight: height, style } = this.#card;
    const toLeft = canvas.left - bounds.left + x - view.radius - GAP - width;
    const toRight = canvas.left - bounds.left + x + view.radius + GAP;
    const isLeft = (x < view.centerX && toLeft >= 0) || toRight + width > bounds.width;
    const top = Math.min(canvas.top + y - GAP, canvas.bottom - height) - bounds.top;
    style.setProperty('--left', `${isLeft ? toLeft : toRight}px`);
    style.setProperty('--top', `${Math.max(0, top)}px`);
  }

  #close(): void {
    if (this.#card.contains(document.activeElement)) byId('more').focus({ preventScroll: true });
    this.#stage.select(undefined);
  }

  #showDiagram(): void {
    this.#stage.pause();
    const { recording, run } = this.#stage;
    if (!recording || run?.chosen === undefined) return;
    const { chosen: node, now } = run;
    const subject = subjectOf(recording, recording.frames[now.round]!, undefined);
    const reason = traceBelief(recording, node, now.round, subject);
    const cause = reason
      ? [el('h3', {}, `How does it know that ${reason.belief}?`), ...reason.stories.map(renderSequence)]
      : [];
    const which = recording.isSampled ? 'A sample of its messages' : 'Its messages';
    const messages = [el('h3', {}, `${which} in round ${now.round}`), ...messagesOf(recording, node, now.round)];
    showDialog(`Node ${node}`, ...cause, ...messages);
  }
}

function messagesOf({ frames, isSampled }: PageRecording, node: NodeId, round: number): (HTMLElement | string)[] {
  const flights = arrivalsIn(frames, round, node).map(({ flight }) => flight);
  if (flights.length === 0) return [isSampled ? 'The sample has none.' : 'It sent and received nothing.'];
  const peers = [...new Set(flights.map(({ from, to }) => (from === node ? to : from)))].slice(0, MAX_PEERS);
  const rows = flights
    .filter(({ from, to }) => peers.includes(from) || peers.includes(to))
    .slice(0, MAX_ROWS)
    .map(({ from, to, message, outcome }): CaptionedRow => {
      const fate = outcome === 'under way' ? 'leaves' : 'arrives';
      return { round, from, to, text: message.type, fate: outcome === 'lost' ? 'lost' : fate };
    });
  // With the node in the middle, the arrows are short.
  const diagram = renderSequence({ nodes: peers.toSpliced(Math.floor(peers.length / 2), 0, node), rows });
  return rows.length < flights.length ? [diagram, `${flights.length - rows.length} more are not shown.`] : [diagram];
}
