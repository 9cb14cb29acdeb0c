/** What every runner knows about a step's tests: where each is declared, and the rules that they run under. */
import { checksFileOf, testFileOf, type Step } from './step.ts';

const DECLARATION =
  /^[ \t]*(?:test|it|property|check|further)(\.(?!each)\w+)?(?:\.each\([^]*?\))?\(\s*(['"`])((?:\\.|(?!\2).)*)\2/gm;
/** It ends at the first closing brace with its own indentation. */
const SKIPPED_GROUP = /^([ \t]*)describe\.(?:skip|todo)\b.*\{\s*$[^]*?^\1\}/gm;
/** In the title of `each`, or in a template literal. */
const PLACEHOLDER = /%[a-z#$]|\$\{.*?\}|\$[\w.]+/;

/** Only Vitest's own reporters show a diff, so the message of a plain `expect` needs the whole values. */
export const CHAI_CONFIG = { truncateThreshold: 200 };

export const MUST_BE_SYNCHRONOUS = "a step's tests must be synchronous: remove async, await and promises from the test";

/** Passes on what a test or a hook has returned, unless it is a promise, which the grader cannot wait for. */
export function refuseAsync<T>(result: T): T {
  if (!(result instanceof Promise)) return result;
  // An unhandled rejection would be blamed on the learner's code.
  result.catch(() => undefined);
  throw new Error(MUST_BE_SYNCHRONOUS);
}

interface DeclaredTest {
  readonly title: string;
  readonly line: number;
  readonly isSkipped: boolean;
}

/** The tests whose titles are literals, in order. */
export function declaredTests(source: string): DeclaredTest[] {
  return [...source.matchAll(DECLARATION)].map((match) => ({
    title: match[3]!.replaceAll(/\\(.)/g, '$1'),
    isSkipped: match[1] === '.skip' || match[1] === '.todo',
    line: source.slice(0, match.index).split('\n').length,
  }));
}

/** Whether the file declares a test with this name, and does not skip it. */
export function runsTest(source: string, name: string): boolean {
  return declaredTests(source.replaceAll(SKIPPED_GROUP, '')).some(({ title, isSkipped }) => {
    const literals = title.split(PLACEHOLDER).map(escapeRegExp);
    return !isSkipped && new RegExp(`^${literals.join('.*')}$`).test(name);
  });
}

/** Where the specification, or else the step's checks, declare a test. A bonus task's title may lack its prefix. */
export function locateTest(
  read: (file: string) => string | undefined,
  step: Step,
  title: string,
): { readonly file: string; readonly line: number } | undefined {
  for (const file of [testFileOf(step), checksFileOf(step)]) {
    const found = declaredTests(read(file) ?? '').find((test) => [title, `bonus: ${title}`].includes(test.title));
    if (found !== undefined) return { file, line: found.line };
  }
  return undefined;
}

export function describeUnpaired(step: Step, { title }: { readonly title: string }): string {
  return `The check "${title}" has no test with that title in ${testFileOf(step)}. The two titles must match.`;
}

export function escapeRegExp(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
