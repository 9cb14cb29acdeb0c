/** The selected node, docked below the network: its beliefs, its events, and what can be done to it. */
import { numberField, readField, button, el, setText } from '../../../canvas/dom.ts';
import { chainTo, arrivalsIn } from '../../../canvas/runs.ts';
import { clientWrite, restartNode } from './play-command.ts';
import type { NodeId } from '../../../../src/gossip/types.ts';
import type { NodeEvent } from '../../../../src/recording/events/history.ts';
import { isDownIn, toggleNode, type Change } from '../../../../src/sim/changes.ts';
import type { Scenario } from '../../../../src/sim/scenario.ts';
import { currentEvent, goTo, openRun } from '../../../../src/playback/events/navigation.ts';
import { defaultSubject } from '../../../../src/view/explain-belief.ts';
import type { Arrow } from '../../../../src/view/sequence/diagram.ts';
import type { Row } from '../../../../src/view/sequence/diagram.ts';
import { traceBelief } from '../../../../src/view/sequence/trace-belief.ts';
import type { PageRecording } from '../../shared/protocol.ts';
import { EventList, type EventSource } from '../debugger/event-list.ts';
import { byId, showDialog } from '../dom.ts';
import { emit } from '../events.ts';
import { sidePanel } from '../layout.ts';
import { renderSequence } from '../sequence.ts';
import { stateRows, type StateRow } from './node-state.ts';
import type { Stage } from './stage.ts';
import { asSentence } from '../../../../src/platform/text/sentence.ts';

/** More peers than this leave no room for labels. */
const MAX_PEERS = 7;
const MAX_ROWS = 40;

type NodeChange = (scenario: Scenario, node: NodeId, round: number) => Change;

export class Inspector {
  /** What is being inspected. It outlasts code that does not compile, so that the page stays still during an edit. */
  spot: { readonly node: NodeId; readonly round: number } | undefined;
  /** Set while the run is a failing test's. Its events open where the test failed, and take the focus. */
  failure: { readonly expected: string | undefined; isOpen: boolean } | undefined;
  readonly #stage: Stage;
  readonly #sourceOf: (recording: PageRecording) => EventSource;
  readonly #dock = byId('inspector');
  readonly #field = numberField(byId<HTMLInputElement>('node'));
  readonly #events = new EventList(
    () => this.#followEvent(),
    () => !this.#dock.hidden && sidePanel() === 'simulation',
  );
  readonly #write: HTMLButtonElement;
  readonly #crash: HTMLButtonElement;
  #recording: PageRecording | undefined;
  /** The belief whose path is drawn. */
  #subject: NodeId | undefined;

  constructor(
    stage: Stage,
    changeScenario: (change: (scenario: Scenario, round: number) => Change) => void,
    sourceOf: (recording: PageRecording) => EventSource,
  ) {
    this.#stage = stage;
    this.#sourceOf = sourceOf;
    const action = (label: string, change: NodeChange): HTMLButtonElement =>
      button(label, () => changeScenario((scenario, round) => change(scenario, stage.run!.chosen!, round)));
    this.#write = action('Write', clientWrite);
    this.#crash = action('Crash', toggleNode);
    byId('node-actions').append(this.#write, this.#crash, action('Restart', restartNode));
    this.#dock.append(this.#events.element);
    byId('node-diagram').onclick = () => this.#showDiagram();
    byId('deselect').onclick = () => this.close();
    addEventListener('keydown', ({ key, target }) => {
      const isNearby = target === document.body || byId('run').contains(target as Node);
      if (key === 'Escape' && isNearby && this.#dock.offsetParent !== null) this.close();
    });
    this.#field.oninput = () => {
      const node = readField(this.#field);
      stage.select(Number.isNaN(node) ? undefined : node);
    };
    this.#field.onchange = () => this.#field.value === '' || this.#field.reportValidity();
  }

  /** Call this when the stage's run, round or node has changed. */
  show(): void {
    const { recording, run } = this.#stage;
    this.#dock.classList.toggle('outdated', !recording);
    if (!recording || !run) return;
    const { chosen: node, now } = run;
    this.spot = node === undefined ? undefined : { node, round: now.round };
    this.#subject = undefined;
    this.#setOpen(node !== undefined);
    if (node !== undefined || document.activeElement !== this.#field) this.#field.value = String(node ?? '');
    this.#field.max = String(recording.scenario.nodes - 1);
    if (node === undefined) return;
    const isDown = isDownIn(recording.scenario, node, now.round + 1);
    setText(this.#crash, isDown ? 'Resume' : 'Crash');
    this.#write.hidden = recording.view === 'calls';
    this.#write.disabled = isDown;
    const rows = stateRows(recording, node, now.round).map((row) => this.#renderRow(row));
    byId('node-title').replaceChildren(`Node ${node} `, el('small', {}, `after round ${now.round}`));
    byId('node-state').replaceChildren(el('tbody', {}, ...rows));
    this.#showEvents(recording, node, now.round);
  }

  close(): void {
    if (this.#dock.contains(document.activeElement)) byId('more').focus({ preventScroll: true });
    this.spot = undefined;
    this.failure = undefined;
    this.#setOpen(false);
    this.#stage.select(undefined);
  }

  #setOpen(isOpen: boolean): void {
    if (this.#dock.hidden !== isOpen) return;
    this.#dock.hidden = !isOpen;
    emit('dockChanged');
  }

  /** Events are not in the recording, so the worker repeats the run once for each node. */
  #showEvents(recording: PageRecording, node: NodeId, round: number): void {
    const { navigation } = this.#events;
    if (recording !== this.#recording || navigation === undefined) {
      this.#recording = recording;
      const previous = navigation?.at?.history.node === node ? navigation.at : undefined;
      const skip = previous?.history.events.slice(0, previous.index).filter((event) => event.round === round).length;
      const { failure } = this;
      const isLast = failure?.isOpen === false;
      const filter = previous && !isLast ? navigation?.filter : undefined;
      const fresh = { ...openRun({ node, round, skip, isLast }), filter, expected: failure?.expected };
      // The failure may be about an earlier round, to which the picture then moves.
      this.#events.open(fresh, this.#sourceOf(recording), { reportsMove: isLast });
      if (isLast) {
        failure.isOpen = true;
        this.#events.focus();
      }
    } else if (
      navigation.pending ||
      navigation.at?.history.node !== node ||
      currentEvent(navigation)?.round !== round
    ) {
      this.#events.show(goTo(navigation, { node, round }));
    }
  }

  #followEvent(): void {
    const { navigation } = this.#events;
    const event = navigation && currentEvent(navigation);
    if (event === undefined) return;
    const { node } = navigation!.at!.history;
    this.#stage.pointAt(node, event.round, arrowsOf(node, event));
  }

  #renderRow([label, value, subject]: StateRow): HTMLElement {
    const cell = el('td', {}, value);
    if (subject !== undefined) {
      const why = button('Why?', () => this.#drawPath(subject, cell), 'link', `Why? ${label}`);
      cell.append(' ', why);
    }
    return el('tr', {}, el('th', { scope: 'row' }, label), cell);
  }

  #drawPath(subject: NodeId, cell: HTMLElement): void {
    const { recording, run } = this.#stage;
    if (!recording || run?.chosen === undefined) return;
    const { chosen: node, now } = run;
    const { arrows, origin } = chainTo(recording, node, now.round, subject);
    this.#stage.pointAt(node, now.round, arrows);
    this.#subject = subject;
    const gossip = arrows.filter(({ probe }) => probe === undefined);
    const path = gossip.length === 0 ? '' : `Path: ${[gossip[0]!.from, ...gossip.map(({ to }) => to)].join(' → ')}. `;
    // A refutation also travels through nodes that never heard the suspicion, where it leaves no trace.
    const isPartial = subject >= 0 && gossip.length > 0 && gossip[0]!.from !== subject;
    const start = origin === undefined ? (isPartial ? 'For earlier hops, follow its events.' : '') : asSentence(origin);
    this.#dock.querySelector('.path')?.remove();
    const text = el('td', { colspan: '2', role: 'status' }, path + start || 'It started at this node.');
    const row = el('tr', { class: 'path' }, text);
    cell.parentElement!.after(row);
    row.scrollIntoView({ block: 'nearest' });
  }

  #showDiagram(): void {
    this.#stage.pause();
    const { recording, run } = this.#stage;
    if (!recording || run?.chosen === undefined) return;
    const { chosen: node, now } = run;
    const subject = this.#subject ?? defaultSubject(recording, now.round, node);
    const reason = traceBelief(recording, node, now.round, subject);
    const cause = reason
      ? [el('h3', {}, `How does it know that ${reason.belief}?`), ...reason.stories.map(renderSequence)]
      : [];
    const which = recording.isSampled ? 'A sample of its messages' : 'Its messages';
    const messages = [el('h3', {}, `${which} in round ${now.round}`), ...messagesOf(recording, node, now.round)];
    showDialog(`Node ${node}`, ...cause, ...messages);
  }
}

/** The message that caused an event, and those that it sent. */
function arrowsOf(node: NodeId, { cause, details }: NodeEvent): Arrow[] {
  const sent = details.flatMap(({ link, lostTo }): Arrow[] => {
    const to = lostTo ?? link?.node ?? node;
    return to === node ? [] : [{ from: node, to, text: '', fate: lostTo === undefined ? 'arrives' : 'lost' }];
  });
  if (cause === undefined || cause.node === node) return sent;
  return [{ from: cause.node, to: node, text: '', fate: 'arrives' }, ...sent];
}

function messagesOf({ frames, isSampled }: PageRecording, node: NodeId, round: number): (HTMLElement | string)[] {
  const flights = arrivalsIn(frames, round, node).map(({ flight }) => flight);
  if (flights.length === 0) return [isSampled ? 'The sample has none.' : 'It sent and received nothing.'];
  const peers = [...new Set(flights.map(({ from, to }) => (from === node ? to : from)))].slice(0, MAX_PEERS);
  const rows = flights
    .filter(({ from, to }) => peers.includes(from) || peers.includes(to))
    .slice(0, MAX_ROWS)
    .map(({ from, to, message, outcome }): Row => {
      const fate = outcome === 'under way' ? 'leaves' : 'arrives';
      return { round, from, to, text: message.type, fate: outcome === 'lost' ? 'lost' : fate };
    });
  // With the node in the middle, the arrows are short.
  const diagram = renderSequence({ nodes: peers.toSpliced(Math.floor(peers.length / 2), 0, node), rows });
  return rows.length < flights.length ? [diagram, `${flights.length - rows.length} more are not shown.`] : [diagram];
}
