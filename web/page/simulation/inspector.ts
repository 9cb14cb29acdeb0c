/** The selected node: its state, what can be done to it, and its sequence diagram. */
import { button, el, setText } from '../../../src/canvas/draw/controls.ts';
import { clientWrite, restartNode } from '../../../src/canvas/model/play-command.ts';
import { arrivalsIn } from '../../../src/canvas/model/replay.ts';
import type { NodeId } from '../../../src/gossip/types.ts';
import { isDownIn, toggleNode, type Change } from '../../../src/sim/changes.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import type { CaptionedRow, NodeReport, PageRecording } from '../../protocol.ts';
import { byId, showDialog } from '../dom.ts';
import { renderSequence } from '../sequence.ts';
import type { Stage } from './stage.ts';

/** More peers than this leave no room for labels. */
const MAX_PEERS = 7;
const MAX_ROWS = 40;

type NodeChange = (scenario: Scenario, node: NodeId, round: number) => Change;

export class Inspector {
  readonly #stage: Stage;
  readonly #inspect: (node: NodeId) => Promise<NodeReport[]>;
  readonly #field = byId<HTMLInputElement>('node');
  readonly #write: HTMLButtonElement;
  readonly #crash: HTMLButtonElement;
  #asked: { recording: PageRecording; node: NodeId; reports: Promise<NodeReport[]> } | undefined;

  constructor(
    stage: Stage,
    changeScenario: (change: (scenario: Scenario, round: number) => Change) => void,
    inspect: (node: NodeId) => Promise<NodeReport[]>,
  ) {
    this.#stage = stage;
    this.#inspect = inspect;
    const action = (label: string, change: NodeChange): HTMLButtonElement =>
      button(label, () => changeScenario((scenario, round) => change(scenario, stage.run!.chosen!, round)));
    this.#write = action('Write', clientWrite);
    this.#crash = action('Crash', toggleNode);
    byId('node-actions').append(
      this.#write,
      this.#crash,
      action('Restart', restartNode),
      button('Sequence diagram', () => void this.#showDiagram()),
      button('Deselect', () => {
        stage.select(undefined);
        this.#field.focus();
      }),
    );
    this.#field.oninput = () => {
      const isNode = this.#field.value !== '' && this.#field.validity.valid;
      stage.select(isNode ? this.#field.valueAsNumber : undefined);
    };
  }

  show(): void {
    const { recording, run } = this.#stage;
    const node = run?.chosen;
    byId('inspector').hidden = node === undefined;
    byId('pointer-help').hidden = node !== undefined;
    if (node !== undefined || document.activeElement !== this.#field) this.#field.value = String(node ?? '');
    if (!recording || !run) return;
    this.#field.max = String(recording.scenario.nodes - 1);
    if (node === undefined) return;
    const isDown = isDownIn(recording.scenario, node, run.now.round + 1);
    setText(this.#crash, isDown ? 'Resume' : 'Crash');
    this.#write.hidden = recording.view === 'calls';
    this.#write.disabled = isDown;
    void this.#showState(recording, node);
  }

  /** Undefined if the selection changed in the meantime. */
  async #report(recording: PageRecording, node: NodeId): Promise<NodeReport | undefined> {
    if (this.#asked?.recording !== recording || this.#asked.node !== node) {
      this.#asked = { recording, node, reports: this.#inspect(node).catch(() => []) };
    }
    const asked = this.#asked;
    const reports = await asked.reports;
    const round = this.#stage.run?.now.round ?? 0;
    return asked === this.#asked ? reports[Math.min(round, reports.length - 1)] : undefined;
  }

  async #showState(recording: PageRecording, node: NodeId): Promise<void> {
    const report = await this.#report(recording, node);
    if (report === undefined) return;
    const title = el('h2', {}, `Node ${node} after round ${this.#stage.run?.now.round}`);
    byId('node-state').replaceChildren(title, ...report.lines.map((line) => el('p', {}, line)));
  }

  async #showDiagram(): Promise<void> {
    this.#stage.pause();
    const { recording, run } = this.#stage;
    if (!recording || run?.chosen === undefined) return;
    const { chosen: node, now } = run;
    const { reason } = (await this.#report(recording, node)) ?? {};
    const cause = reason
      ? [el('h3', {}, `How does it know that ${reason.belief}?`), ...reason.stories.map(renderSequence)]
      : [];
    const messages = [el('h3', {}, `Its messages in round ${now.round}`), ...messagesOf(recording, node, now.round)];
    showDialog(`Node ${node}`, ...cause, ...messages);
  }
}

function messagesOf({ frames }: PageRecording, node: NodeId, round: number): (HTMLElement | string)[] {
  const flights = arrivalsIn(frames, round, node).map(({ flight }) => flight);
  if (flights.length === 0) return ['It sent and received nothing.'];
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
