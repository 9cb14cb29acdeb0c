/** The spread per round, beside the run that it is compared to. The deck's chart draws it. */
import { paintCurve } from '../../src/canvas/draw/chart.ts';
import type { Line } from '../../src/canvas/draw/curves.ts';
import { lookOf } from '../../src/canvas/draw/looks.ts';
import { MUTED } from '../../src/canvas/draw/palette.ts';
import { Layer, Surface } from '../../src/canvas/draw/surface.ts';
import type { Run } from '../../src/canvas/model/run.ts';
import { clipOf, fillIn } from '../../src/canvas/model/tour-clip.ts';
import type { Screen } from '../../src/canvas/model/tour.ts';

/** The deck's chart is designed for a projector, so it is scaled down to the size of the legend's text. */
const DECK_FONT_SIZE = 24;
const MAX_LABELED_ROUNDS = 10;

export class TourChart {
  readonly surface = new Surface();
  readonly #axes = new Layer();

  /** Returns its lines, for the key. */
  paint(screen: Screen, run: Run, baseline: Run | undefined): Line[] {
    const lines = spreadLines(screen, run, baseline);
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
    return lines;
  }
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
  const { word, color } = lookOf({ label: fillIn(name, frames.at(-1)!, recording), role: 'hot' });
  // The first frame comes just before the write.
  const shares = frames.map(({ round, knowing, cells }) => (round === 0 ? 1 : knowing) / cells.length);
  return { name: word, shares, color, width: 5, dash: [], grows: true };
}
