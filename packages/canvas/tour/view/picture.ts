/** The deck's picture, reduced to what one screen of the tour is about. */
import type { Line } from '../../drawing/curves.ts';
import { lookOf, type Look } from '../../drawing/looks.ts';
import { reachOf, type MovingFlight } from '../../drawing/messages.ts';
import { Picture } from '../../drawing/picture.ts';
import { GROUND, INK, MUTED, VERMILLION, YELLOW } from '../../drawing/palette.ts';
import { toScreen, viewOf, type Viewport } from '../../drawing/viewport.ts';
import { RING } from '../../run/place.ts';
import type { Run } from '../../run/run.ts';
import type { Clip } from '../tour-clip.ts';
import { pairsIn, type Attributes, type Screen } from '../tour.ts';
import { valueIn } from '../../../../src/recording/reading.ts';
import { BELIEF_CODES, type Flight } from '../../../../src/recording/recording.ts';
import { flightsIn } from '../../../../src/recording/story/moment.ts';
import { bright, bringsWatchedKey, faint, isSync } from '../../../../src/recording/views/messages.ts';
import type { Role } from '../../../../src/recording/views/roles.ts';
import type { SceneMessage } from '../../../../src/recording/views/view.ts';

/** Four nodes stand in a square, which leaves room for their cards above and below it. */
const CORNERS = [-0.6, 0.6].flatMap((y) => [1.25 * y, -1.25 * y].map((x) => ({ x, y })));

export class TourPicture extends Picture {
  /** By the role that the view gives a node. */
  readonly legend = new Map<Role | undefined, Look>();
  /** The nodes that the reader has crashed. They are drawn so at once, and stop when the next round begins. */
  readonly tapped = new Set<number>();
  /** Each node shows its value, with the version and the writer. */
  readonly hasCards: boolean;
  readonly #screen: Screen;
  /** The kinds of message that stay in view, with their words. */
  readonly #lines: ReadonlyMap<string | undefined, string>;
  readonly #run: Run;
  readonly #clip: Clip;
  readonly #looks = new WeakMap<readonly Look[], readonly Look[]>();

  constructor(screen: Screen, run: Run, figure: Attributes, clip: Clip) {
    super(run);
    this.hasCards = 'cards' in figure;
    if (this.hasCards) run.places = CORNERS;
    this.#screen = screen;
    this.#lines = new Map(pairsIn(screen.attributes.lines));
    this.#run = run;
    this.#clip = clip;
    this.hasMarks = false;
    this.about = figure.about === undefined ? undefined : Number(figure.about);
    for (const [name, label] of pairsIn(figure.legend)) {
      const role = /^\d/.test(name) ? Number(name) : (name as Role);
      this.legend.set(role, lookOf({ label, role }));
    }
  }

  override looksAt(position: number): readonly Look[] {
    const original = super.looksAt(position);
    if (!this.#looks.has(original)) {
      this.#looks.set(
        original,
        original.map((look, node) => this.legend.get(this.tapped.has(node) ? 'down' : look.role) ?? look),
      );
    }
    return this.#looks.get(original)!;
  }

  override messagesAt(position: number): readonly SceneMessage[] {
    const { featured } = this.#clip;
    if (featured.size > 0) {
      return [...featured].map(([flight, label]) => ({
        ...bright({ label, role: this.#roleOf(flight) }, flight),
        flight,
        isSelected: false,
      }));
    }
    return super
      .messagesAt(position)
      .filter(({ flight }) => this.#matters(flight))
      .map((message) => ({ ...message, role: this.#roleOf(message.flight) }));
  }

  override flightsAt(position: number): MovingFlight[] {
    const flights = super.flightsAt(position);
    if (this.#clip.featured.size === 0) {
      const { head, now } = this.#run;
      if (!head.playing) return this.#linesUpTo(now.round);
      return 'keep' in this.#screen.attributes ? [...this.#linesUpTo(now.round - 1), ...flights] : flights;
    }
    return flights.map((moving) => ({
      ...moving,
      isLabeled: moving.label !== '' && moving.progress > 0,
      hasArrow: true,
      isTwoWay: flights.some(({ flight }) => flight.from === moving.flight.to && flight.to === moving.flight.from),
    }));
  }

  /** What each kind of line in the picture at rest means. */
  lineKey(): Pick<Line, 'name' | 'color' | 'dash'>[] {
    const examples = new Map(this.#linesUpTo(Math.ceil(this.#clip.end)).map((line) => [line.label, line]));
    examples.delete('');
    return [...examples].map(([name, line]) => ({ name, color: lookOf(line).color, dash: line.reach < 1 ? [1] : [] }));
  }

  paint(context: CanvasRenderingContext2D, width: number, height: number): void {
    const { places, head } = this.#run;
    const view = viewOf(width, height, places.length);
    this.paintNetwork(context, width, height, head.position, undefined);
    if (this.hasCards) this.#paintCards(context, view);
    if (!head.playing) this.#paintNotes(context, view);
    this.#paintCable(context, view);
  }

  /** On a node's inner side, where the ring has room. */
  #paintNotes(context: CanvasRenderingContext2D, view: Viewport): void {
    for (const [node, text] of pairsIn(this.#screen.attributes.notes)) {
      const place = this.#run.places[Number(node)]!;
      const { x, y } = toScreen(view, place);
      const side = place.x > 0.01 ? -1 : 1;
      context.save();
      context.font = `bold ${Math.max(14, Math.min(20, view.scale / 10))}px system-ui, sans-serif`;
      context.textAlign = side < 0 ? 'right' : 'left';
      context.textBaseline = 'middle';
      paintOutlined(context, text, x + side * 1.5 * view.radius, y, YELLOW);
      context.restore();
    }
  }

  #paintCards(context: CanvasRenderingContext2D, view: Viewport): void {
    const { places, head, film } = this.#run;
    const size = Math.max(14, Math.min(20, view.scale / 10));
    context.save();
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    for (const [node, { role, word, color }] of this.looksAt(head.position).entries()) {
      if (typeof role !== 'number') continue;
      const { version, node: writer } = film!.scenario.writes[role]!;
      const { x, y } = toScreen(view, places[node]!);
      const top = places[node]!.y < 0 ? y - view.radius - 2.4 * size : y + view.radius + 1.2 * size;
      const width = Math.min(1.4 * view.scale, 2 * Math.min(x, context.canvas.clientWidth - x) - 8);
      context.font = `bold ${1.15 * size}px system-ui, sans-serif`;
      context.fillStyle = color;
      const lost = this.#replacedValue(node, role);
      context.fillText(lost === undefined ? word : `${word} (was ${this.legend.get(lost)!.word})`, x, top, width);
      context.font = `${size}px system-ui, sans-serif`;
      context.fillStyle = INK;
      context.fillText(`version ${version}, writer ${writer}`, x, top + 1.25 * size, width);
    }
    context.restore();
  }

  /** The value that a node held before `current`. Its own write may have been replaced within one round. */
  #replacedValue(node: number, current: number): number | undefined {
    const { film, head } = this.#run;
    const held = film!.frames.slice(0, Math.floor(head.position) + 1).map(({ cells }) => valueIn(cells[node]!));
    const written = film!.scenario.writes.findIndex((write) => write.node === node && write.round <= head.position);
    return [...held, written].find((value) => value !== -1 && value !== current);
  }

  /** What the cards say, for a screen reader. */
  describeCards(): string[] {
    return this.looksAt(this.#run.head.position).flatMap(({ role, word }, node) => {
      if (!this.hasCards || typeof role !== 'number') return [];
      const { version, node: writer } = this.#run.film!.scenario.writes[role]!;
      return `Node ${node}: ${word}, version ${version}, writer ${writer}`;
    });
  }

  /** Names the partition, and keeps its line in view after it has healed. */
  #paintCable(context: CanvasRenderingContext2D, view: Viewport): void {
    const { cutLine, now, head } = this.#run;
    if (cutLine === undefined) return;
    const isBroken = this.#run.isCut(head.playing ? now.round : now.round + 1);
    const [from, to] = cutLine.map((end) => toScreen(view, end));
    const label = [isBroken ? 'cable broken' : 'cable fixed', view.centerX, view.centerY + view.scale * 0.7] as const;
    context.save();
    context.strokeStyle = MUTED;
    context.lineWidth = 1;
    context.setLineDash([3, 6]);
    if (!isBroken) context.stroke(new Path2D(`M ${from!.x} ${from!.y} L ${to!.x} ${to!.y}`));
    context.setLineDash([]);
    context.font = `bold ${Math.max(13, view.scale / 12)}px system-ui, sans-serif`;
    context.textAlign = 'center';
    paintOutlined(context, ...label, isBroken ? VERMILLION : MUTED);
    context.restore();
  }

  #linesUpTo(last: number): MovingFlight[] {
    const { source, places, cutLine, frame } = this.#run;
    if (this.#lines.size === 0 || last < 1) return [];
    source!.record(last);
    const rounds = 'keep' in this.#screen.attributes ? Array.from({ length: last }, (_, index) => index + 1) : [last];
    return rounds
      .flatMap((round) => flightsIn(source!.recording, round))
      .flatMap((flight) => {
        const kind = this.#kindOf(flight);
        const label = this.#lines.get(kind);
        if (label === undefined) return [];
        const role = kind === 'wasted' || kind === 'lost' ? 'message' : this.#roleOf(flight);
        const reach = reachOf(flight, places, cutLine);
        // After an attack, so many bright arrows would hide the crashed nodes.
        const look = places.length > RING && frame!.crashed + this.tapped.size > 0 ? faint : bright;
        return {
          ...look({ label, role }, flight),
          flight,
          reach,
          progress: 1,
          hasArrow: look === bright,
          isSelected: false,
        };
      });
  }

  #kindOf(flight: Flight): 'news' | 'refutation' | 'repair' | 'lost' | 'wasted' | undefined {
    if (this.about !== undefined) {
      const news = flight.news.findLast(({ about }) => about === this.about);
      if (news === undefined || flight.to === this.about) return undefined;
      return news.belief === BELIEF_CODES.alive ? 'refutation' : 'news';
    }
    if (bringsWatchedKey(flight)) return isSync(flight) ? 'repair' : 'news';
    if (flight.value === -1) return undefined;
    return flight.outcome === 'lost' ? 'lost' : 'wasted';
  }

  #matters(flight: Flight): boolean {
    if (this.about !== undefined) return flight.news.some(({ about }) => about === this.about);
    return !isSync(flight) || bringsWatchedKey(flight);
  }

  /** A message has the color of the news that it spreads, or that of repair. All others are white. */
  #roleOf(flight: Flight): Role {
    if (isSync(flight)) return 'sync';
    if (flight.message.type !== 'push') return 'probe';
    if (flight.value !== -1) return flight.value;
    const belief = flight.news.find(({ about }) => about === this.about)?.belief;
    if (belief === BELIEF_CODES.dead) return 'aware';
    return belief === BELIEF_CODES.suspect ? 'suspect' : 'probe';
  }
}

/** The outline keeps lines from striking out the text. */
function paintOutlined(context: CanvasRenderingContext2D, text: string, x: number, y: number, color: string): void {
  context.strokeStyle = GROUND;
  context.lineJoin = 'round';
  context.lineWidth = 10;
  context.strokeText(text, x, y);
  context.fillStyle = color;
  context.fillText(text, x, y);
}
