import type { NodeId } from '../gossip/types.ts';
import { percent } from '../platform/text/brief.ts';
import { knowsUnicode, wantsMotion } from '../terminal/colour.ts';
import { processIo } from '../terminal/io.ts';
import { listenToKeys } from '../terminal/keys.ts';
import { openScreenOn } from '../terminal/screen.ts';
import type { Recorder } from '../recording/recorder.ts';
import type { Frame, Recording } from '../recording/recording.ts';
import { drawFrame } from '../terminal-viewer/layout/frame.ts';
import { FrameClock } from '../terminal-viewer/playing/clock.ts';
import type { FrameOptions } from '../terminal-viewer/panels/context.ts';
import type { Cluster } from './cluster.ts';
import type { Others } from './look.ts';
import { Reporter, type RoundReport } from './report.ts';
import type { Deed } from './script.ts';
import type { Told } from './notices.ts';
import { bindingFor, DIGITS, menuOf, type Binding } from '../terminal/bindings.ts';
import { drawHelp, pressInHelp } from '../terminal-viewer/panels/help.ts';
import { FIRST_PHASE } from '../playback/player.ts';
import { MOVING } from '../recording/warp.ts';
import { Guide, type Situation } from './guide.ts';
import { SHARED_KEYS } from '../terminal/shared-keys.ts';

/** In milliseconds. A shorter round has time for too few frames. */
const SHORTEST_ANIMATED_ROUND = 200;
const LOSSES = [0, 0.1, 0.3, 0.5];
const PORTS = /:\d+\b/g;

export interface LiveOptions {
  readonly cluster: Cluster;
  readonly maker: Recorder;
  /** Milliseconds a round. */
  readonly round: number;
  /** The members that there can be: those that run, and those that may be started. */
  readonly capacity: number;
  readonly told: Told;
  /** Was it started by the learner's loop, to which q goes back? */
  readonly inLoop: boolean;
  /** The settings that the learner decided, in words. */
  readonly decided: readonly string[];
  /** Only where others may join: what they type now, if a member is up. */
  readonly invite: (() => string | undefined) | undefined;
  /** Called with each count of the members of other machines. */
  readonly onOthers: (others: Others) => void;
}

/** Shows a cluster as it runs, and handles key presses. */
export async function showLive(options: LiveOptions): Promise<void> {
  const { cluster, maker, round } = options;
  const io = processIo();
  const unicode = knowsUnicode(io.env, io.platform);
  const hand = new Hand(options);
  options.told.listen((sentence) => hand.hear(sentence));
  const reporter = new Reporter(cluster);
  let film: Recording | undefined;
  let partitioned: readonly NodeId[] | undefined;
  let drawnFor = '';
  let phase = 1;
  const clock = new FrameClock(io, (milliseconds) => {
    phase = Math.min(1, phase + milliseconds / round);
    clock.setRunning(phase < 1);
    draw();
  });
  const draw = (): void => {
    if (hand.helpPage !== undefined) return screen.draw(drawHelp(CLUSTER_KEYS, [], hand.helpPage, screen.size()));
    const paused = cluster.members.filter(({ state }) => state === 'stopped').map(({ id }) => id);
    const { view, subject } = hand.guide;
    const now = [view, subject, cluster.members.length, ...paused].join();
    if (film === undefined || now !== drawnFor) film = { ...maker.soFar(cluster.members.length), view, cluster: { paused, partitioned, subject } };
    drawnFor = now;
    const position = Math.max(0, film.frames.length - 2 + phase);
    const settled = film.frames[phase < MOVING ? Math.floor(position) : Math.ceil(position)];
    if (settled !== undefined) screen.draw(drawFrame(film, position, screen.size(), { unicode, brief: true, order: 'number', ...hand.told(film, settled) }));
  };
  // The round that has just ended plays while the next one runs.
  const playRound = (): void => {
    clock.setRunning(false);
    [film, partitioned, phase] = [undefined, hand.guide.partitioned, 1];
    if (!wantsMotion(io.env) || round < SHORTEST_ANIMATED_ROUND) return draw();
    phase = FIRST_PHASE;
    clock.setRunning(true);
  };
  const screen = openScreenOn(io, draw);
  const timer = setInterval(() => {
    cluster.nextRound();
    hand.nextRound();
    playRound();
    void reporter.look({ round: cluster.round, done: [] }, 2 * round).then((report) => {
      hand.see(report);
      options.onOthers(report.others);
      draw();
    });
  }, round);
  await new Promise<void>((quit) => {
    const stopListening = listenToKeys(io.stdin, (key) => {
      hand.press(key);
      if (hand.hasQuit) {
        stopListening();
        return quit();
      }
      draw();
    }, { canSuspend: false, screen, later: io.later });
  });
  clearInterval(timer);
  clock.setRunning(false);
  screen.close();
}

/** What somebody at the keys has done so far, and is told. */
class Hand {
  /** In menu order. */
  static readonly keys: readonly Binding<Hand>[] = [
    { keys: ['return'], help: 'stop the cluster, and go on with the course', isAvailable: (hand) => hand.#options.inLoop, label: () => 'go on', run: (hand) => (hand.hasQuit = true) },
    { ...SHARED_KEYS.crash, label: () => 'kill', run: (hand) => hand.#kill() },
    { keys: DIGITS, help: 'select a node by ID', label: () => 'select', run: (hand, key) => hand.#choose(key) },
    { keys: ['left', 'right'], aliases: ['up', 'down', 'tab'], help: 'previous or next node', run: (hand, key) => hand.#selectNeighbor(key) },
    {
      keys: ['j'],
      help: 'show how to join',
      label: (hand) => (hand.#options.invite === undefined ? undefined : 'join'),
      run: (hand) => hand.hear(hand.#invite() ?? 'start the cluster with --open to let other machines join'),
    },
    { keys: ['z'], help: 'pause or resume the node', label: () => 'pause', run: (hand) => hand.#pauseOrResume() },
    { ...SHARED_KEYS.restart, label: () => 'restart', run: (hand) => hand.#restart() },
    { keys: ['w'], help: 'write a value on the node', label: () => 'write', run: (hand) => hand.#write() },
    { ...SHARED_KEYS.partition, label: () => 'partition', run: (hand) => hand.#cutOrHeal() },
    { keys: ['i'], help: 'cut the node off from all others', run: (hand) => hand.#isolate() },
    { ...SHARED_KEYS.layout, label: (hand) => (hand.#showsTable ? 'network' : 'table'), run: (hand) => (hand.#showsTable = !hand.#showsTable) },
    { ...SHARED_KEYS.loss, label: () => 'loss', run: (hand, key) => hand.#lose(key === 'd' ? 1 : -1) },
    { keys: ['a'], help: 'add a node', label: () => 'add', run: (hand) => hand.#startOneMore() },
    { keys: ['?'], help: 'show the keys', label: () => 'help', run: (hand) => (hand.helpPage = 0) },
    { keys: ['q'], aliases: ['ctrl-c'], help: 'stop the cluster', label: (hand) => (hand.#options.inLoop ? 'back' : 'quit'), run: (hand) => (hand.hasQuit = true) },
  ];

  readonly guide: Guide;
  helpPage: number | undefined;
  hasQuit = false;
  #report: RoundReport | undefined;
  readonly #options: LiveOptions;
  #mark: NodeId = 0;
  /** The digits typed so far of the number of a member. */
  #typed = '';
  #said: string | undefined;
  /** In which round it was said; undefined for what stays until a key is pressed. */
  #saidIn: number | undefined;
  #invitation: string | undefined;
  /** The picture is a round behind the reports, so the header waits for a second one without errors. */
  #cleanReports = 0;
  #showsTable = false;
  #loss = 0;

  constructor(options: LiveOptions) {
    this.#options = options;
    this.guide = new Guide(options.inLoop, options.decided);
    this.#invitation = this.#invite();
    this.#said = this.#invitation;
    // The invitation leads to node 0, so the first k should kill another one.
    if (options.invite !== undefined) this.#mark = options.cluster.members.length - 1;
  }

  see(report: RoundReport): void {
    this.#report = report;
    this.#cleanReports = report.errors.length === 0 ? this.#cleanReports + 1 : 0;
  }

  /** What was done is told for a round or two. */
  nextRound(): void {
    if (this.#saidIn !== undefined && this.#options.cluster.round > this.#saidIn + 1) this.#said = undefined;
    this.#followInvitation();
  }

  /** Keeps an invitation on the screen true, and shows it again when the machine has another address. */
  #followInvitation(): void {
    const [before, now] = [this.#invitation, this.#invite()];
    this.#invitation = now;
    if (before === undefined || now === undefined) return;
    const hasMoved = now.replace(PORTS, '') !== before.replace(PORTS, '');
    if (hasMoved || this.#said === before) this.hear(now);
  }

  /** Something is told that nobody at the keys has asked for. */
  hear(sentence: string): void {
    [this.#said, this.#saidIn] = [sentence, undefined];
  }

  told(recording: Recording, frame: Frame): Omit<FrameOptions, 'unicode'> {
    const { round } = this.#options;
    const keys = menuOf<Hand>(Hand.keys, this);
    const situation = { recording, frame, selected: this.#mark };
    const caption = { text: this.#said ?? this.guide.sentence(situation), isCurrent: true };
    const speed = `${round} ms/round`;
    const facts = this.#facts(situation);
    return { mark: this.#mark, timeline: this.#showsTable, status: 'LIVE', speed, facts, keys, caption };
  }

  press(key: string): void {
    if (this.helpPage !== undefined) {
      this.helpPage = pressInHelp(this.helpPage, key);
      // Any other key closes the help, and does what the help said.
      if (this.helpPage !== undefined || key === '?') return;
    }
    if (!DIGITS.includes(key)) this.#typed = '';
    bindingFor(Hand.keys, key, this)?.run(this, key);
  }

  #selectNeighbor(key: string): void {
    const count = this.#options.cluster.members.length;
    this.#mark = (this.#mark + (key === 'left' || key === 'up' ? count - 1 : 1)) % count;
  }

  /** Digits that follow each other make one number, as far as there is such a member. */
  #choose(digit: string): void {
    const count = this.#options.cluster.members.length;
    this.#typed = Number(this.#typed + digit) < count ? this.#typed + digit : digit;
    if (Number(this.#typed) < count) this.#mark = Number(this.#typed);
    else return this.#say(`there is no node ${this.#typed}: choose 0 to ${count - 1}`);
  }

  #invite(): string | undefined {
    if (this.#options.invite === undefined) return undefined;
    const invitation = this.#options.invite();
    return invitation === undefined ? 'no local node is up to accept joins; r restarts one' : `join: ${invitation}`;
  }

  /** The selected node, now. */
  get #target(): { readonly id: NodeId; readonly round: number } {
    return { id: this.#mark, round: this.#options.cluster.round };
  }

  #kill(): void {
    const isSeed = this.#mark === 0 && this.#options.invite !== undefined;
    this.#perform({ do: 'kill', ...this.#target }, isSeed ? 'node 0 was killed; j shows the new join command' : undefined);
  }

  #pauseOrResume(): void {
    if (this.#options.cluster.members[this.#mark]?.state === 'stopped') this.#perform({ do: 'go', ...this.#target });
    else this.#perform({ do: 'stop', ...this.#target });
  }

  #restart(): void {
    this.#perform({ do: 'start', ...this.#target }, `Node ${this.#mark} restarted with empty state.`);
  }

  #write(): void {
    this.#perform({ do: 'write', ...this.#target, value: this.guide.nextValue });
  }

  #startOneMore(): void {
    const { cluster, capacity } = this.#options;
    const id = cluster.members.length;
    if (id < capacity) this.#perform({ do: 'start', id, round: cluster.round });
    else this.#say(`the cluster is limited to ${capacity} nodes`);
  }

  #cutOrHeal(): void {
    const { members, round } = this.#options.cluster;
    const half = Math.ceil(members.length / 2);
    this.#perform(this.guide.partitioned === undefined ? { do: 'cut', first: 0, last: half - 1, round } : { do: 'heal', round });
  }

  #isolate(): void {
    if (this.guide.partitioned !== undefined) return this.#say('press c to heal the partition first');
    this.#perform({ do: 'cut', first: this.#mark, last: this.#mark, round: this.#options.cluster.round });
  }

  #lose(direction: 1 | -1): void {
    this.#loss = LOSSES[LOSSES.indexOf(this.#loss) + direction] ?? this.#loss;
    this.#perform({ do: 'loss', share: this.#loss, round: this.#options.cluster.round }, `packet loss is now ${percent(this.#loss, 1)}`);
  }

  #perform(deed: Deed, done?: string): void {
    const refusal = this.#options.cluster.perform(deed);
    this.#say(refusal ?? done);
    if (refusal === undefined) this.guide.note(deed);
  }

  #say(sentence: string | undefined): void {
    this.#said = sentence;
    this.#saidIn = this.#options.cluster.round;
  }

  #faults(): string[] {
    return [...(this.guide.partitioned !== undefined ? ['PARTITIONED'] : []), ...(this.#loss > 0 ? [`loss ${percent(this.#loss, 1)}`] : [])];
  }

  /** What is so, the most important first: how many live, what they do not know, and what it costs. */
  #facts(situation: Situation): string[] {
    if (this.#report === undefined) return ['starting'];
    const { up, stopped, gone, datagrams, bytes, others } = this.#report;
    const counts = [`${up} up`, ...(stopped > 0 ? [`${stopped} paused`] : []), ...(gone > 0 ? [`${gone} down`] : [])];
    const state = this.guide.state(situation, this.#cleanReports > 1);
    const perSecond = 1_000 / this.#options.round;
    return [
      [...counts, ...(state === undefined ? [] : [state]), ...this.#faults()].join(', '),
      ...(others.known > 0 ? [`remote: ${others.alive} of ${others.known} alive`] : []),
      `${Math.round(datagrams * perSecond)} datagrams/s, ${((bytes * perSecond) / 1_000).toFixed(1)} kB/s`,
    ];
  }
}

export const CLUSTER_KEYS = Hand.keys;
