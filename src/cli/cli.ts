import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { PACKED_FILE } from '../platform/fs/packed-file.js';
import { finishInterruptedChange } from '../platform/fs/change-together.ts';
import { ROOT } from '../platform/fs/root.ts';
import { fileTrouble, FileTrouble } from '../platform/fs/file-errors.ts';
import { Refusal, UsageError } from '../platform/refusal.ts';
import { wantsPlain } from '../terminal/colour.ts';
import { startStatusLine } from '../terminal/progress.ts';
import { endWithReader } from '../terminal/signals.ts';
import { describeUnused, helpOf, parse } from '../terminal/usage.ts';
import type { Commands, Context, Package } from './command.ts';
import { refuseLostFlags, withoutStrayQuote, withPlainDashes } from './arguments/shell-repairs.ts';
import { overview } from './overview.ts';
import { charsetProblem } from '../terminal/charset.js';
import { listedPackages } from './bootstrap/package-list.js';

/** The workshop's own commands, loaded when they are asked for: a help page should not wait for a test runner. */
const COMMANDS: Commands = {
  start: async () => (await import('./commands/start.ts')).start,
  step: async () => (await import('./commands/step.ts')).step,
  list: async () => (await import('./commands/list.ts')).list,
  hint: async () => (await import('./commands/hint.ts')).hint,
  'catch-up': async () => (await import('./commands/catch-up.ts')).catchUp,
  reset: async () => (await import('./commands/reset.ts')).reset,
  update: async () => (await import('./commands/update.ts')).update,
  undo: async () => (await import('./commands/undo.ts')).undo,
  play: async () => (await import('./commands/play.ts')).play,
  incident: async () => (await import('./commands/incident.ts')).incident,
  cluster: async () => (await import('./commands/cluster.ts')).cluster,
  typecheck: async () => (await import('./commands/typecheck.ts')).typecheck,
};

const WRONG_USE = 2;

export function contextOf(packages: readonly Package[]): Context {
  return {
    packages,
    commands: packages.reduce((all, { commands }) => ({ ...all, ...commands }), COMMANDS),
    secondOpinion: packages.find((each) => each.secondOpinion)?.secondOpinion,
    checkRepository: packages.find((each) => each.checkRepository)?.checkRepository,
    unpackSubmission: packages.find((each) => each.unpackSubmission)?.unpackSubmission,
  };
}

/** Runs the command line, and leaves the exit code in `process.exitCode`. */
export async function main(argv: readonly string[], packages: readonly Package[]): Promise<void> {
  endWithReader();
  startStatusLine(argv.includes('--plain') || wantsPlain(process.env));
  process.exitCode = await runPolitely(argv, contextOf(packages));
}

/** Answers with the exit code. What makes no sense, and what the file system refuses, gets a sentence on standard error. */
export async function runPolitely(argv: readonly string[], context: Context): Promise<number> {
  try {
    return await run(argv, context);
  } catch (thrown) {
    const error = fileTrouble(thrown) ?? thrown;
    if (!(error instanceof Refusal)) throw error;
    process.stderr.write(`${error.message}\n`);
    return WRONG_USE;
  }
}

/** The command whose name has the same letters, or begins alike. */
function meant(name: string, commands: Commands): string {
  const letters = (text: string): string => text.toLowerCase().replace(/[^a-z]/g, '');
  const wanted = letters(name);
  // Two letters begin too many words.
  if (wanted.length < 3) return '';
  const near = Object.keys(commands).find((each) => letters(each).startsWith(wanted) || wanted.startsWith(letters(each)));
  return near === undefined ? '' : ` (did you mean ${near}?)`;
}

/** Answers with the exit code. Throws a {@link Refusal} at what makes no sense. */
export async function run([name = 'start', ...rest]: readonly string[], context: Context): Promise<number> {
  const { commands } = context;
  // Nothing of ours begins with dashes and is no flag, so the `--` of npm's form means nothing here.
  const argv = rest.flatMap(withoutStrayQuote).filter((word) => word !== '--').map(withPlainDashes);
  if (['help', '--help', '-h'].includes(name)) {
    if (Object.hasOwn(commands, argv[0] ?? '')) return run([argv[0]!, '--help'], context);
    const topic = argv.find((word) => !word.startsWith('-'));
    if (topic !== undefined) process.stderr.write(`Warning: there is no help page for ${JSON.stringify(topic)}${meant(topic, commands)}\n`);
    process.stdout.write(overview(context.packages));
    return 0;
  }
  const load = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (load === undefined) {
    const advice = `run node rumor help for a list${describeAbsentPackages()}`;
    throw new UsageError(`unknown command ${JSON.stringify(name)}${meant(name, commands)}; ${advice}`);
  }
  const command = await load();
  if (argv.includes('--help') || argv.includes('-h')) {
    process.stdout.write(helpOf(command));
    return 0;
  }
  refuseLostFlags(command, argv, process.env);
  const problem = charsetProblem(process.env);
  if (problem !== undefined) throw new UsageError(problem);
  // The README offers --plain for every command.
  const isAsked = !('plain' in command.flags) && argv.includes('--plain');
  if (isAsked) process.env.ACCESSIBLE = '1';
  const print = (warning: string): void => void process.stderr.write(`${warning}\n`);
  const args = parse(command, isAsked ? argv.filter((word) => word !== '--plain') : argv, print);
  const warning = describeUnused(command, args);
  if (warning !== undefined) print(warning);
  finishKilledCommand(print);
  // Every command starts here, so only a newly unpacked package loads this module.
  if (existsSync(join(ROOT, PACKED_FILE))) (await import('../update/starters/packed-steps.ts')).startOnStarters(ROOT);
  (await import('../update/starters/own-starters.ts')).addOwnStarters(ROOT).forEach(print);
  return command.run(args, context);
}

/** The lessons and the manual also name the commands of packages that were deleted. */
function describeAbsentPackages(): string {
  const absent = listedPackages(ROOT).filter(({ isPresent }) => !isPresent);
  return absent.length === 0 ? '' : `. This copy lacks these packages: ${absent.map(({ name }) => name).join(', ')}`;
}

/** A file that cannot be written must not keep every command from running. */
function finishKilledCommand(print: (message: string) => void): void {
  try {
    if (finishInterruptedChange(ROOT)) print('An earlier command was interrupted. Its changes are now complete.');
  } catch (error) {
    if (!(error instanceof FileTrouble)) throw error;
    print(`Warning: the changes of an interrupted command cannot be completed: ${error.message}`);
  }
}
