/** Turns the members' reports on a closed laptop into a replay. */
import type { NodeId } from '../../../../src/gossip/types.ts';
import type { Outage } from '../bulletin.ts';
import type { Arrow, Frame, MemberState } from '../view-types.ts';
import type { InitialState, NameOf, Outcome, Snapshot } from './act.ts';
import { generationsOf, listNames, missingReports, paragraph } from './replay.ts';

/** The bounds of the poll's middle answer. */
export const DETECTION_SECONDS = [4, 15] as const;

type Stage = 'probe' | 'suspect' | 'dead' | 'alive';

/** `closedAt` is the time of the laptop's last report, if it sent any. */
export function concludeOutage(initial: InitialState, snapshot: Snapshot, laptop: NodeId, closedAt?: number): Outcome {
  const story = new OutageStory(initial, snapshot, laptop);
  const start = closedAt ?? story.firstTime('probe');
  const seconds = Math.round((story.firstTime('dead') - start) / 1_000);
  const isSettled = seconds >= 0;
  const since = closedAt === undefined ? 'after the first ping without an ack' : 'after going silent';
  const when = isSettled ? `first declared dead about ${seconds} seconds ${since}` : 'declared dead';
  const [fast, slow] = DETECTION_SECONDS;
  return {
    say: paragraph(`${initial.nameOf(laptop)} was ${when}.`, story.missing),
    right: isSettled ? Number(seconds >= fast) + Number(seconds > slow) : undefined,
    replay: [...story.probeFrames(), ...story.verdictFrames(), ...story.refutationFrames()],
    partOf: (id) => (id === laptop ? story.volunteerPart() : story.peerPart(id)),
  };
}

class OutageStory {
  readonly missing: string;
  readonly #laptop: NodeId;
  readonly #name: string;
  readonly #nameOf: NameOf;
  /** The laptop's peers, including the projector node. */
  readonly #peers: readonly NodeId[];
  readonly #reports: Snapshot['reports'];

  constructor({ dots, projector, nameOf }: InitialState, { reports }: Snapshot, laptop: NodeId) {
    this.#laptop = laptop;
    this.#name = nameOf(laptop);
    this.#nameOf = nameOf;
    this.#peers = [projector, ...dots.map(({ id }) => id)].filter((id) => id !== laptop);
    const usable = [...reports].filter(([id, { subject, hasRestarted, outage }]) => {
      const hasForgotten = hasRestarted === true && id !== laptop && outage?.suspect === undefined;
      return subject === laptop && !hasForgotten;
    });
    this.#reports = new Map(usable);
    this.missing = missingReports(
      this.#peers.filter((id) => !this.#reports.has(id)),
      nameOf,
    );
  }

  /** NaN if no peer has reported the stage. */
  firstTime(stage: Stage): number {
    const [first] = this.#reached(stage);
    return first === undefined ? NaN : this.#timeOf(first, stage);
  }

  /** Several nodes probe the laptop in vain. These frames follow the first. */
  probeFrames(): Frame[] {
    const [prober] = this.#reached('probe');
    if (prober === undefined) return [];
    const { probe, suspect } = this.#outageAt(prober);
    const proxies = probe!.proxies.filter((id) => id !== this.#laptop && id !== prober);
    const relays = proxies.filter((id) => this.#outageAt(id).relayedFor?.includes(prober));
    const unconfirmed = proxies.filter((id) => !relays.includes(id));
    const who = this.#nameOf(prober);
    const ping = (from: NodeId): Arrow => ({ from, to: this.#laptop, kind: 'lost' });
    const indirect = [...proxies.map((to): Arrow => ({ from: prober, to, kind: 'ping-req' })), ...relays.map(ping)];
    const frame = (say: string, old: Arrow[], arrows: Arrow[], state: MemberState = 'alive'): Frame => ({
      say: paragraph(say),
      columns: [
        [{ id: prober, state }],
        proxies.map((id) => ({ id, state: 'alive' })),
        [{ id: this.#laptop, state: 'closed' }],
      ],
      arrows: [...old.map((arrow) => ({ ...arrow, isOld: true })), ...arrows],
    });
    const asked = paragraph(
      proxies.length === 0
        ? `${who} asks no proxy to try another route.`
        : `${who} asks ${listNames(proxies, this.#nameOf)} to ping ${this.#name} too. No ack comes back.`,
      unconfirmed.length > 0 && `No report confirms a ping by ${listNames(unconfirmed, this.#nameOf)}.`,
    );
    const frames = [
      frame(
        `${who} pings ${this.#name}, and gets no ack. It is the first failed probe in the reports.`,
        [],
        [ping(prober)],
      ),
      frame(asked, [ping(prober)], indirect),
    ];
    if (suspect === undefined) return frames;
    const suspects =
      suspect.via === undefined
        ? `${who} suspects ${this.#name}, who has 4.5 seconds to refute that.`
        : `${who} hears from ${this.#nameOf(suspect.via)} that ${this.#name} is suspected.`;
    return [...frames, frame(suspects, [ping(prober), ...indirect], [], 'suspects')];
  }

  /** A real node treats a secondhand verdict as a suspicion, so the arrows are those of the suspicion. */
  verdictFrames(): Frame[] {
    const suspecting = this.#reached('suspect');
    const judges = this.#reached('dead');
    const roots = suspecting.filter((id) => this.#outageAt(id).suspect!.via === undefined);
    const frame = (say: string, decided: readonly NodeId[]): Frame =>
      this.#tree(say, 'suspect', roots, decided.length > 0, (id) => {
        if (decided.includes(id)) return 'declares';
        return suspecting.includes(id) ? 'suspects' : 'alive';
      });
    const told = suspecting.length - roots.length;
    const spreads =
      `${this.#share(suspecting)} suspect ${this.#name}: ` +
      `${roots.length} from their own probe, and ${told} through gossip.`;
    const frames = [frame(paragraph(spreads, this.missing), [])];
    const [first] = judges;
    if (first === undefined) return frames;
    const span = (this.#timeOf(judges.at(-1)!, 'dead') - this.firstTime('dead')) / 1_000;
    return [
      ...frames,
      frame(paragraph(`${this.#nameOf(first)} hears no refutation, and is the first to declare ${this.#name} dead.`), [
        first,
      ]),
      frame(
        `Each node waits out its own timer. ${span.toFixed(1)} seconds later, ` +
          `${this.#share(judges)} have declared ${this.#name} dead.`,
        judges,
      ),
    ];
  }

  refutationFrames(): Frame[] {
    const convinced = this.#reached('alive');
    if (convinced.length === 0) return [];
    const source = this.#refutationSource();
    const say = paragraph(
      source === undefined
        ? `${this.#name} is back, but has not reported how it found out.`
        : `${this.#name} learns ${source} that it was declared dead, and refutes that.`,
      `${this.#share(convinced)} see ${this.#name} alive again.`,
    );
    const stateOf = (id: NodeId): MemberState => {
      if (id === this.#laptop) return 'reopened';
      if (convinced.includes(id)) return 'convinced';
      return this.#outageAt(id).dead === undefined ? 'alive' : 'declares';
    };
    return [this.#tree(say, 'alive', [this.#laptop], false, stateOf)];
  }

  volunteerPart(): string[] {
    const [prober] = this.#reached('probe');
    const source = this.#refutationSource();
    return [
      `While you were away, ${this.#share(this.#reached('dead'))} reported you dead.`,
      ...(prober === undefined ? [] : [`The first ping that you missed came from ${this.#nameOf(prober)}.`]),
      ...(source === undefined ? [] : [`Your node found out ${source}, and refuted it.`]),
    ];
  }

  peerPart(id: NodeId): string[] {
    const { probe, suspect, dead, alive } = this.#outageAt(id);
    const sentences = [
      suspect?.via !== undefined && `${this.#nameOf(suspect.via)} told you that ${this.#name} was suspected.`,
      probe && `Your probe of ${this.#name} got no ack.`,
      dead && `Your node declared ${this.#name} dead.`,
      alive?.via !== undefined && `The refutation came from ${this.#nameOf(alive.via)}.`,
    ];
    return sentences.flatMap((each) => paragraph(each) || []);
  }

  #refutationSource(): string | undefined {
    const { via, by } = this.#outageAt(this.#laptop).alive ?? {};
    return via === undefined ? undefined : `${by === 'delta' ? 'by comparing data with' : 'from'} ${this.#nameOf(via)}`;
  }

  #tree(
    say: string,
    stage: 'suspect' | 'alive',
    roots: readonly NodeId[],
    isOld: boolean,
    stateOf: (id: NodeId) => MemberState,
  ): Frame {
    const toldBy = (id: NodeId): NodeId | undefined => this.#outageAt(id)[stage]?.via;
    // A peer without a report starts a branch of its own if others name it as their source.
    const sources = this.#peers.filter(
      (id) => toldBy(id) === undefined && this.#peers.some((peer) => toldBy(peer) === id),
    );
    const generations = generationsOf([...new Set([...roots, ...sources])], this.#peers, toldBy);
    const linked = generations.flat();
    const columns = [...generations, this.#peers.filter((id) => !linked.includes(id))];
    const kind = stage === 'suspect' ? 'suspicion' : 'refutation';
    return {
      say,
      columns: columns.map((ids) => ids.map((id) => ({ id, state: this.#reports.has(id) ? stateOf(id) : 'silent' }))),
      arrows: generations
        .slice(1)
        .flat()
        .map((to) => ({ from: toldBy(to)!, to, kind, isOld })),
    };
  }

  #share(ids: readonly NodeId[]): string {
    return `${ids.length} of ${this.#peers.length} peers`;
  }

  #outageAt(id: NodeId): Outage {
    return this.#reports.get(id)?.outage ?? {};
  }

  /** The peers that reported a stage, earliest first. */
  #reached(stage: Stage): NodeId[] {
    const ids = this.#peers.filter((id) => this.#outageAt(id)[stage] !== undefined);
    return ids.sort((a, b) => this.#timeOf(a, stage) - this.#timeOf(b, stage));
  }

  /** Laptops' clocks differ, so an event is dated by its age in the report. The error is that report's latency. */
  #timeOf(id: NodeId, stage: Stage): number {
    const { at, now } = this.#reports.get(id)!;
    return at - (now - this.#outageAt(id)[stage]!.at);
  }
}
