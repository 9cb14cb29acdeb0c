/** The deck's picture, reduced to what one screen of the tour is about. */
import { lookOf, type Look } from '../../src/canvas/draw/looks.ts';
import type { MovingFlight } from '../../src/canvas/draw/messages.ts';
import { Picture } from '../../src/canvas/draw/picture.ts';
import type { Run } from '../../src/canvas/model/run.ts';
import type { Clip } from '../../src/canvas/model/tour-clip.ts';
import { pairsIn, type Attributes } from '../../src/canvas/model/tour.ts';
import { BELIEF_CODES, type Flight } from '../../src/recording/recording.ts';
import { bright, bringsWatchedKey, isSync } from '../../src/recording/views/messages.ts';
import type { Role } from '../../src/recording/views/roles.ts';
import type { SceneMessage } from '../../src/recording/views/view.ts';

/** A color keeps one meaning. The second value would look like news of a crash, so it takes the third's. */
const SUBSTITUTES = new Map<Role, Role>([[1, 2]]);

export class TourPicture extends Picture {
  /** By the role that the view gives a node. */
  readonly legend = new Map<Role | undefined, Look>();
  /** The nodes that the reader has crashed. They are drawn so at once, and stop when the next round begins. */
  readonly tapped = new Set<number>();
  readonly #run: Run;
  readonly #clip: Clip;
  readonly #looks = new WeakMap<readonly Look[], readonly Look[]>();

  constructor(run: Run, figure: Attributes, clip: Clip) {
    super(run);
    this.#run = run;
    this.#clip = clip;
    this.hasMarks = false;
    this.about = figure.about === undefined ? undefined : Number(figure.about);
    for (const [name, label] of pairsIn(figure.legend)) {
      const role = /^\d/.test(name) ? Number(name) : (name as Role);
      this.legend.set(role, lookOf({ label, role: SUBSTITUTES.get(role) ?? role }));
    }
  }

  override looksAt(position: number): readonly Look[] {
    const original = super.looksAt(position);
    if (!this.#looks.has(original)) {
      const roles = new Map<number, Role>(this.#wronglyDeclaredDead().map((node) => [node, 'dead']));
      for (const node of this.tapped) roles.set(node, 'down');
      this.#looks.set(
        original,
        original.map((look, node) => this.legend.get(roles.get(node) ?? look.role) ?? look),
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
    if (this.#clip.featured.size === 0) return flights;
    return flights.map((moving) => ({
      ...moving,
      isLabeled: moving.label !== '' && moving.progress > 0,
      hasArrow: true,
      isTwoWay: flights.some(({ flight }) => flight.from === moving.flight.to && flight.to === moving.flight.from),
    }));
  }

  #matters(flight: Flight): boolean {
    if (this.about !== undefined) return flight.news.some(({ about }) => about === this.about);
    return !isSync(flight) || bringsWatchedKey(flight);
  }

  /** A message has the color of the news that it spreads. All others are white. */
  #roleOf(flight: Flight): Role {
    if (flight.message.type !== 'push') return 'probe';
    if (flight.value !== -1) return SUBSTITUTES.get(flight.value) ?? flight.value;
    const belief = flight.news.find(({ about }) => about === this.about)?.belief;
    if (belief === BELIEF_CODES.dead) return 'aware';
    return belief === BELIEF_CODES.suspect ? 'suspect' : 'probe';
  }

  /** They stay marked after they have refuted, so that the last picture shows every mistake. */
  #wronglyDeclaredDead(): number[] {
    const { film, frame } = this.#run;
    return this.legend.has('dead') ? film!.falseDeaths.slice(0, frame!.everFalselyDead).map(({ peer }) => peer) : [];
  }
}
