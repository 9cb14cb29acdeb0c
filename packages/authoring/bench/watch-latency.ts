/** Times what a learner sees after a save, in the real watch mode and in `vitest --watch`. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { hasSolutions } from '../../../src/course/content/material.ts';
import { dependenciesOf } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { mistakesOf, styledSolution, type SolutionStyle } from '../../../src/course/content/variants.ts';
import { inScratchFolder } from '../../../src/course/source/workspace.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { megabytesOf, peakMegabytes } from './memory.ts';
import {
  copyWorkshop,
  openVitest,
  PLAYING,
  openWatchMode,
  VITEST_FAILED,
  VITEST_FINISHED,
  type Program,
} from './watchers.ts';

/** Milliseconds from writing the file to the change on the screen. */
export interface Latency {
  readonly median: number;
  readonly least: number;
  readonly most: number;
}

export interface Race {
  readonly ours: Latency;
  /** Until Vitest's summary. */
  readonly vitest: Latency;
  /** Vitest's median divided by ours. */
  readonly factor: number;
}

/** Saves that alternate between a mistake and correct code. */
export interface Situation {
  /** Until the mistake's first failure. A copy without known mistakes uses the starter. */
  readonly mistake: Race & { readonly title: string };
  /** Until the required tests pass. */
  readonly right: Race;
  /** Until the first messages of the passing code's run move. */
  readonly picture: Race;
}

export interface MeasuredLoop extends Situation {
  readonly step: number;
  readonly saves: number;
  /** Until the starter's first result. */
  readonly wrong: Race;
  /** The same with the course's other solutions, in this step and the earlier ones. Absent without the solutions. */
  readonly plain?: Situation;
  readonly unusual?: Situation;
  /** The last of those situations again, with a short pause between saves. */
  readonly quick: Situation;
  /** Watch mode's time for an infinite loop, and for the save after it. */
  readonly endless: { readonly verdict: number; readonly next: number };
  readonly memory: { readonly ours: Memory; readonly vitest: Memory };
}

/** In megabytes, children included. */
interface Memory {
  readonly peak: number;
  /** After a pause between saves. */
  readonly waiting: number;
}

/** Long enough for all background work to finish. */
const PAUSE_MS = 3000;
/** About the pace of an editor's auto-save. */
const QUICK_PAUSE_MS = 1000;
/** Long enough for V8 to return the memory of a save. */
const SETTLE_MS = 20_000;
/** Vitest does nothing between saves. */
const VITEST_PAUSE_MS = 500;

const FAILED = /^ Step .*(failing|\d+ of \d+ (pass|written)|failed to run|stopped)/;
const PASSED = /^ Step .*all \d+ pass/;

/** `code` is an absolute folder, whose step must pass. Both programs work on copies of it. */
export function measureLoop(
  code: string,
  step: Step,
  saves: number,
  onProgress: (text: string) => void,
): Promise<MeasuredLoop> {
  return inScratchFolder(ROOT, async (folder) => {
    const roots = { ours: join(folder, 'ours'), vitest: join(folder, 'vitest') };
    for (const root of Object.values(roots)) copyWorkshop(root, code);
    const folders = { ours: join(roots.ours, 'steps'), vitest: join(roots.vitest, 'steps') };
    const [ours, vitest] = [openWatchMode(roots.ours, step), openVitest(roots.vitest, step)];
    try {
      await Promise.all([ours.shows(PLAYING), vitest.shows(VITEST_FINISHED)]);
      return await new Benchmark(step, saves, ours, vitest, folders).run(onProgress);
    } finally {
      await Promise.all([ours.close(), vitest.close()]);
    }
  });
}

/** The times of a series of saves. */
interface Times {
  readonly failure: number[];
  readonly pass: number[];
  readonly picture: number[];
}

class Benchmark {
  readonly #step: Step;
  readonly #saves: number;
  readonly #ours: Program;
  readonly #vitest: Program;
  readonly #folders: { readonly ours: string; readonly vitest: string };
  #count = 0;

  constructor(step: Step, saves: number, ours: Program, vitest: Program, folders: { ours: string; vitest: string }) {
    this.#step = step;
    this.#saves = saves;
    this.#ours = ours;
    this.#vitest = vitest;
    this.#folders = folders;
  }

  async run(onProgress: (text: string) => void): Promise<MeasuredLoop> {
    const step = this.#step;
    let correct = readFileSync(join(this.#folders.ours, fileOf(step)), 'utf8');
    const starter = starterOf(correct, step.number);
    const hasVariants = hasSolutions(ROOT, step.number);
    const known = hasVariants ? mistakesOf(ROOT, step).find(({ source }) => source !== undefined) : undefined;
    const [title, wrong] = [known?.title ?? 'the starter', known?.source ?? starter];

    onProgress('Timing the given code and the starter. All cases together take a few minutes.');
    let vitest = await this.#timeVitest(wrong, correct);
    const measure = async (pause: number): Promise<Situation> => {
      const ours = await this.#timeOurs(wrong, correct, pause);
      return {
        mistake: { title, ...race(ours.failure, vitest.failure) },
        right: race(ours.pass, vitest.pass),
        picture: race(ours.picture, vitest.pass),
      };
    };
    const given = await measure(PAUSE_MS);
    const ourStarter = await this.#timeOurs(starter, correct, QUICK_PAUSE_MS);
    const untouched = race(ourStarter.failure, (await this.#timeVitest(starter, correct)).failure);
    const styles: Partial<Record<SolutionStyle, Situation>> = {};
    for (const style of hasVariants ? (['plain', 'unusual'] as const) : []) {
      onProgress(`Timing the ${style} solution.`);
      correct = await this.#useStyle(style);
      vitest = await this.#timeVitest(wrong, correct);
      styles[style] = await measure(PAUSE_MS);
    }
    onProgress('Timing quick saves and an infinite loop.');
    const quick = await measure(QUICK_PAUSE_MS);
    const [verdict = 0] = await this.#save(this.#ours, 'while (true);\n', PAUSE_MS, [FAILED]);
    const [next = 0] = await this.#save(this.#ours, correct, QUICK_PAUSE_MS, [PASSED]);
    const memory = { ours: await this.#memory(this.#ours, correct), vitest: await this.#memory(this.#vitest, correct) };
    return {
      step: step.number,
      saves: this.#saves,
      ...given,
      wrong: untouched,
      ...styles,
      quick,
      endless: { verdict, next },
      memory,
    };
  }

  /** Switches the earlier steps to this style, and returns the step's own solution in it. */
  async #useStyle(style: SolutionStyle): Promise<string> {
    for (const earlier of dependenciesOf(this.#step)) {
      const source = styledSolution(ROOT, earlier, style)!;
      for (const folder of Object.values(this.#folders)) writeFileSync(join(folder, fileOf(earlier)), source);
    }
    // Both programs rerun their tests, and watch mode then tests each changed step.
    await sleep(PAUSE_MS + 1000 * dependenciesOf(this.#step).length);
    return styledSolution(ROOT, this.#step, style)!;
  }

  async #timeOurs(wrong: string, correct: string, pause: number): Promise<Times> {
    const times: Times = { failure: [], pass: [], picture: [] };
    for (let i = 0; i < this.#saves; i++) {
      times.failure.push(...(await this.#save(this.#ours, wrong, pause, [FAILED])));
      const [pass, picture] = await this.#save(this.#ours, correct, pause, [PASSED, PLAYING]);
      times.pass.push(pass!);
      times.picture.push(picture!);
    }
    return times;
  }

  async #timeVitest(wrong: string, correct: string): Promise<Times> {
    const times: Times = { failure: [], pass: [], picture: [] };
    // Watch mode must be idle before Vitest is timed.
    await sleep(PAUSE_MS);
    for (let i = 0; i < this.#saves; i++) {
      times.failure.push(...(await this.#save(this.#vitest, wrong, VITEST_PAUSE_MS, [VITEST_FAILED])));
      times.pass.push(...(await this.#save(this.#vitest, correct, VITEST_PAUSE_MS, [VITEST_FINISHED])));
    }
    return times;
  }

  /** The milliseconds until each pattern shows. */
  async #save(program: Program, source: string, pause: number, patterns: readonly RegExp[]): Promise<number[]> {
    await sleep(pause);
    const folder = program === this.#ours ? this.#folders.ours : this.#folders.vitest;
    const shown = patterns.map((pattern) => program.shows(pattern));
    const start = performance.now();
    writeFileSync(join(folder, fileOf(this.#step)), `${source}\n// save ${this.#count++}\n`);
    return (await Promise.all(shown)).map((time) => time - start);
  }

  async #memory(program: Program, source: string): Promise<Memory> {
    const saved = this.#save(program, source, PAUSE_MS, []).then(() => sleep(SETTLE_MS));
    const peak = await peakMegabytes(program.pid, saved);
    return { peak, waiting: Math.round(megabytesOf(program.pid)) };
  }
}

function race(ourTimes: readonly number[], vitestTimes: readonly number[]): Race {
  const [ours, vitest] = [latency(ourTimes), latency(vitestTimes)];
  return { ours, vitest, factor: vitest.median / ours.median };
}

function latency(times: readonly number[]): Latency {
  const sorted = times.toSorted((a, b) => a - b);
  return { median: sorted[Math.floor(sorted.length / 2)]!, least: sorted[0]!, most: sorted.at(-1)! };
}

export function renderLoop(measured: MeasuredLoop): string {
  const { step, saves, mistake, wrong, plain, unusual, quick, endless, memory } = measured;
  const ms = (time: number): string => `${time.toFixed(0)} ms`;
  const cell = ({ ours, factor }: Race): string => `${ms(ours.median)} (${factor.toFixed(1)}x)`;
  const row = (name: string, cells: readonly string[]): string =>
    name.padEnd(14) + cells.map((text) => text.padStart(16)).join('');
  const situations = Object.entries({ 'given code': measured, plain, unusual, 'quick saves': quick });
  const megabytes = ({ waiting, peak }: Memory): string => `${waiting} MB between saves, and ${peak} at the peak`;
  return [
    row('save to screen', ['failure', 'pass', 'first frame', 'Vitest, pass']),
    ...situations.flatMap(([name, each]) =>
      each === undefined
        ? []
        : row(name, [...[each.mistake, each.right, each.picture].map(cell), ms(each.right.vitest.median)]),
    ),
    row('starter', [cell(wrong)]),
    `an infinite loop: ${ms(endless.verdict)}, and the next save ${ms(endless.next)}`,
    ...(memory.ours.peak === 0 ? [] : [`memory: ${megabytes(memory.ours)}`, `Vitest: ${megabytes(memory.vitest)}`]),
    `Step ${String(step).padStart(2, '0')}, medians of ${saves} saves, with the speedup over vitest --watch.`,
    `Saves are ${PAUSE_MS / 1000} s apart, or ${QUICK_PAUSE_MS / 1000} s if quick. The mistake: ${mistake.title}.`,
    '',
  ].join('\n');
}
