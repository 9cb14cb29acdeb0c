import type { LinkFault, Scenario } from '../../../src/sim/scenario.ts';
import { outlineOf, partitionIn, slowNodesIn, type Partition } from '../run/conditions.ts';
import type { Chain } from '../run/causal-chain.ts';
import type { Motion } from '../../../src/recording/recording.ts';
import { pagesIn } from '../../../src/recording/views/clients.ts';
import { placementOf } from '../../../src/recording/views/placement.ts';
import { rolesAt, sceneOf, type RoundScene } from '../../../src/recording/views/scene.ts';
import type { SceneMessage } from '../../../src/recording/views/view.ts';
import type { RunView } from '../run/run.ts';
import type { Across } from '../run/run-state.ts';
import { roundAt, warpOf, type Warp } from '../../../src/recording/warp.ts';
import { paintBars } from './bars.ts';
import { paintCurve } from './chart.ts';
import { linesOf, topOf, topOfBars } from './curves.ts';
import { Layer } from './surface.ts';
import { isDying, lookOf, type Look, type Looks } from './looks.ts';
import { reachOf, type MovingFlight } from './messages.ts';
import { paintNetwork } from './network.ts';
import { spotlightMessages } from '../../../src/recording/story/spotlight.ts';
import type { Cue } from '../../../src/playback/player.ts';
import { percent } from '../../../src/platform/text/brief.ts';

/** What a run looks like at a moment. It keeps what has not changed since the last picture. */
export class Picture {
  marksSlowNodes = true;
  /** Whether to mark where a message was lost, and a node that is about to change. */
  hasMarks = true;
  /** Shows what each node believes about this one, whatever the view would choose. */
  about: number | undefined;
  /** A slide chooses a node only to point at it. In the browser edition, choosing a node selects it. */
  showsChosenTraffic = false;
  /** Set by a front end that tells the run's story. The deck has its own stops. */
  cue: Pick<Cue, 'spotlight' | 'hidesMessages'> = {};
  readonly #run: RunView;
  readonly #lines = new Layer();
  readonly #nodes = new Layer();
  readonly #axes = new Layer();
  readonly #warps = new WeakMap<Motion, Warp>();
  #looks: { readonly shows: readonly unknown[]; readonly kinds: Looks; readonly looks: readonly Look[] } | undefined;
  #partition: (Partition & { readonly fault: LinkFault }) | undefined;
  #still: readonly unknown[] = [];

  constructor(run: RunView) {
    this.#run = run;
  }

  /** How the nodes look at `position`. The same list as last time, where nothing has changed. */
  looksAt(position: number): readonly Look[] {
    return this.#looksAt(position).looks;
  }

  /** How nodes can look at all. */
  kindsAt(position: number): Looks {
    return this.#looksAt(position).kinds;
  }

  /** The messages that the view shows in the round on screen. The same list for as long as they stay the same. */
  messagesAt(position: number): readonly SceneMessage[] {
    return this.#run.film === undefined ? [] : this.#sceneAt(position).messages;
  }

  /** Those messages, and how far they are. */
  flightsAt(position: number): MovingFlight[] {
    const { film, places, cutLine } = this.#run;
    if (film === undefined) return [];
    const { round, phase } = roundAt(position);
    const warp = this.#warpIn(round);
    const partition = this.#partitionIn(film.scenario, round);
    const cut = partition && (cutLine ?? partition.line);
    const { spotlight, hidesMessages } = this.cue;
    if (hidesMessages === true) return [];
    const moving = spotlight === undefined
      ? this.messagesAt(position).map((message) => ({ ...message, progress: warp.progressOf(message.flight, phase) }))
      : spotlightMessages(this.#sceneAt(position), spotlight);
    return moving.map((message) => Object.assign(message, { reach: reachOf(message.flight, places, cut) }));
  }

  paintNetwork(ctx: CanvasRenderingContext2D, width: number, height: number, position: number, dragged: Across | undefined, chain?: Chain): void {
    const run = this.#run;
    const { round, phase } = roundAt(position);
    // A picture that stands still shows what a press on Play would meet.
    const partition = run.film && this.#partitionIn(run.film.scenario, run.head.playing || phase < 1 ? round : round + 1);
    const cut = dragged ?? (partition && (run.cutLine ?? partition.line));
    const asked = run.film?.frames[round]?.motion?.flights[run.asked?.message ?? -1];
    const scene = {
      places: run.places, looks: this.looksAt(position), flights: this.flightsAt(position), cut, apart: cut === undefined ? partition?.side : undefined, asked, chain: asked === undefined ? chain?.arrows : undefined,
      selected: this.#selected, chosen: run.asked?.node ?? run.chosen, pending: run.head.playing || !this.hasMarks ? [] : run.pending,
      pages: run.film && pagesIn(run.film, run.film.frames[round]!),
      placement: run.film && placementOf(run.film.scenario, round),
      marksLosses: this.hasMarks,
      named: this.cue.spotlight?.moment.nodes,
      slow: this.marksSlowNodes && run.film ? slowNodesIn(run.film.scenario, round) : [],
    };
    paintNetwork(ctx, width, height, scene, { lines: this.#lines, nodes: this.#nodes });
  }

  /** Draws the chart, if it is another one than last time. */
  paintChart(ctx: CanvasRenderingContext2D, width: number, height: number, position: number, { hasKey = true } = {}): void {
    const { film, settings, earlier } = this.#run;
    if (film === undefined) return;
    const { round } = roundAt(position);
    const column = Math.round((position / film.scenario.rounds) * ctx.canvas.width);
    const paired = this.#run.paired.flatMap((other) => [other.film, other.now.round]);
    const now = [film, earlier, width, height, ctx.canvas.width, column, round, settings.view, settings.theory, ...paired];
    if (now.every((each, i) => each === this.#still[i])) return;
    this.#still = now;
    if (settings.view === 'calls') {
      const calls = film.frames[round]!.called;
      paintBars(ctx, width, height, { calls, fanout: settings.fanout, rounds: round, top: topOfBars(this.#run) });
      return;
    }
    paintCurve(ctx, width, height, { lines: linesOf(this.#run, round), rounds: film.scenario.rounds, position, top: topOf(this.#run), hasKey }, this.#axes);
  }

  /** What the lines of the chart are, and how high those stand that grow with the run. */
  curveWords(position: number): string {
    const { round } = roundAt(position);
    const top = topOf(this.#run);
    const lines = linesOf(this.#run, round).map(({ name, shares, grows }) => {
      const share = shares[grows ? Math.min(round, shares.length - 1) : shares.length - 1] ?? 0;
      return `${name} ${top === undefined ? percent(share) : Math.round(share * top)}${grows ? '' : ' at the end'}`;
    });
    return `Chart up to round ${round}: ${lines.join(', ')}`;
  }

  /** The same object for as long as the partition lasts, so that its layer is not redrawn. */
  #partitionIn(scenario: Scenario, round: number): Partition | undefined {
    const fault = partitionIn(scenario, round);
    if (fault === undefined) return undefined;
    if (this.#partition?.fault !== fault) this.#partition = { fault, ...outlineOf(fault, this.#run.places) };
    return this.#partition;
  }

  get #selected(): number | undefined {
    return this.#run.asked?.node ?? (this.showsChosenTraffic ? this.#run.chosen : undefined);
  }

  #sceneAt(position: number): RoundScene {
    return sceneOf(this.#run.film!, roundAt(position).round, { selected: this.#selected, about: this.about });
  }

  #looksAt(position: number): { readonly kinds: Looks; readonly looks: readonly Look[] } {
    const { round, phase } = roundAt(position);
    const scene = this.#sceneAt(position);
    const at = this.cue.spotlight?.at ?? this.#warpIn(round).timeOf(phase);
    const shows = [scene, scene.changes.findIndex((change) => change.at > at)];
    const known = this.#looks;
    if (known !== undefined && shows.every((each, i) => each === known.shows[i])) return known;
    const byRole = new Map(scene.categories.map((category) => [category.role, lookOf(category, isDying(scene))]));
    const rare = scene.categories.filter(({ isRare }) => isRare).map(({ role }) => byRole.get(role)!);
    this.#looks = { shows, kinds: { all: [...byRole.values()], rare }, looks: rolesAt(scene, at).map((role) => byRole.get(role)!) };
    return this.#looks;
  }

  /** All messages set the pace, because the browser can step through those that are not drawn. */
  #warpIn(round: number): Warp {
    const motion = this.#run.film!.frames[round]!.motion!;
    if (!this.#warps.has(motion)) this.#warps.set(motion, warpOf(motion.flights));
    return this.#warps.get(motion)!;
  }
}
