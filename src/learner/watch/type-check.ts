import { spawn, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import type { Step } from '../../course/content/steps.ts';
import { findCompiler } from '../../course/source/compiler.ts';
import { isFile } from '../../course/source/imported-files.ts';

/** What TypeScript says about a name that only Node or a browser knows, and what it advises then. */
const ADVICE = /^Cannot find name '(.+?)'\. Do you need to (?:install type definitions|change your target library)/;
/** Names of that kind for which it has no advice. */
const BARE = /^Cannot find name '(setTimeout|setInterval|setImmediate|queueMicrotask|performance|crypto|fetch|global)'\.$/;

/**
 * A type error as a learner should read it. Protocol code runs in a simulator, in a browser and over
 * sockets, so that it knows neither Node nor a browser. TypeScript advises to install the types of one;
 * that would hide the mistake and not mend it.
 */
function withoutForeignAdvice(message: string): string {
  const name = (ADVICE.exec(message) ?? BARE.exec(message))?.[1];
  return name === undefined ? message : `'${name}' is not available: protocol code cannot use Node or browser APIs.`;
}

/** The type errors of a step: the first one, and how many there are. */
export interface TypeErrors {
  readonly first: string | undefined;
  readonly count: number;
}

/** Checks the types of a step with the TypeScript compiler. `cancel` makes the answer never come. */
export function checkTypes(root: string, step: Step, answer: (errors: TypeErrors) => void): { cancel(): void } {
  let child: ChildProcess | undefined;
  let cancelled = false;
  const start = async (): Promise<void> => {
    const { command, args } = await findCompiler();
    if (cancelled) return;
    // Without our settings the compiler finds errors in its own files.
    if (!isFile(join(root, 'steps', 'tsconfig.json'))) return answer(errorsIn(''));
    const project = join('steps', step.folder);
    child = spawn(command, [...args, '--noEmit', '--pretty', 'false', '--project', project], { cwd: root, stdio: ['ignore', 'pipe', 'ignore'] });
    let output = '';
    child.stdout?.on('data', (data: Buffer) => (output += data.toString()));
    child.on('error', () => undefined);
    child.on('close', () => {
      if (!cancelled) answer(errorsIn(output));
    });
  };
  // Where security software blocks the compiler, spawn throws. The loop can do without types.
  start().catch(() => cancelled || answer(errorsIn('')));
  return {
    cancel() {
      cancelled = true;
      child?.kill('SIGKILL');
    },
  };
}

/** `steps/02-push/push.ts(31,5): error TS2322: Type …` becomes `steps/02-push/push.ts:31  Type …`. */
export function errorsIn(output: string): TypeErrors {
  const errors = [...output.matchAll(/^(.+?)\((\d+),\d+\): error TS\d+: (.+)$/gm)];
  const [first] = errors;
  if (first === undefined) return { first: undefined, count: 0 };
  const [, file, line, message] = first;
  return { first: `${file!.replaceAll('\\', '/')}:${line}  ${withoutForeignAdvice(message!)}`, count: errors.length };
}
