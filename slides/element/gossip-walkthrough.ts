import type { NodeId } from '../../src/gossip/types.ts';
import type { Fault } from '../../src/sim/scenario.ts';
import { loadNode, loadStandalone } from '../model/code.ts';
import { readSettings, scenarioOf } from '../../src/canvas/model/settings.ts';
import { parseScript, traceWalkthrough } from '../../src/canvas/model/walkthrough.ts';
import { el } from '../../src/canvas/draw/controls.ts';
import './walkthrough.css';
import type { Row } from '../../src/recording/walkthrough.ts';

/**
 * A sequence diagram of a simulator run, revealed one row per key press. Each row is a Reveal fragment, so clickers,
 * the speaker view, reloads and printing need no code of their own.
 */
export class GossipWalkthrough extends HTMLElement {
  /** Resolves once the diagram, or the reason why there is none, is on the page. */
  ready: Promise<void> | undefined;

  connectedCallback(): void {
    this.ready ??= this.#render().catch((error: Error) => {
      this.prepend(el('p', { class: 'source', role: 'alert' }, `No diagram. ${error.message}`));
    });
  }

  async #render(): Promise<void> {
    const cues = parseScript(this.textContent);
    // Reveal counts fragments at startup, so the rows must exist before the step's code has loaded.
    const items = cues.map(({ caption }) => el('div', { class: 'row fragment' }, el('p', {}, caption)));
    this.replaceChildren(...items);

    const settings = readSettings(this);
    // The captions describe one run. The presenter's own code may pick different peers.
    const createNode = await (this.hasAttribute('standalone')
      ? loadStandalone(this.getAttribute('additions'))
      : loadNode(settings, 'solutions'));
    const rows = traceWalkthrough(scenarioOf(settings), createNode, cues);
    for (const [index, row] of rows.entries()) {
      const round = row.round === rows[index - 1]?.round ? '' : String(row.round);
      items[index]!.prepend(el('span', { class: 'round' }, round), drawRow(row));
    }
    this.style.setProperty('--nodes', String(settings.nodes));
    const names = Array.from({ length: settings.nodes }, (_, node) =>
      isDownThroughout(settings.faults, node)
        ? atNode(node, 'name crashed', `✕ node ${node}`)
        : atNode(node, 'name', `node ${node}`),
    );
    const lanes = el('div', { class: 'lanes' }, ...names);
    this.prepend(el('div', { class: 'row head' }, el('span', { class: 'round' }, 'round'), lanes));
  }
}

function isDownThroughout(faults: readonly Fault[], node: NodeId): boolean {
  const own = faults.filter((fault) => 'node' in fault && fault.node === node);
  return own.length === 1 && own[0]!.type === 'crash' && own[0]!.at <= 1;
}

function atNode(node: NodeId, className: string, text: string): HTMLElement {
  return el('span', { class: className, style: `--at: ${node}` }, text);
}

function drawRow({ from, node, label, lost, state }: Row): HTMLElement {
  const route = from === undefined ? `at node ${node}` : `from node ${from} to node ${node}`;
  const description = [label, route, lost ? 'lost' : state?.text].filter(Boolean).join(', ');
  const lanes = el('div', { class: 'lanes', role: 'img', 'aria-label': description });
  if (from !== undefined) {
    const arrow = el('i', { class: 'arrow', style: `--at: ${Math.min(from, node)}; --span: ${Math.abs(node - from)}` });
    arrow.classList.toggle('leftward', node < from);
    arrow.classList.toggle('lost', lost);
    lanes.append(arrow);
  }
  lanes.append(atNode(((from ?? node) + node) / 2, 'label', label));
  if (lost) lanes.append(atNode(node, 'state lost', '✕ lost'));
  if (state !== undefined) {
    const color = state.value === undefined ? '' : ` value-${state.value % 2}`;
    lanes.append(atNode(node, `state ${state.kind}${color}`, state.text));
  }
  return lanes;
}
