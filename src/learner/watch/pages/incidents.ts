/** The incidents: a list, then each incident's evidence and diagnosis. `debrief.ts` has what follows. */
import { readIncidents, type Incident } from '../../../course/content/incidents.ts';
import { investigate, type Investigation } from '../../../course/incidents/investigation.ts';
import { activeCounters, BY_NODE, COUNTERS, logLines, type Order } from '../../../course/incidents/tables.ts';
import { MAX_VARIANT } from '../../../course/incidents/variants.ts';
import type { NodeId } from '../../../gossip/types.ts';
import { ROOT } from '../../../platform/fs/root.ts';
import { DIGITS } from '../../../terminal/bindings.ts';
import type { Line } from '../../../terminal/line.ts';
import {
  CAUSE_QUESTION,
  causeLines,
  counterLines,
  evidenceLines,
  hintLines,
  holdingLines,
  listLines,
  proseLines,
  verdictLines,
} from '../../incidents/pages.ts';
import { askNumber } from '../actions/ask-number.ts';
import { pageKey, type Session, type Shortcut } from '../session/page.ts';
import { isPassing, stepOf } from '../session/state.ts';
import { showDebrief } from './debrief.ts';
import { backTo, showIncidentPage, simulate } from './incident-page.ts';

export const incidentsShortcut: Shortcut = {
  keys: ['g'],
  help: 'diagnose incidents',
  isAvailable: (state) => stepOf(state).reward === 'incidents' && isPassing(state),
  label: () => 'diagnose incidents',
  isHighlighted: true,
  needsPass: true,
  // As a request, so that a typo in an incident's files becomes a notice.
  run: (session) => session.request({ run: () => readIncidents(ROOT), onDone: (all) => showList(session, all) }),
};

function showList(session: Session, all: readonly Incident[]): void {
  const keys = all.map(({ number }) => String(number));
  showIncidentPage(session, 'Incidents: each one is a production failure on your step 07.', () => listLines(all), [
    pageKey(keys, 'open an incident', (_, key) => open(session, all, all[keys.indexOf(key)]!)),
    backTo(() => session.show(undefined)),
  ]);
}

/** The variant that was last chosen, by incident. */
const chosenVariants = new Map<number, number>();

function open(session: Session, all: readonly Incident[], incident: Incident): void {
  const { code } = session.state;
  const variant = chosenVariants.get(incident.number) ?? 1;
  simulate(
    session,
    () => investigate(incident, variant, code !== 'solutions', session.host.observe),
    (investigation) => {
      const again = (wanted: number): void => {
        chosenVariants.set(incident.number, wanted);
        open(session, all, incident);
      };
      new Desk(session, investigation, () => showList(session, all), again).showBriefing();
      session.notify(investigation.attempt.notes.join(' ') || undefined);
    },
  );
}

/** The pages that an operator would have. They share their keys. */
class Desk {
  readonly #session: Session;
  readonly #investigation: Investigation;
  readonly #close: () => void;
  readonly #openVariant: (variant: number) => void;
  #order: Order = BY_NODE;
  #hintsShown = 0;

  constructor(session: Session, investigation: Investigation, close: () => void, open: (variant: number) => void) {
    this.#session = session;
    this.#investigation = investigation;
    this.#close = close;
    this.#openVariant = open;
  }

  showBriefing(): void {
    const { title, attempt } = this.#investigation;
    const variant = pageKey(['n'], undefined, () => this.#askVariant());
    const hasVariants = attempt.incident.diagnosis?.culprit !== undefined;
    const lines = (columns: number): Line[] => proseLines(attempt.incident.briefing, columns);
    this.#show(hasVariants ? `${title}   (n: another variant)` : title, lines, [
      ...(hasVariants ? [variant] : []),
      backTo(this.#close),
    ]);
  }

  #show(title: string, lines: (columns: number) => Line[], own: readonly Shortcut[] = []): void {
    const { isSolved, attempt } = this.#investigation;
    const onward = isSolved
      ? pageKey(['r'], 'remedies', () => this.#showDebrief())
      : pageKey(['d'], 'diagnose', () => this.#askCulprit());
    const showHint = (): void => {
      const count = ++this.#hintsShown;
      this.#show('Hints', (columns) => hintLines(attempt.incident, count, columns));
    };
    showIncidentPage(this.#session, title, lines, [
      ...own,
      pageKey(['c'], 'counters', () => this.#showCounters()),
      pageKey(['l'], 'logs', () => this.#showLog()),
      pageKey(['k'], 'keys', () => this.#showKeys()),
      onward,
      pageKey(['h'], 'hint', showHint),
      backTo(() => this.showBriefing()),
    ]);
  }

  #showCounters(): void {
    const { evidence } = this.#investigation;
    const order = this.#order;
    const columns = ['node', ...activeCounters(evidence)] as const;
    const sort = (wanted: Order): void => {
      this.#order = wanted;
      this.#showCounters();
    };
    const move = (_: Session, key: string): void => {
      const by = columns.at((columns.indexOf(order.by) + (key === 'left' ? -1 : 1)) % columns.length)!;
      sort({ by, isAscending: by === 'node' });
    };
    const title =
      order.by === 'node'
        ? 'Counters   (left/right: sort by a column, s: reverse)'
        : `By ${order.by}: ${COUNTERS[order.by]}   (s: reverse)`;
    this.#show(title, () => counterLines(evidence, order), [
      pageKey(['left', 'right'], undefined, move),
      pageKey(['s'], undefined, () => sort({ ...order, isAscending: !order.isAscending })),
    ]);
  }

  #showLog(node?: NodeId): void {
    const lines = evidenceLines(logLines(this.#investigation.evidence, node ?? 'overview'), 'Nothing is logged.');
    const title = node === undefined ? "Main events on all nodes   (type a number for one node's whole log)" : '';
    this.#show(title || `Log of node ${node}`, () => lines, [this.#nodeKey((chosen) => this.#showLog(chosen))]);
  }

  #showKeys(node?: NodeId): void {
    const lines = holdingLines(this.#investigation.evidence, node);
    const title = node === undefined ? 'Stored keys at the end   (type a number for one node)' : `Keys on node ${node}`;
    this.#show(title, () => lines, [this.#nodeKey((chosen) => this.#showKeys(chosen))]);
  }

  #nodeKey(onNode: (node: NodeId) => void): Shortcut {
    return pageKey(DIGITS, undefined, (session, key) => {
      askNumber(session, { text: 'Type a node and press enter:', onNumber: this.#ifNode(onNode) }, key);
    });
  }

  #ifNode(onNode: (node: NodeId) => void): (value: number) => boolean {
    const { length } = this.#investigation.evidence.counters;
    return (value) => {
      const isNode = Number.isInteger(value) && value < length;
      if (isNode) onNode(value);
      else this.#session.notify(`The nodes are numbered from 0 to ${length - 1}.`);
      return isNode;
    };
  }

  #askCulprit(): void {
    askNumber(this.#session, {
      text: 'Which node is at fault? Type it and press enter, or n for none:',
      onNumber: this.#ifNode((node) => this.#askCause(node)),
      keys: { n: () => this.#askCause(undefined) },
    });
  }

  #askCause(node: NodeId | undefined): void {
    const session = this.#session;
    const investigation = this.#investigation;
    const lines = causeLines(investigation.attempt.incident);
    const keys = lines.map((_, index) => String(index + 1));
    const answer = (_: Session, key: string): void =>
      simulate(
        session,
        () => investigation.diagnose(node, keys.indexOf(key)),
        (verdict) => this.#show(investigation.title, (columns) => verdictLines(verdict, columns)),
      );
    const title = `You blame ${node === undefined ? 'no node' : `node ${node}`}. ${CAUSE_QUESTION}`;
    showIncidentPage(session, title, () => lines, [pageKey(keys, 'answer', answer), backTo(() => this.showBriefing())]);
  }

  #askVariant(): void {
    const onNumber = (variant: number): boolean => {
      const isVariant = Number.isInteger(variant) && variant >= 1 && variant <= MAX_VARIANT;
      if (isVariant) this.#openVariant(variant);
      else this.#session.notify(`The variants are numbered from 1 to ${MAX_VARIANT}.`);
      return isVariant;
    };
    askNumber(this.#session, { text: `Type a variant from 1 to ${MAX_VARIANT}, and press enter:`, onNumber });
  }

  #showDebrief(): void {
    showDebrief(this.#session, this.#investigation, () => this.showBriefing());
  }
}
