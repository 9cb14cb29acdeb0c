/** Combines the rules with the compiler's errors. Nothing here does I/O, so both editions share it. */
import { ALL_STEPS } from '../content/course-steps.ts';
import { isIsolated } from '../content/step.ts';
import { blankText } from '../content/without-comments.ts';
import { translateSyntax } from './foreign-names.ts';
import type { Problem } from './problem.ts';
import { describeContinuation, findRootCause, MISSING_MEMBER_CODES } from './root-causes.ts';
import { ARRAY_RULES } from './rules/arrays.ts';
import { COLLECTION_RULES } from './rules/collections.ts';
import { CONDITION_RULES } from './rules/conditions.ts';
import { FUNCTION_RULES } from './rules/functions.ts';
import type { Rule } from './rules/rule.ts';
import { STATEMENT_RULES } from './rules/statements.ts';
import { VALUE_RULES } from './rules/values.ts';
import type { Compiler, CompilerNode } from './compiler.ts';
import { Syntax } from './syntax.ts';
import { describeTypeError, type ErrorContext } from './type-errors.ts';

export const RULES: readonly Rule[] = [
  ...COLLECTION_RULES,
  ...ARRAY_RULES,
  ...CONDITION_RULES,
  ...FUNCTION_RULES,
  ...STATEMENT_RULES,
  ...VALUE_RULES,
];

/** Offsets into the file's text. */
interface Span {
  readonly from: number;
  readonly to: number;
}

export interface CompilerError extends Span {
  readonly code: number;
  readonly text: string;
}

export interface CompiledFile {
  readonly file: string;
  readonly tree: CompilerNode & { readonly text: string };
  readonly syntaxErrors: readonly CompilerError[];
  readonly typeErrors: readonly CompilerError[];
}

export interface LocatedProblem extends Problem, Span {
  /** The problem stops the code from running. */
  readonly isSyntax: boolean;
  /** The index in `RULES` of the rule that found it, if one did. */
  readonly rule?: number;
}

type Finding = Omit<LocatedProblem, 'file' | 'line'>;

// TypeScript reports some of JavaScript's syntax errors only with its type errors.
const FIRST_TYPE_ERROR_CODE = 2000;
const REDECLARATION_CODES = [2300, 2451];
const TYPE_AS_VALUE_CODE = 2693;

export function findProblems(
  compiler: Compiler,
  { file, tree, syntaxErrors, typeErrors }: CompiledFile,
): LocatedProblem[] {
  const lines = blankText(tree.text).split('\n');
  const lineOf = ({ from }: Span): number => tree.text.slice(0, from).split('\n').length;
  const locate = (finding: Finding): LocatedProblem => ({ ...finding, file, line: lineOf(finding) });

  // After one syntax error, the tree and all other errors are guesswork.
  const [broken] = syntaxErrors;
  if (broken !== undefined) return [locate(explainSyntaxError(broken, lines.slice(0, lineOf(broken)), tree.text))];

  const root = new Syntax(compiler, tree);
  const isPrivate = ALL_STEPS.some((step) => isIsolated(step) && file.includes(`/${step.folder}/`));
  const advice = applyRules(root).filter(({ rule }) => !(isPrivate && RULES[rule!]!.isAboutSharedState));
  const errors = typeErrors.map(({ from, to, code, text }): Finding => {
    const isSyntax = code < FIRST_TYPE_ERROR_CODE || REDECLARATION_CODES.includes(code);
    const context = { code: lines[lineOf({ from, to }) - 1], ...typeDetails(root, { from, to }, code) };
    const wording = describeTypeError(text, context);
    const node = root.descendants.findLast((each) => each.from <= from && to <= each.to);
    const cause = isSyntax || node === undefined ? undefined : attempt(() => findRootCause(compiler, node, code));
    if (cause === undefined) return { from, to, isSyntax, ...wording };
    // A name from another language already has its translation.
    const message = wording.kind === 'mistake' && cause.node === node ? wording.message : cause.message;
    return { from: cause.node.from, to: cause.node.to, isSyntax, kind: 'mistake', message, replacesReason: true };
  });
  const unexplained = errors.filter((error) => error.isSyntax || !advice.some((each) => contains(each, error)));
  // After an impossible comparison, the compiler narrows the value to `never`.
  const hasRootCause = unexplained.some(({ replacesReason }) => replacesReason);
  const isFollowOn = ({ message }: Finding): boolean => hasRootCause && message.includes("'never'");
  const problems = [...advice, ...unexplained.filter((error) => !isFollowOn(error))].map(locate);
  return [...new Map(problems.map((problem) => [`${problem.line} ${problem.message}`, problem])).values()];
}

/** What the compiler knows about the type in an error, but leaves out of its message. */
function typeDetails(root: Syntax, { from, to }: Span, code: number): ErrorContext {
  if (code !== TYPE_AS_VALUE_CODE && !MISSING_MEMBER_CODES.includes(code)) return {};
  const name = root.descendants.findLast((node) => node.to === to && node.from === from);
  if (name === undefined) return {};
  if (code === TYPE_AS_VALUE_CODE) return { values: attempt(() => name.exampleValues) };
  // Otherwise the name is in a destructuring pattern or an object literal.
  const owner = name.parent.is('PropertyAccessExpression') ? name.parent.get('expression') : name.parent.parent;
  return { members: attempt(() => owner.members) };
}

/** `lines` end with the line of the error. */
function explainSyntaxError({ from, to, text }: CompilerError, lines: readonly string[], source: string): Finding {
  const column = from - (source.lastIndexOf('\n', from - 1) + 1);
  // An object that was taken for a block is noticed only at its second field.
  const openBlock = /=>\s*\{\s*\w+:[^;]*$/.exec(lines.slice(-4).join(' '))?.[0] ?? '';
  // As an index into the line before, a spread, an empty array or a swap may not even parse.
  const isContinued = /[\w)\]'"]\s*\n\s*\[(?:\.{3}|\]|.*\] *=(?!=)).*$/.test(lines.join('\n').trimEnd());
  const advice = isContinued
    ? describeContinuation('[')
    : (translateSyntax(lines.at(-1) ?? '', column) ?? translateSyntax(openBlock, 0));
  return { from, to, isSyntax: true, kind: advice === undefined ? 'syntax' : 'mistake', message: advice ?? text };
}

function applyRules(root: Syntax): Finding[] {
  return root.descendants.flatMap((node): Finding[] => {
    // The expression inside has the same parent, and gets the advice.
    if (node.is('ParenthesizedExpression')) return [];
    const messages = RULES.map((rule) => attempt(() => rule.advise(node)?.join('; ')));
    const rule = messages.findIndex((each) => each !== undefined);
    const message = messages[rule];
    if (message === undefined) return [];
    // Only the first line of a loop or a `case` is marked.
    const to = node.from + node.text.search(/\r?\n|$/);
    // The declaration of shared state is outside the gap whose test it fails.
    const { isAboutSharedState: replacesReason } = RULES[rule]!;
    return [
      {
        from: node.from,
        to,
        kind: 'mistake',
        message,
        isSyntax: false,
        rule,
        ...(replacesReason && { replacesReason }),
      },
    ];
  });
}

/** Half-written code can have any shape, and a rule that fails on it must not take the type errors with it. */
function attempt<T>(inspect: () => T): T | undefined {
  try {
    return inspect();
  } catch {
    return undefined;
  }
}

function contains(outer: Span, inner: Span): boolean {
  return outer.from <= inner.from && inner.from < outer.to;
}
