import { Console } from 'node:console';
import { MILLISECONDS } from '../../../src/platform/text/read-number.ts';
import { codeFlag, codeFolder } from '../../../src/course/source/code-folder.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { pickStep } from '../../../src/course/content/pick-step.ts';
import { MAX_HOT_KEYS } from '../../../src/course/scenario/key-limits.ts';
import type { Decay } from '../../../src/gossip/types.ts';
import { stopIfEndless } from '../../../src/host/watchdog/cpu-limit.ts';
import { EndlessError } from '../../../src/host/failure/endless.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';
import { KNOB_DEFAULTS, knobRow, nodeKnobs } from '../../../src/sim/knobs.ts';
import type { Command } from '../../../src/cli/command.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { machineClock } from '../../../src/wire/transport.ts';
import { serveMaelstrom, type MaelstromOptions } from '../maelstrom/maelstrom.ts';
import { endSoon } from '../../../src/runner/jobs/serve-job.ts';

const FIRST_STEP = 2;
/** In milliseconds of the processor, for one message or round. */
const PATIENCE = 5_000;
const TOO_MANY = `, or it has more than ${MAX_HOT_KEYS} hot rumors and needs a lower rate`;

export const maelstrom: Command = {
  name: 'maelstrom',
  summary: "Run as a node in Maelstrom's broadcast workload, over stdin and stdout.",
  usage: '[flags]',
  flags: {
    code: codeFlag,
    step: { type: 'string', value: 'N', help: 'the step to run, 2 or later (default 4)' },
    round: { type: 'string', value: 'MS', help: 'round duration (default 200)' },
    fanout: { type: 'string', value: 'N', help: 'number of peers each node gossips to per round (default 2)' },
    k: { type: 'string', value: 'N', help: 'cooling threshold; a higher k keeps rumors hot longer (default 3)' },
    decay: { type: 'string', value: 'NAME', help: 'how rumors cool (default feedback-counter)' },
    seed: { type: 'string', value: 'N', help: 'random seed for all nodes (default 1)' },
  },
  examples: ['node rumor maelstrom --step 4 --code solutions'],
  async run(args) {
    const step = pickStep(args.text('step') ?? '4');
    if (step.number < FIRST_STEP) throw new UsageError(`--step ${args.text('step')}: expected step ${FIRST_STEP} or later, because step 1 has no node`);
    // Standard output belongs to the bench.
    globalThis.console = new Console(process.stderr);
    const folder = codeFolder(args.text('code') ?? 'steps', step);
    const createNode = await loadCode(folder, step).catch((error: unknown) => {
      throw new UsageError(error instanceof Error ? error.message : String(error));
    });
    const decay = args.text('decay') ?? KNOB_DEFAULTS.decay;
    knobRow('decay').kind.check('--decay', decay);
    const [fanout, k] = [args.wholeNumber('fanout', 1, 100) ?? 2, args.wholeNumber('k', 1, 100) ?? 3];
    const knobs = nodeKnobs({ ...KNOB_DEFAULTS, fanout, k, decay: decay as Decay });
    const seed = args.wholeNumber('seed', 0, 1e9) ?? 1;
    const round = args.wholeNumber('round', 1, 60_000, MILLISECONDS) ?? 200;
    const fault = await serve({ createNode, knobs, seed, round });
    if (fault !== undefined) console.error(fault);
    process.stdin.destroy();
    process.stdout.write('', endSoon);
    return fault === undefined ? 0 : 1;
  },
};

/** Serves until the input ends or the node's code fails. Answers with a sentence if it has failed. */
function serve(node: Pick<MaelstromOptions, 'createNode' | 'knobs' | 'seed' | 'round'>): Promise<string | undefined> {
  return new Promise((end) => {
    let fault: string | undefined;
    const guard = (piece: () => void, broadcasts: number): void => {
      fault ??= faultIn(piece, broadcasts);
      if (fault !== undefined) end(fault);
    };
    serveMaelstrom({ ...node, clock: machineClock, input: process.stdin, output: process.stdout, guard });
    process.stdin.once('end', () => end(undefined));
  });
}

function faultIn(piece: () => void, broadcasts: number): string | undefined {
  try {
    stopIfEndless(PATIENCE, piece);
    return undefined;
  } catch (error) {
    const orElse = broadcasts > MAX_HOT_KEYS ? TOO_MANY : '';
    if (error instanceof EndlessError) return `the node ${error.message}: ${error.because}${orElse}`;
    if (error instanceof NodeFault) return error.message;
    throw error;
  }
}
