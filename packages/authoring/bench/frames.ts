import { STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { record } from '../../../src/runner/recording/record.ts';
import type { ColourLevel } from '../../../src/terminal/colour.ts';
import type { Line, Size } from '../../../src/platform/text/line.ts';
import { painter } from '../../../src/terminal/paint.ts';
import { framed } from '../../../src/terminal/screen.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { drawFrame } from '../../../src/terminal-viewer/layout/frame.ts';
import { median } from '../../../src/platform/median.ts';

/** About as many as watch mode draws. */
const FRAMES_PER_ROUND = 6;

/** What a frame costs: medians, and the worst, over the frames of a film played from start to end. */
export interface FrameCost {
  readonly frames: number;
  readonly bytes: number;
  readonly mostBytes: number;
  readonly milliseconds: number;
  readonly mostMilliseconds: number;
}

/**
 * Draws every frame of `film` after the first and takes the difference to the one before, as the
 * player does. `clock` answers in milliseconds. The film is played `passes` times, for the code to be
 * compiled; the last time counts.
 */
export function measureFrames(film: Recording, size: Size, level: ColourLevel, clock: () => number, passes = 20): FrameCost {
  const paint = painter(level);
  const options = { unicode: true, playing: true, status: 'PLAYING', speed: '4 rounds/s', keys: ['space pause', 'left/right step', 'q quit'] };
  const perRound = film.frames[0]!.motion === undefined ? 1 : FRAMES_PER_ROUND;
  let bytes: number[] = [];
  let times: number[] = [];
  for (let pass = 0; pass < passes; pass++) {
    bytes = [];
    times = [];
    let shown: readonly Line[] = drawFrame(film, 0, size, options);
    for (let frame = 1; frame <= (film.frames.length - 1) * perRound; frame++) {
      const position = frame / perRound;
      const start = clock();
      const lines = drawFrame(film, position, size, options);
      const written = framed(shown, lines, paint);
      times.push(clock() - start);
      bytes.push(Buffer.byteLength(written));
      shown = lines;
    }
  }
  return {
    frames: bytes.length,
    bytes: median(bytes),
    mostBytes: Math.max(0, ...bytes),
    milliseconds: median(times),
    mostMilliseconds: Math.max(0, ...times),
  };
}

const SIZES: readonly Size[] = [{ columns: 80, rows: 24 }, { columns: 160, rows: 45 }];
const NODES: readonly number[] = [40, 1000];

/** Millions of colours: the most bytes that a colour can take. */
const LEVEL = 3;

/** What a frame costs in one size of terminal. */
export interface MeasuredFrames extends FrameCost {
  readonly nodes: number;
  readonly size: Size;
}

/**
 * Records step 04 through the code in the folder `code`, and measures what drawing it takes. Throws
 * an Error with a sentence when the code cannot be recorded.
 */
export async function measureAllFrames(code: string): Promise<MeasuredFrames[]> {
  const measured: MeasuredFrames[] = [];
  for (const nodes of NODES) {
    const film = await filmOf(code, nodes);
    for (const size of SIZES) measured.push({ nodes, size, ...measureFrames(film, size, LEVEL, () => performance.now()) });
  }
  return measured;
}

async function filmOf(code: string, nodes: number): Promise<Recording> {
  const step = STEPS[3]!;
  const { film, fault } = await record({ step: step.number, code, scenario: { ...standardScenario(step), nodes }, trace: false });
  if (film === undefined || fault !== undefined) throw new Error(fault?.sentence ?? 'the run produced no frames');
  return film;
}

/** The measurements as lines of text. */
export function renderFrames(measured: readonly MeasuredFrames[]): string {
  const rows = measured.map(({ nodes, size, frames, bytes, mostBytes, milliseconds, mostMilliseconds }) => [
    `${size.columns}x${size.rows}`,
    String(nodes),
    String(frames),
    String(bytes),
    String(mostBytes),
    milliseconds.toFixed(2),
    mostMilliseconds.toFixed(2),
  ]);
  const lines = [['terminal', 'nodes', 'frames', 'bytes/frame', 'max', 'ms/frame', 'max'], ...rows];
  return `${lines.map((cells) => cells.map((cell, i) => cell.padStart(i === 0 ? 8 : 12)).join('')).join('\n')}

Medians over all frames of step 04, each drawn as a diff against the previous frame.
`;
}
