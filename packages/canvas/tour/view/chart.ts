/** The spread or its cost per round, beside the run that it is compared to. The deck's chart draws it. */
import { paintCurve } from '../../drawing/chart.ts';
import type { Line } from '../../drawing/curves.ts';
import { lookOf } from '../../drawing/looks.ts';
import { INK, MUTED } from '../../drawing/palette.ts';
import { Layer, Surface } from '../../drawing/surface.ts';
import type { Run } from '../../run/run.ts';
import { clipOf, figureOf, fillIn } from '../tour-clip.ts';
import type { Screen } from '../tour.ts';
import type { Frame, Recording } from '../../../../src/recording/recording.ts';

/** The deck's chart is designed for a projector, so it is scaled down to the size of the legend's text. */
const DECK_FONT_SIZE = 24;
const MAX_LABELED_ROUNDS = 10;

export class TourChart {
  readonly surface = new Surface();
  readonly #axes = new Layer();

  /** Returns its lines, for the key. */
  paint(screen: Screen, run: Run, baseline: Run | undefined): Line[] {
    const { lines, top } =
      'plot' in screen.attributes ? costLines(screen, run, baseline) : spreadLines(screen, run, baseline);
    const rounds = Math.max(clipOf(screen, run).end, ...lines.map(({ shares }) => shares.length - 1));
    const isLabeled = lines.length === 1 && rounds <= MAX_LABELED_ROUNDS;
    const curve = { lines, rounds, top, isLabeled, position: run.head.position, hasKey: false };
    const { canvas } = this.surface;
    const scale = parseFloat(getComputedStyle(canvas).fontSize) / DECK_FONT_SIZE;
    canvas.ariaLabel = `By round: ${lines.map(({ name }) => name).join('; ')}`;
    this.surface.paint((context, width, height) => {
      context.scale(scale, scale);
      paintCurve(context, width / scale, height / scale, curve, this.#axes);
    });
    return lines;
  }
}

/** A frame's height in the chart, from 0 to 1. */
type Measure = (frame: Frame, recording: Recording) => number;

interface Plot {
  readonly lines: Line[];
  /** What the top of the axis stands for. Without it, the lines are percentages. */
  readonly top: number | undefined;
}

function spreadLines(screen: Screen, run: Run, baseline: Run | undefined): Plot {
  const { nodes } = run.settings;
  // The first frame comes just before the write.
  const shareOf = ({ round, knowing, cells }: Frame): number => (round === 0 ? 1 : knowing) / cells.length;
  const own = lineOf(screen.attributes.chart!, run, run.now.round, shareOf);
  const top = (baseline ?? run).settings.nodes === nodes ? nodes : undefined;
  return { lines: [own, ...baselineLines(screen, run, baseline, shareOf)], top };
}

/** Messages are white, so that they are not mistaken for nodes. A second line counts some of them. */
function costLines(screen: Screen, run: Run, baseline: Run | undefined): Plot {
  const { plot = '', chart = '' } = screen.attributes;
  const top = Number(screen.attributes.top);
  const measures = plot.split(' ').map(
    (name): Measure =>
      (frame, recording) =>
        figureOf(name, frame, recording) / top,
  );
  const [all, ...parts] = chart.split(' | ').map((name, index) => lineOf(name, run, run.now.round, measures[index]!));
  return { lines: [{ ...all!, color: INK }, ...parts, ...baselineLines(screen, run, baseline, measures[0]!)], top };
}

function baselineLines(screen: Screen, run: Run, baseline: Run | undefined, measure: Measure): Line[] {
  // A slider may be at the value that it is compared to.
  if (baseline === undefined || baseline === run) return [];
  const { end } = clipOf({ ...screen, to: screen.to === 0 ? 'all' : screen.to }, baseline);
  const line = lineOf(screen.baseline!.title!, baseline, end, measure);
  return [{ ...line, color: MUTED, width: 3, dash: [6, 6], grows: false }];
}

function lineOf(name: string, { source }: Run, lastRound: number, measure: Measure): Line {
  source!.record(lastRound);
  const { recording } = source!;
  const frames = recording.frames.slice(0, lastRound + 1);
  const { word, color } = lookOf({ label: fillIn(name, frames.at(-1)!, recording), role: 'hot' });
  return {
    name: word,
    shares: frames.map((frame) => measure(frame, recording)),
    color,
    width: 5,
    dash: [],
    grows: true,
  };
}
