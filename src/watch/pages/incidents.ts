/** The incidents: a list, then each incident's evidence and diagnosis. `debrief.ts` has what follows. */
import { readIncidents, type Incident } from '../../course/content/incidents.ts';
import { investigate, type Investigation } from '../../course/incidents/investigation.ts';
import { evidencePage, HEADINGS, VIEWS, type IncidentPage, type View } from '../../course/incidents/pages.ts';
import { activeCounters, BY_NODE, type Order } from '../../course/incidents/tables.ts';
import { MAX_VARIANT } from '../../course/incidents/variants.ts';
import type { NodeId } from '../../gossip/types.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { DIGITS } from '../../terminal/bindings.ts';
import { askNumber } from '../actions/ask-number.ts';
import { pageKey, type Entry, type Session, type Shortcut } from '../session/page.ts';
import { showDebrief, wayEntries, type Onward } from './debrief.ts';
import { backTo, onEnter, showIncidentPage, simulate, type Extras } from './incident-page.ts';
import { SHARED_KEYS } from '../../terminal/shared-keys.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';
import type { ListedIncident } from '../../learner/model/course-map.ts';
import { isFinished } from '../../learner/model/standing.ts';
import { standingsIn } from '../session/state.ts';
import { indexOfStep, STORE_STEP } from '../../course/content/course-steps.ts';

const RESUMED = `You continue where you stopped. To begin again, ${inMenu(ENTRIES.startOver)}.`;

/** `onward` is what follows the incident. */
export function openIncident(session: Session, { id }: ListedIncident, onward: { label: string; run(): void }): void {
  const all = readIncidents(ROOT);
  const isWritten = isFinished(standingsIn(session.state)[indexOfStep(STORE_STEP.number)]!);
  new IncidentList(session, all, () => session.show(undefined), { onward, isWritten }).open(
    all.find((each) => each.id === id)!,
  );
}

interface Course {
  /** Without it, each incident leads to the next one, and back to the list. */
  readonly onward?: Onward;
  /** The step that the incidents run passes. Until then, they run the reference solution. */
  readonly isWritten: boolean;
}

type OpenVariant = (variant: number, startsOver?: boolean) => void;

export class IncidentList {
  readonly #session: Session;
  readonly #all: readonly Incident[];
  readonly #close: () => void;
  readonly #course: Course;

  constructor(session: Session, all: readonly Incident[], close: () => void, course: Course = { isWritten: true }) {
    this.#course = course;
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
    const first = this.#all.find(({ id }) => incidents.load(id)?.stage !== 'remedies') ?? this.#all[0]!;
    showIncidentPage(this.#session, { title: HEADINGS.list, choices }, [
      onEnter(`incident ${first.number}`, () => this.open(first)),
      pageKey(keys, 'open an incident', (_, key) => this.open(this.#all[keys.indexOf(key)]!)),
      backTo(this.#close),
    ]);
  }

  /** Without a variant, it continues the one that was open last. */
  open(incident: Incident, variant?: number, startsOver = false): void {
    const { state, host } = this.#session;
    const wanted = variant ?? host.incidents.load(incident.id)?.variant ?? 1;
    simulate(
      this.#session,
      () => investigate(incident, wanted, state.code !== 'solutions' && this.#course.isWritten, host.observe),
      (investigation) => this.resume(investigation, startsOver),
    );
  }

  resume(investigation: Investigation, startsOver = false): void {
    const { incidents } = this.#session.host;
    const { incident, notes } = investigation.attempt;
    const { number } = incident;
    investigation.resume(incidents, startsOver);
    const again: OpenVariant = (variant, isAfresh) =>
      this.open(
        this.#all.find((each) => each.number === number)!,
        variant,
        isAfresh,
      );
    const next = this.#all.find((each) => each.number === number + 1);
    const openNext = next && { label: 'next incident', run: () => this.open(next) };
    const close = this.#course.onward === undefined ? () => this.show() : this.#close;
    const ways = [this.#course.onward, openNext].filter((way) => way !== undefined);
    new Desk(this.#session, investigation, close, again, ways).showBriefing();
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
  readonly #ways: readonly Onward[];
  #order: Order = BY_NODE;

  constructor(
    session: Session,
    investigation: Investigation,
    close: () => void,
    open: OpenVariant,
    ways: readonly Onward[],
  ) {
    this.#ways = ways;
    this.#session = session;
    this.#investigation = investigation;
    this.#close = close;
    this.#openVariant = open;
  }

  showBriefing(): void {
    const toDashboard = onEnter('dashboard', () => this.#showEvidence('dashboard'));
    const unlisted = { ...this.#viewKey('dashboard'), label: undefined };
    this.#show(this.#investigation.briefing, [toDashboard, unlisted, backTo(this.#close)]);
  }

  #entries(): Entry[] {
    const { attempt } = this.#investigation;
    const onKey = (key: string): boolean => {
      if (key === 'y') this.#openVariant(attempt.variant, true);
      return true;
    };
    const question = { name: undefined, text: `${HEADINGS.startOver} (y/n)`, onKey };
    const hasVariants = attempt.incident.diagnosis?.culprit !== undefined;
    return [
      ...VIEWS.map((view) => ({
        name: `Show the ${view === 'keys' ? 'stored keys' : view}`,
        run: () => this.#showEvidence(view),
      })),
      ...(hasVariants ? [{ name: ENTRIES.variant, run: () => this.#askVariant() }] : []),
      ...wayEntries(this.#ways),
      { name: ENTRIES.startOver, run: (session) => session.ask(question) },
    ];
  }

  #show(page: IncidentPage, own: readonly Shortcut[] = [], { keyHelp, entries = [] }: Extras = {}): void {
    const onward = {
      diagnosis: onEnter('diagnose', () => this.#askCulprit()),
      'follow-up': onEnter('next question', () => this.#askFollowUp()),
      remedies: onEnter('remedies', () => this.#showDebrief()),
    }[this.#investigation.stage];
    const bindings = [
      ...own,
      onward,
      this.#viewKey('dashboard'),
      pageKey(['h'], 'hint', () => this.#show(this.#investigation.nextHint())),
      backTo(() => this.showBriefing()),
    ];
    showIncidentPage(this.#session, page, bindings, { keyHelp, entries: [...entries, ...this.#entries()] });
  }

  #viewKey(view: View): Shortcut {
    return pageKey(SHARED_KEYS.layout.keys, view, () => this.#showEvidence(view));
  }

  #showEvidence(view: View, node?: NodeId): void {
    const nextView = this.#viewKey(VIEWS[(VIEWS.indexOf(view) + 1) % VIEWS.length]!);
    if (view === 'counters') return this.#showCounters(nextView);
    const page = evidencePage(this.#investigation.evidence, view, { node });
    const keys = [nextView, this.#nodeKey((chosen) => this.#showEvidence(view, chosen))];
    this.#show(page, keys, { keyHelp: node === undefined ? 'type a number for one node' : undefined });
  }

  #showCounters(nextView: Shortcut): void {
    const { evidence } = this.#investigation;
    const order = this.#order;
    const columns = ['node', ...activeCounters(evidence)] as const;
    const sort = (wanted: Order): void => {
      this.#order = wanted;
      this.#showCounters(nextView);
    };
    const move = pageKey(['left', 'right'], 'sort', (_, key) => {
      const by = columns.at((columns.indexOf(order.by) + (key === 'left' ? -1 : 1)) % columns.length)!;
      sort({ by, isAscending: by === 'node' });
    });
    const reverse = { name: 'Reverse the order', run: () => sort({ ...order, isAscending: !order.isAscending }) };
    this.#show(evidencePage(evidence, 'counters', { order }), [nextView, move], { entries: [reverse] });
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
      this.#viewKey('dashboard'),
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
    showDebrief(this.#session, this.#investigation, () => this.showBriefing(), this.#ways);
  }
}

function keysOf({ choices = [] }: IncidentPage): string[] {
  return choices.map((_, index) => String(index + 1));
}
