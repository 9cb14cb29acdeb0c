import { fileOf, STEPS } from '../../course/content/steps.ts';
import { CONFLICT } from '../../course/source/unreadable.ts';
import { NOT_HANDED_IN } from '../sandbox/guest/imports.ts';
import { NOT_HERE } from '../sandbox/guest/node-stand-ins.ts';
import { TOP_LEVEL_AWAIT, type Compiled } from '../sandbox/compile.ts';
import { isDoneHere, type StepResult } from '../result.ts';
import { normalised } from './same-files.ts';

type Modules = ReadonlyMap<string, Compiled>;

/**
 * A note on steps that compile to the solution: the compiler undoes what a formatter did. They keep their points,
 * for a short gap has few good answers.
 */
export function nearlyCaughtUp(steps: readonly StepResult[], own: Modules, reference: Modules): string[] {
  const codeOf = (modules: Modules, step: number): string => normalised(modules.get(fileOf(STEPS[step - 1]!))!.code);
  const same = steps.filter(({ state, step }) => state === 'graded' && codeOf(own, step) === codeOf(reference, step));
  if (same.length === 0) return [];
  const numbers = same.map(({ folder }) => folder.slice(0, 2)).join(', ');
  return [`${numbers}: counted, but matches the reference solution except for comments and formatting`];
}

/** What a realm says where Node has more: packages, files outside of `steps/`, globals. */
const ONLY_IN_NODE = [
  '; a step may import ',
  TOP_LEVEL_AWAIT,
  NOT_HERE,
  'Code generation from strings',
  ...Object.getOwnPropertyNames(globalThis).map((name) => `ReferenceError: ${name} is not defined`),
  'encodeInto is not a function',
  'Object not disposable',
  'Proxy is not a constructor',
  'TypeError: Buffer',
];

const NODE = parseInt(process.versions.node, 10);

/** What Node 22 and 24 have added to the language. A learner's Node may be newer than the grader's. */
const ADDED_IN: readonly (readonly [version: number, failure: RegExp])[] = [
  [22, /\.(groupBy|union|intersection|\w*[dD]ifference|is(Subset|Superset)Of|isDisjointFrom) is not a function/],
  [22, /\.(toArray|take|drop) is not a function|Iterator is not defined/],
  [22, /\.(keys|values|entries)\(\.{3}\)\.(map|flatMap|filter|find|some|every|reduce|forEach) is not a function/],
  [24, /(RegExp\.escape|Error\.isError|Promise\.try) is not a function/],
];

/** Why the tests that failed say nothing about the work in a step, if that is so. */
export function whyNoVerdict(result: StepResult, files: ReadonlyMap<string, string>): string | undefined {
  const { step, state, folder, own, reference } = result;
  if (state !== 'graded' || isDoneHere(own) || isDoneHere(reference)) return undefined;
  const headed = /\* Step (\d\d): /.exec(files.get(fileOf(STEPS[step - 1]!))!)?.[1] ?? step;
  if (Number(headed) !== step) return `${folder.slice(0, 2)} seems to be the file for step ${headed}`;
  const failures = [reference.trouble, ...reference.tests.filter(({ further }) => !further)];
  const said = failures
    .map((each) => each?.message ?? '')
    .join(' ')
    .replaceAll(/\s+/g, ' ');
  if (said.includes(CONFLICT)) return `${folder.slice(0, 2)} has git conflict markers`;
  if (said.includes(NOT_HANDED_IN)) return `${folder.slice(0, 2)} imports a file that ${NOT_HANDED_IN}`;
  const [newer] = ADDED_IN.find(([version, failure]) => version > NODE && failure.test(said)) ?? [];
  if (newer !== undefined) return `${folder.slice(0, 2)} needs a newer Node: grade again with Node ${newer} or later`;
  if (!ONLY_IN_NODE.some((words) => said.includes(words))) return undefined;
  return `${folder.slice(0, 2)} uses a feature that the grader does not support`;
}
