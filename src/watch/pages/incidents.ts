/** The incidents: a list, then each incident's evidence and diagnosis. `debrief.ts` has what follows. */
import { readIncidents, type Incident } from '../../course/content/incidents.ts';
import { investigate, type Investigation } from '../../course/incidents/investigation.ts';
import { evidencePage, HEADINGS, type IncidentPage, type View } from '../../course/incidents/pages.ts';
import { activeCounters, BY_NODE, type Order } from '../../course/incidents/tables.ts';
import { MAX_VARIANT } from '../../course/incidents/variants.ts';
import type { NodeId } from '../../gossip/types.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { DIGITS } from '../../terminal/bindings.ts';
import { askNumber } from '../actions/ask-number.ts';
import { pageKey, type Session, type Shortcut } from '../session/page.ts';
import { isPassing, stepOf } from '../session/state.ts';
import { showDebrief } from './debrief.ts';
import { backTo, showIncidentPage, simulate } from './incident-page.ts';

const RESUMED = 'You continue where you stopped. Press x to start over.';

export const incidentsShortcut: Shortcut = {
  keys: ['g'],
  help: 'diagnose incidents',
  isAvailable: (state) => stepOf(state).reward === 'incidents' && isPassing(state),
  label: () => 'diagnose incidents',
  isHighlighted: true,
  needsPass: true,
  // As a request, so that a typo in an incident's files becomes a notice.
  run: (session) =>
    session.request({
      run: () => readIncidents(ROOT),
      onDone: (all) => new IncidentList(session, all, () => session.show(undefined)).show(),
    }),
};

type OpenVariant = (variant: number, startsOver?: boolean) => void;

export class IncidentList {
  readonly #session: Session;
  readonly #all: readonly Incident[];
  readonly #close: () => void;

  constructor(session: Session, all: readonly Incident[], close: () => void) {
    this.#session = session;
    this.#all = all;
    this.#close = close;
  }

  show(): void {
    const { incidents } = this.#session.host;
    const keys = this.#all.map(({ number }) => String(number));
    const choices = this.#all.map(({ id, title, diagnosis }) =>
      diagnosis !== undefined && incidents.load(id)?.stage === 'remedies' ? `${title} (diagnosed)` : title,
    );
    showIncidentPage(this.#session, { title: HEADINGS.list, choices }, [
      pageKey(keys, 'open an incident', (_, key) => this.#open(this.#all[keys.indexOf(key)]!)),
      backTo(this.#close),
    ]);
  }

  /** Without a variant, it continues the one that was open last. */
  #open(incident: Incident, variant?: number, startsOver = false): void {
    const { state, host } = this.#session;
    const wanted = variant ?? host.incidents.load(incident.id)?.variant ?? 1;
    simulate(
      this.#session,
      () => investigate(incident, wanted, state.code !== 'solutions', host.observe),
      (investigation) => this.resume(investigation, startsOver),
    );
  }

  resume(investigation: Investigation, startsOver = false): void {
    const { incidents } = this.#session.host;
    const { incident, notes } = investigation.attempt;
    const { number } = incident;
    investigation.resume(incidents, startsOver);
    const again: OpenVariant = (variant, isAfresh) =>
      this.#open(
        this.#all.find((each) => each.number === number)!,
        variant,
        isAfresh,
      );
    const next = this.#all.find((each) => each.number === number + 1);
    new Desk(this.#session, investigation, () => this.show(), again, next && (() => this.#open(next))).showBriefing();
    const isResumed = incident.diagnosis !== undefined && investigation.stage !== 'diagnosis';
    this.#session.notify([...notes, ...(isResumed ? [RESUMED] : [])].join(' ') || undefined);
  }
}

/** The pages that an operator would have. They share their keys. */
class Desk {
  readonly #session: Session;
  readonly #investigation: Investigation;
  readonly #close: () => void;
  readonly #openVariant: OpenVariant;
  readonly #openNext: (() => void) | undefined;
  #order: Order = BY_NODE;

  constructor(
    session: Session,
    investigation: Investigation,
    close: () => void,
    open: OpenVariant,
    openNext?: () => void,
  ) {
    this.#openNext = openNext;
    this.#session = session;
    this.#investigation = investigation;
    this.#close = close;
    this.#openVariant = open;
  }

  showBriefing(): void {
    const { briefing, attempt } = this.#investigation;
    const hasVariants = attempt.incident.diagnosis?.culprit !== undefined;
    const variant = hasVariants ? [pageKey(['n'], undefined, () => this.#askVariant())] : [];
    const dashboard = {
      ...pageKey(['return', 'o'], 'dashboard', () => this.#showEvidence('dashboard')),
      isHighlighted: true,
    };
    const onKey = (key: string): boolean => {
      if (key === 'y') this.#openVariant(attempt.variant, true);
      return true;
    };
    const question = { name: undefined, text: `${HEADINGS.startOver} (y/n)`, onKey };
    const startOver = pageKey(['x'], undefined, (session) => session.ask(question));
    this.#show(
      briefing,
      [dashboard, ...variant, startOver, backTo(this.#close)],
      hasVariants ? 'n: another variant' : undefined,
    );
  }

  #show(page: IncidentPage, own: readonly Shortcut[] = [], keyHelp?: string): void {
    const { stage } = this.#investigation;
    const onward = {
      diagnosis: pageKey(['d'], 'diagnose', () => this.#askCulprit()),
      'follow-up': pageKey(['d'], 'next question', () => this.#askFollowUp()),
      remedies: pageKey(['r'], 'remedies', () => this.#showDebrief()),
    }[stage];
    const hasDashboardKey = own.some(({ keys }) => keys.includes('o'));
    const bindings = [
      ...own,
      ...(hasDashboardKey ? [] : [pageKey(['o'], 'dashboard', () => this.#showEvidence('dashboard'))]),
      pageKey(['c'], 'counters', () => this.#showCounters()),
      pageKey(['l'], 'logs', () => this.#showEvidence('logs')),
      pageKey(['k'], 'keys', () => this.#showEvidence('keys')),
      onward,
      pageKey(['h'], 'hint', () => this.#show(this.#investigation.nextHint())),
      backTo(() => this.showBriefing()),
    ];
    showIncidentPage(this.#session, page, bindings, keyHelp);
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
    const keys = [
      pageKey(['left', 'right'], undefined, move),
      pageKey(['s'], undefined, () => sort({ ...order, isAscending: !order.isAscending })),
    ];
    const keyHelp = order.by === 'node' ? 'left/right: sort by a column, s: reverse' : 's: reverse';
    this.#show(evidencePage(evidence, 'counters', { order }), keys, keyHelp);
  }

  #showEvidence(view: View, node?: NodeId): void {
    const page = evidencePage(this.#investigation.evidence, view, { node });
    const keys = [this.#nodeKey((chosen) => this.#showEvidence(view, chosen))];
    this.#show(page, keys, node === undefined ? 'type a number for one node' : undefined);
  }

  #nodeKey(onNode: (node: NodeId) => void): Shortcut {
    return pageKey(DIGITS, undefined, (session, key) => {
      askNumber(session, { text: 'Type a node and press enter:', onNumber: this.#ifNode(onNode) }, key);
    });
  }

  #ifNode(onNode: (node: NodeId) => void): (value: number) => boolean {
    const { length } = this.#investigation.evidence.counters;
    return (value) => {
      const isNode = Number.isInteger(value) && value >= 0 && value < length;
      if (isNode) onNode(value);
      else this.#session.notify(`The nodes are numbered from 0 to ${length - 1}.`);
      return isNode;
    };
  }

  #askCulprit(): void {
    askNumber(this.#session, {
      text: `${HEADINGS.culprit} Type it and press enter, or n for none:`,
      onNumber: this.#ifNode((node) => this.#askCause(node)),
      keys: { n: () => this.#askCause(undefined) },
    });
  }

  #askCause(node: NodeId | undefined): void {
    const session = this.#session;
    const investigation = this.#investigation;
    const question = investigation.causeQuestion;
    const keys = keysOf(question);
    const answer = (_: Session, key: string): void =>
      simulate(
        session,
        () => investigation.diagnose(node, keys.indexOf(key)),
        (verdict) => this.#show(verdict),
      );
    const title = `You blame ${node === undefined ? 'no node' : `node ${node}`}. ${question.title}`;
    showIncidentPage(session, { ...question, title }, [
      pageKey(keys, 'answer', answer),
      backTo(() => this.showBriefing()),
    ]);
  }

  /** The dashboard keeps its key, because the answer is in the charts. */
  #askFollowUp(): void {
    const investigation = this.#investigation;
    const keys = keysOf(investigation.followUpQuestion);
    const answer = (_: Session, key: string): void => this.#show(investigation.answerFollowUp(keys.indexOf(key)));
    showIncidentPage(this.#session, investigation.followUpQuestion, [
      pageKey(keys, 'answer', answer),
      pageKey(['o'], 'dashboard', () => this.#showEvidence('dashboard')),
      backTo(() => this.showBriefing()),
    ]);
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
    showDebrief(this.#session, this.#investigation, () => this.showBriefing(), this.#openNext);
  }
}

function keysOf({ choices = [] }: IncidentPage): string[] {
  return choices.map((_, index) => String(index + 1));
}
