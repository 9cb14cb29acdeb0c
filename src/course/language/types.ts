/** Classifies a type by the way that the compiler prints it. */
import type { Syntax } from './syntax.ts';

export type Category = 'array' | 'Map' | 'Set' | 'iterator' | 'bytes' | 'string' | 'number' | 'object' | 'other';

/** The first match counts. Each pattern is tested against an outline, in which `#` stands for a bracketed part. */
const CATEGORIES: readonly (readonly [Category, RegExp])[] = [
  ['other', /=|\|/],
  ['array', /\[\]$/],
  ['Map', /^(Readonly)?Map#$/],
  ['Set', /^(Readonly)?Set#$/],
  ['iterator', /Iterator#$/],
  ['bytes', /^Uint8Array/],
  ['string', /^(string$|")/],
  ['number', /^(number|-?[\d.]+)$/],
  // Any other name could be an alias of a primitive type.
  ['object', /^(#|Update|Version|Rumor|Feedback|Probe)$/],
];

/** `Map<string, number[]> | undefined` becomes `Map# | undefined`. */
function outline(type: string): string {
  const shorter = type.replaceAll('=>', '=').replace(/<[^<>]*>|\{[^{}]*\}|\([^()]*\)/, '#');
  return shorter === type ? type.replace(/\[.+\]/, '[]') : outline(shorter);
}

export function categoryOf(type: string): Category {
  const shape = outline(type);
  return CATEGORIES.find(([, pattern]) => pattern.test(shape))?.[0] ?? 'other';
}

export function isA(node: Syntax, ...categories: readonly Category[]): boolean {
  return categories.includes(categoryOf(node.type));
}

/** Whether the node's type is this one, or a union with it. */
export function canBe(node: Syntax, type: string): boolean {
  return outline(node.type).split(' | ').includes(type);
}

/** Empty unless the node is an array. */
export function elementType(node: Syntax): string {
  return isA(node, 'array') ? node.type.replace(/^readonly |\[\]$/g, '') : '';
}
