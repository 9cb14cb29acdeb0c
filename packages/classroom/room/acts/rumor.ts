import type { NodeId } from '../../../../src/gossip/types.ts';
import type { Arrow, Frame, MemberState } from '../view-types.ts';
import { isReporting, type Act, type InitialState, type Snapshot } from './act.ts';
import { generationsOf, listNames, missingReports, paragraph, times } from './replay.ts';

/** The rumor has cooled once no further copy has been reported for this long. */
const QUIET_MS = 3_000;
/** Leaves a node that every push missed two chances to sync. */
const TIME_LIMIT_MS = 25_000;
const LESSON = 'Pushes that bring no news are the subject of step 04.';

export const rumor: Act = {
  question:
    'Each node pushes a rumor to random peers, until three in a row already know it. ' +
    'How often does the average node receive it?',
  answers: ['about once', 'about twice', 'three times or more'],
  rumorAt: 0,
  begin(initial) {
    let latest = { copies: 0, at: 0 };
    return (snapshot) => {
      const { at, dots } = snapshot;
      const spread = new Spread(initial, snapshot);
      // A phone that has locked since its last report has missed the later copies.
      const reporting = spread.members.filter((id) => isReporting(id, snapshot));
      const counts = reporting.flatMap((id) => snapshot.reports.get(id)!.rumor?.received ?? []);
      const copies = counts.reduce((sum, count) => sum + count, 0);
      if (copies !== latest.copies) latest = { copies, at };
      const isWaiting = dots.some(({ id, belief }) => belief !== 'dead' && spread.unreached.includes(id));
      const isOver = at >= TIME_LIMIT_MS || (!isWaiting && at - latest.at >= QUIET_MS);
      return {
        say: `Watch your own screen. ${spread.count()} have heard the rumor.`,
        isOver,
        members: spread.members,
        stateOf: (id) => spread.stateOf(id),
        partOf: (id) => spread.sourceOf(id),
        conclude() {
          const mean = Number((copies / counts.length).toFixed(1));
          const isSettled = isOver && copies > 0;
          return {
            say: paragraph(spread.summary(), isSettled && `The average node received it ${times(mean)}.`),
            right: isSettled ? Math.min(3, Math.max(1, Math.round(mean))) - 1 : undefined,
            replay: spread.replay(),
            partOf: (id) => spread.partOf(id),
          };
        },
      };
    };
  },
};

/** What the members have reported about one rumor. */
export class Spread {
  readonly members: readonly NodeId[];
  readonly reached: readonly NodeId[];
  readonly unreached: readonly NodeId[];
  /** The unreached members that may have heard the rumor without reporting it. */
  readonly silent: readonly NodeId[];
  readonly #initial: InitialState;
  readonly #snapshot: Snapshot;

  constructor(initial: InitialState, snapshot: Snapshot) {
    this.#initial = initial;
    this.#snapshot = snapshot;
    // A member that joins late can be a link in the chain.
    this.members = [...new Set([...initial.dots.map(({ id }) => id), ...snapshot.heard.keys()])];
    this.reached = this.members.filter((id) => snapshot.heard.has(id));
    this.unreached = this.members.filter((id) => !snapshot.heard.has(id));
    this.silent = this.unreached.filter((id) => !isReporting(id, snapshot));
  }

  count(reached = this.reached.length): string {
    return `${reached} of ${this.members.length}`;
  }

  stateOf(id: NodeId): MemberState | undefined {
    if (this.#snapshot.heard.has(id)) return 'knows';
    return this.unreached.includes(id) ? 'unreached' : undefined;
  }

  summary(): string {
    const who = this.unreached.length === 0 && this.reached.length > 0 ? 'everyone' : this.count();
    return paragraph(`The rumor has reached ${who}.`, missingReports(this.silent, this.#initial.nameOf));
  }

  sourceOf(id: NodeId): string[] {
    const { via, by } = this.#snapshot.heard.get(id) ?? {};
    if (via === undefined) return [];
    const name = this.#initial.nameOf(via);
    if (by === 'push') return [paragraph(`${name} pushed it to you.`)];
    return [by === 'delta' ? `Your node got it by comparing its data with ${name}.` : `It came from ${name}.`];
  }

  partOf(id: NodeId): string[] {
    const { rumor: tally, hasOwnPush, isPhone } = this.#snapshot.reports.get(id) ?? {};
    if (!this.members.includes(id) || this.silent.includes(id)) return ['Your node was away while the rumor spread.'];
    if (this.unreached.includes(id)) {
      if (tally === undefined) return ['The rumor had not reached your node by the end.'];
      return [`Your node received the rumor ${times(tally.received)}, but did not store it.`];
    }
    const told = this.#toldBy(id);
    const result =
      told.length > 0
        ? `You told ${listNames(told, this.#initial.nameOf)}.`
        : `${this.#waste(', including you,')} ${LESSON}`;
    if (tally === undefined || !isReporting(id, this.#snapshot)) return [...this.sourceOf(id), result];
    const received = `Your node received it ${times(tally.received)}`;
    const pusher = hasOwnPush === true ? 'your code ' : '';
    if (tally.pushed === 0) {
      const advice = isPhone === undefined ? ['Check that your code passes the tests of steps 01 and 02.'] : [];
      return [...this.sourceOf(id), `${received}, but ${pusher}never pushed it.`, ...advice];
    }
    return [...this.sourceOf(id), `${received}, and ${pusher}pushed it ${times(tally.pushed)}.`, result];
  }

  replay(): Frame[] {
    const { projector, nameOf } = this.#initial;
    const { heard } = this.#snapshot;
    const generations = generationsOf([projector], this.members, (id) => heard.get(id)?.via);
    const linked = generations.flat();
    const rest = this.members.filter((id) => !linked.includes(id));
    const upTo = (last: number): NodeId[] => generations.slice(1, last + 1).flat();
    const frame = (last: number, say: string, stateOf: (id: NodeId) => MemberState): Frame => ({
      say,
      columns: [...generations, rest].map((ids) =>
        ids.map((id) => ({ id, state: id === projector ? 'source' : stateOf(id) })),
      ),
      counts: generations.map((_, index) => (index > 0 && index <= last ? String(upTo(index).length) : '')),
      arrows: upTo(last).map((to): Arrow => {
        const { via, by } = heard.get(to)!;
        return { from: via!, to, kind: by === 'delta' ? 'sync' : 'rumor', isOld: !generations[last]?.includes(to) };
      }),
    });
    const frames = generations.slice(1).map((told, index) => {
      const known = upTo(index + 1);
      const tellers = [...new Set(told.map((id) => heard.get(id)!.via!))];
      const synced = told.filter((id) => heard.get(id)!.by === 'delta');
      const say = paragraph(
        `${listNames(tellers, nameOf)} ${tellers.length === 1 ? 'tells' : 'tell'} ${listNames(told, nameOf)}.`,
        synced.length > 0 && `It reaches ${listNames(synced, nameOf)} when two nodes compare their data (dashed).`,
        `That makes ${this.count(known.length)}.`,
      );
      return frame(index + 1, say, (id) => (known.includes(id) ? 'knows' : 'unreached'));
    });
    if (this.reached.length === 0) return [];
    const unlinked = rest.filter((id) => heard.has(id));
    const ending = paragraph(
      this.#waste(),
      missingReports(this.silent, nameOf) || LESSON,
      unlinked.length > 0 && `The reports do not show the whole path to ${listNames(unlinked, nameOf)}.`,
    );
    return [...frames, frame(generations.length, ending, (id) => this.#finalState(id))];
  }

  #finalState(id: NodeId): MemberState {
    if (this.silent.includes(id)) return 'silent';
    if (this.unreached.includes(id)) return 'unreached';
    return this.#toldBy(id).length > 0 ? 'told' : 'redundant';
  }

  #toldBy(teller: NodeId): NodeId[] {
    return this.reached.filter((id) => this.#snapshot.heard.get(id)!.via === teller);
  }

  #waste(aside = ''): string {
    const count = this.count(this.reached.filter((id) => this.#toldBy(id).length === 0).length);
    return `${count}${aside} told nobody new${this.silent.length > 0 ? ', as far as the reports show' : ''}.`;
  }
}
