/** The spread per round, beside the run that it is compared to. The deck's chart draws it. */
import { paintCurve } from '../../src/canvas/draw/chart.ts';
import type { Line } from '../../src/canvas/draw/curves.ts';
import { lookOf, type Look } from '../../src/canvas/draw/looks.ts';
import { MUTED } from '../../src/canvas/draw/palette.ts';
import { Layer, Surface } from '../../src/canvas/draw/surface.ts';
import type { Run } from '../../src/canvas/model/run.ts';
import { clipOf, fillIn } from '../../src/canvas/model/tour-clip.ts';
import type { Screen } from '../../src/canvas/model/tour.ts';
import type { Frame } from '../../src/recording/recording.ts';
import type { Role } from '../../src/recording/views/roles.ts';

/** The deck's chart is designed for a projector, so it is scaled down to the size of the legend's text. */
const DECK_FONT_SIZE = 24;
const MAX_LABELED_ROUNDS = 10;

export class TourChart {
  readonly surface = new Surface();
  readonly #axes = new Layer();

  /** Returns the lines that the network's legend does not explain. */
  paint(screen: Screen, run: Run, baseline: Run | undefined, legend: ReadonlyMap<Role | undefined, Look>): Line[] {
    const lines = run.settings.view === 'values' ? valueLines(run, legend) : spreadLines(screen, run, baseline);
    const rounds = Math.max(clipOf(screen, run).end, ...lines.map(({ shares }) => shares.length - 1));
    const { nodes } = run.settings;
    const isLabeled = lines.length === 1 && rounds <= MAX_LABELED_ROUNDS;
    const top = (baseline ?? run).settings.nodes === nodes ? nodes : undefined;
    const curve = { lines, rounds, top, isLabeled, position: run.head.position, hasKey: false };
    const { canvas } = this.surface;
    const scale = parseFloat(getComputedStyle(canvas).fontSize) / DECK_FONT_SIZE;
    canvas.ariaLabel = `Nodes per round: ${lines.map(({ name }) => name).join('; ')}`;
    this.surface.paint((context, width, height) => {
      context.scale(scale, scale);
      paintCurve(context, width / scale, height / scale, curve, this.#axes);
    });
    return run.settings.view === 'values' ? [] : lines;
  }
}

function lineOf({ word, color }: Look, frames: readonly Frame[], count: (frame: Frame) => number): Line {
  const shares = frames.map((frame) => count(frame) / frame.cells.length);
  return { name: word, shares, color, width: 5, dash: [], grows: true };
}

function valueLines({ film, now }: Run, legend: ReadonlyMap<Role | undefined, Look>): Line[] {
  const frames = film!.frames.slice(0, now.round + 1);
  return film!.values.map((_, value) => lineOf(legend.get(value)!, frames, ({ holders }) => holders[value] ?? 0));
}

function spreadLines(screen: Screen, run: Run, baseline: Run | undefined): Line[] {
  const own = spreadLine(screen.attributes.chart!, run, run.now.round);
  // A slider may be at the value that it is compared to.
  if (baseline === undefined || baseline === run) return [own];
  const { end } = clipOf({ ...screen, to: screen.to === 0 ? 'all' : screen.to }, baseline);
  const other = spreadLine(screen.baseline!.title!, baseline, end);
  return [own, { ...other, color: MUTED, width: 3, dash: [6, 6], grows: false }];
}

function spreadLine(name: string, { source }: Run, lastRound: number): Line {
  source!.record(lastRound);
  const { recording } = source!;
  const frames = recording.frames.slice(0, lastRound + 1);
  const look = lookOf({ label: fillIn(name, frames.at(-1)!, recording), role: 'hot' });
  // The first frame comes just before the write.
  return lineOf(look, frames, ({ round, knowing }) => (round === 0 ? 1 : knowing));
}
