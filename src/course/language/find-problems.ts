/** Combines the rules with the compiler's errors. Nothing here does I/O, so both editions share it. */
import { withoutText } from '../content/without-comments.ts';
import { translateSyntax } from './foreign-names.ts';
import type { Problem } from './problem.ts';
import { ARRAY_RULES } from './rules/arrays.ts';
import { COLLECTION_RULES } from './rules/collections.ts';
import { CONDITION_RULES } from './rules/conditions.ts';
import { FUNCTION_RULES } from './rules/functions.ts';
import type { Rule } from './rules/rule.ts';
import { STATEMENT_RULES } from './rules/statements.ts';
import { VALUE_RULES } from './rules/values.ts';
import { Syntax, type Compiler, type CompilerNode } from './syntax.ts';
import { describeTypeError } from './type-errors.ts';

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
}

type Finding = Omit<LocatedProblem, 'file' | 'line'>;

// TypeScript reports some of JavaScript's syntax errors only with its type errors.
const FIRST_TYPE_ERROR_CODE = 2000;
const REDECLARATION_CODES = [2300, 2451];

export function findProblems(
  compiler: Compiler,
  { file, tree, syntaxErrors, typeErrors }: CompiledFile,
): LocatedProblem[] {
  const lines = withoutText(tree.text).split('\n');
  const lineOf = ({ from }: Span): number => tree.text.slice(0, from).split('\n').length;
  const locate = (finding: Finding): LocatedProblem => ({ ...finding, file, line: lineOf(finding) });

  // After one syntax error, the tree and all other errors are guesswork.
  const [broken] = syntaxErrors;
  if (broken !== undefined) return [locate(explainSyntaxError(broken, lines.slice(0, lineOf(broken))))];

  const advice = applyRules(new Syntax(compiler, tree));
  const errors = typeErrors.map(({ from, to, code, text }): Finding => {
    const isSyntax = code < FIRST_TYPE_ERROR_CODE || REDECLARATION_CODES.includes(code);
    return { from, to, isSyntax, ...describeTypeError(text, lines[lineOf({ from, to }) - 1]) };
  });
  const unexplained = errors.filter((error) => error.isSyntax || !advice.some((each) => contains(each, error)));
  const problems = [...advice, ...unexplained].map(locate);
  return [...new Map(problems.map((problem) => [`${problem.line} ${problem.message}`, problem])).values()];
}

/** `lines` end with the line of the error. */
function explainSyntaxError({ from, to, text }: CompilerError, lines: readonly string[]): Finding {
  // An object that was taken for a block is noticed only at its second field.
  const openBlock = /=>\s*\{\s*\w+:[^;]*$/.exec(lines.slice(-4).join(' '))?.[0] ?? '';
  const advice = translateSyntax(lines.at(-1) ?? '') ?? translateSyntax(openBlock);
  return { from, to, isSyntax: true, kind: advice === undefined ? 'syntax' : 'mistake', message: advice ?? text };
}

function applyRules(root: Syntax): Finding[] {
  return root.descendants.flatMap((node): Finding[] => {
    // The expression inside has the same parent, and gets the advice.
    if (node.is('ParenthesizedExpression')) return [];
    const message = RULES.map((rule) => tryRule(rule, node)).find((each) => each !== undefined);
    if (message === undefined) return [];
    // Only the first line of a loop or a `case` is marked.
    const to = node.from + node.text.search(/\r?\n|$/);
    return [{ from: node.from, to, kind: 'mistake', message, isSyntax: false }];
  });
}

/** Half-written code can have any shape, and a rule that fails on it must not take the type errors with it. */
function tryRule(rule: Rule, node: Syntax): string | undefined {
  try {
    return rule.advise(node)?.join('; ');
  } catch {
    return undefined;
  }
}

function contains(outer: Span, inner: Span): boolean {
  return outer.from <= inner.from && inner.from < outer.to;
}
