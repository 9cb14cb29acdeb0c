/** Asks the compiler what a type contains, so that an error can show it. */
import type { Compiler } from './compiler.ts';

/** A type with no more members than this has all of them listed. */
export const FEW_MEMBERS = 6;
export const CALL_SIGNATURE = 0;
const MAX_NEAREST = 3;
const MIN_SIMILARITY = 0.3;
const MAX_VARIANTS = 4;
const LITERAL = /^"[^"]*"$/;

export function printType({ checker }: Compiler, type: unknown): string {
  const NO_TRUNCATION = 1;
  return type === undefined ? '' : checker.typeToString(type, undefined, NO_TRUNCATION);
}

/** The members of a type, or of any of its variants. */
export function membersOf(compiler: Compiler, type: unknown): string[] {
  const { checker } = compiler;
  const variants = type === undefined ? [] : compiler.variantsOf(type);
  const symbols = variants.flatMap((variant) => checker.getPropertiesOfType(checker.getApparentType(variant)));
  return [...new Set(symbols.map(({ name }) => name))].filter((name) => /^[a-z]\w*$/i.test(name));
}

/** The types of the member `name`, in every variant of `types` that has it. */
export function memberTypes(compiler: Compiler, types: readonly unknown[], name: string): unknown[] {
  const { checker } = compiler;
  return types
    .flatMap((type) => compiler.variantsOf(type))
    .flatMap((variant) => checker.getPropertiesOfType(variant))
    .filter((symbol) => symbol.name === name)
    .map((symbol) => checker.getTypeOfSymbol(symbol));
}

/** What arrays of these types hold, which is what their `at` returns. */
export function elementTypes(compiler: Compiler, types: readonly unknown[]): unknown[] {
  const { checker } = compiler;
  return memberTypes(compiler, types, 'at')
    .flatMap((method) => checker.getSignaturesOfType(method, CALL_SIGNATURE))
    .map((signature) => checker.getReturnTypeOfSignature(signature));
}

/** The strings that `types` allow, without quotes. Empty if they allow any other value but undefined. */
export function literalsOf(compiler: Compiler, types: readonly unknown[]): string[] {
  const variants = types.flatMap((type) => compiler.variantsOf(type)).map((variant) => printType(compiler, variant));
  const values = [...new Set(variants)].filter((text) => text !== 'undefined');
  return values.every((text) => LITERAL.test(text)) ? values.map((text) => text.slice(1, -1)).sort() : [];
}

/** The members that `name` most resembles, best first. */
export function nearestMembers(name: string, members: readonly string[]): string[] {
  const scored = members.toSorted().map((member) => ({ member, score: similarity(name, member) }));
  const ranked = scored.toSorted((a, b) => b.score - a.score);
  const shown =
    members.length <= FEW_MEMBERS
      ? ranked
      : ranked.filter(({ score }) => score >= MIN_SIMILARITY).slice(0, MAX_NEAREST);
  return shown.map(({ member }) => member);
}

/** The share of letter pairs that two names have in common (the Dice coefficient), ignoring case and underscores. */
function similarity(a: string, b: string): number {
  const pairsOf = (name: string): Set<string> => {
    const letters = ` ${name.toLowerCase().replaceAll('_', '')} `;
    return new Set(Array.from({ length: letters.length - 1 }, (_, index) => letters.slice(index, index + 2)));
  };
  const [first, second] = [pairsOf(a), pairsOf(b)];
  return (2 * [...first].filter((pair) => second.has(pair)).length) / (first.size + second.size);
}

/** What a type's values look like in code, such as `{ type: 'ack', seq }`. Undefined if there is no short answer. */
export function describeValues(compiler: Compiler, type: unknown): string | undefined {
  const shapes = type === undefined ? [] : compiler.variantsOf(type).map((variant) => shapeOf(compiler, variant));
  if (shapes.length === 0 || shapes.includes(undefined)) return undefined;
  const shown = shapes.map((shape) => `\`${shape}\``).sort();
  return [...shown.slice(0, MAX_VARIANTS), ...(shown.length > MAX_VARIANTS ? ['...'] : [])].join(' or ');
}

function shapeOf(compiler: Compiler, type: unknown): string | undefined {
  const { checker } = compiler;
  const printed = printType(compiler, type);
  if (LITERAL.test(printed)) return printed.replaceAll('"', "'");
  if (printed === 'number') return '7';
  if (printed === 'string') return "'text'";
  const fields = checker.getPropertiesOfType(type).map((symbol) => ({
    name: symbol.name,
    value: printType(compiler, checker.getTypeOfSymbol(symbol)),
  }));
  // A type with methods is not written out as a literal.
  if (fields.length === 0 || fields.some(({ value }) => value.includes('=>'))) return undefined;
  const parts = fields.map(({ name, value }) =>
    LITERAL.test(value) ? `${name}: ${value.replaceAll('"', "'")}` : name,
  );
  return `{ ${parts.join(', ')} }`;
}
