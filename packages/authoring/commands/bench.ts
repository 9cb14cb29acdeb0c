import { join } from 'node:path';
import { loadClusterCode } from '../../../src/cluster/code.ts';
import { MOST_NODES } from '../../../src/sim/knobs.ts';
import { bench as measureAll } from '../bench/bench.ts';
import { measureAllFrames, renderFrames } from '../bench/frames.ts';
import { besiege, renderSiege } from '../bench/fuzz-datagrams.ts';
import { measureLoop, renderLoop } from '../bench/watch-latency.ts';
import { fuzzAll, renderFuzzReport } from '../bench/fuzz-parsers.ts';
import {
  compareWithSerf,
  renderComparison,
  SERF_SIZES,
  measureVirtual,
  renderVirtual,
  VIRTUAL_SIZES,
} from '../../library/benchmarks.ts';
import { survey } from '../bench/survey/survey.ts';
import { ENDINGS, exitCodeOf } from '../../../src/terminal/signals.ts';
import { codeFlag, codeFolder } from '../../../src/course/source/code-folder.ts';
import { pickStep } from '../../../src/course/content/pick-step.ts';
import { CLUSTER_STEP, STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { Refusal, UsageError } from '../../../src/platform/refusal.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';

/** Answers with what was measured, and writes it for a reader on the way. */
type Section = (args: Arguments, code: string, write: (text: string) => void) => Promise<unknown>;

const SECTIONS: Readonly<Record<string, Section>> = {
  async sim(args, code, write) {
    const sizes = args.wholeNumbers('nodes', 2, MOST_NODES);
    if (sizes.length > 0) return measureAll({ code, sizes }, write);
    if (args.positionals.length > 0) return measureAll({ code }, write);
    const measured = await measureAll({ code, sizes: SIZES_IN_OVERVIEW }, write);
    write('Run node rumor bench sim to include 1,000,000 nodes, which takes a few minutes.\n');
    return measured;
  },
  async frames(_args, code, write) {
    const measured = await measureAllFrames(code);
    write(renderFrames(measured));
    return measured;
  },
  async loop(args, code, write) {
    const saves = args.wholeNumber('saves', 1, 1000) ?? (args.positionals.length === 0 ? SAVES_IN_OVERVIEW : SAVES);
    const measured = await measureLoop(code, pickStep(args.text('step') ?? '1'), saves, (text) => write(`${text}\n`));
    write(renderLoop(measured));
    return measured;
  },
  async wire(args, code, write) {
    const step = CLUSTER_STEP;
    const siege = besiege(await loadClusterCode(join(code, fileOf(step))), args.wholeNumber('datagrams', 1, MOST_DATAGRAMS) ?? DATAGRAMS, args.wholeNumber('seed', 0, 1e9) ?? 1);
    write(renderSiege(siege));
    if (!siege.answers) throw new Error('the member stopped responding');
    return siege;
  },
  async readers(args, _code, write) {
    const feast = fuzzAll(args.wholeNumber('seconds', 1, 1e6) ?? SECONDS, args.wholeNumber('seed', 0, 1e9) ?? 1);
    write(renderFuzzReport(feast));
    return feast;
  },
  survey: (args, code, write) => survey(code, args.text('only') ?? '', write),
  async serf(args, code, write) {
    if (args.on('virtual')) {
      const chosen = args.wholeNumbers('nodes', VIRTUAL_SIZES.min, VIRTUAL_SIZES.max);
      const clusters = await measureVirtual(code, chosen.length === 0 ? VIRTUAL_SIZES.usual : chosen);
      write(renderVirtual(clusters));
      return { clusters };
    }
    const sizes = args.wholeNumbers('nodes', SERF_SIZES.min, SERF_SIZES.max);
    const comparison = await compareWithSerf(code, sizes.length === 0 ? SERF_SIZES.usual : sizes, () => {
      // The agents are stopped on exit, which a signal alone would skip.
      for (const signal of ENDINGS) process.once(signal, () => process.exit(exitCodeOf(signal)));
      write('Measuring the take-home library and Serf. This takes about four and a half minutes.\n\n');
    });
    write(renderComparison(comparison));
    return comparison;
  },
};

const SIZES_IN_OVERVIEW = [1_000, 10_000, 100_000];
const SAVES = 5;
const SAVES_IN_OVERVIEW = 1;
const SECONDS = 5;
const DATAGRAMS = 100_000;
const MOST_DATAGRAMS = 1e8;
const NAMES = Object.keys(SECTIONS);

export const bench: Command = {
  name: 'bench',
  summary: 'Time the simulator, rendering, watch mode or every feature, and fuzz the file and datagram parsers.',
  usage: `${NAMES.map((name) => `[${name}]`).join(' ')} [flags]`,
  flags: {
    code: { ...codeFlag, help: 'code to run: solutions (the default), steps, or a folder with the same layout' },
    nodes: { type: 'string', multiple: true, value: 'N', help: 'sim and serf: measure only this cluster size (repeatable)' },
    step: { type: 'string', value: 'N', help: 'loop: the step to save in watch mode (default 1)' },
    saves: { type: 'string', value: 'N', help: `loop: saves per case (default ${SAVES}, or ${SAVES_IN_OVERVIEW} if no section is named)` },
    datagrams: { type: 'string', value: 'N', help: `wire: number of datagrams (default ${DATAGRAMS})` },
    seconds: { type: 'string', value: 'N', help: `readers: how long to fuzz the file parsers (default ${SECONDS})` },
    seed: { type: 'string', value: 'N', help: 'wire and readers: random seed for fuzzing (default 1)' },
    only: { type: 'string', value: 'TEXT', help: 'survey: time only the features whose names contain this text' },
    virtual: { type: 'boolean', help: 'serf: measure only the library, on a virtual network with 32 and 320 members' },
    json: { type: 'boolean', help: 'print one JSON object, keyed by section, instead of tables' },
  },
  examples: ['node rumor bench', 'node rumor bench frames', 'node rumor bench serf', 'node rumor bench survey --only incident', 'node rumor bench loop --step 2', 'node rumor bench loop --json', 'node rumor bench wire --datagrams 1000000', 'node rumor bench readers --seconds 3600', 'node rumor bench sim --nodes 1000 --nodes 100000 --code steps'],
  async run(args) {
    const code = codeFolder(args.text('code') ?? 'solutions', STEPS[0]!);
    const sections = sectionsOf(args.positionals);
    const write = (text: string): void => void process.stdout.write(text);
    const measured: Record<string, unknown> = {};
    try {
      for (const [i, name] of sections.entries()) {
        if (i > 0 && !args.on('json')) write('\n');
        measured[name] = await SECTIONS[name]!(args, code, args.on('json') ? () => undefined : write);
      }
    } catch (error) {
      if (error instanceof Refusal) throw error;
      process.stderr.write(`${(error as Error).message}\n`);
      return 1;
    }
    if (args.on('json')) write(`${JSON.stringify(measured, null, 2)}\n`);
    return 0;
  },
};

/** What to measure: everything that is quick and needs no other program, unless some sections are named. */
function sectionsOf(named: readonly string[]): readonly string[] {
  const unknown = named.find((section) => !NAMES.includes(section));
  if (unknown !== undefined) throw new UsageError(`bench ${unknown}: expected ${NAMES.join(', ')}, or no argument to run all but survey and serf`);
  return named.length === 0 ? NAMES.filter((name) => name !== 'serf' && name !== 'survey') : NAMES.filter((name) => named.includes(name));
}
