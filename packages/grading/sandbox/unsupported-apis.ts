import { withoutComments } from '../../../src/course/content/without-comments.ts';
import { findImports } from '../../../src/course/source/imports.ts';

/** Globals that behave the same in Node and in the sandbox. */
const SAFE_GLOBALS = new Set([
  ...['Array', 'BigInt', 'Boolean', 'Error', 'Infinity', 'JSON', 'Map', 'Math', 'NaN', 'Number', 'Object'],
  ...['RangeError', 'Set', 'String', 'TypeError', 'Uint8Array', 'WeakMap', 'WeakSet', 'console', 'isFinite', 'isNaN'],
  ...['parseFloat', 'parseInt', 'undefined', 'RegExp', 'structuredClone'],
]);

const OTHER_GLOBALS = Object.getOwnPropertyNames(globalThis).filter(
  (name) => /^\w+$/.test(name) && !SAFE_GLOBALS.has(name),
);

const RISKY_FEATURES = new RegExp(
  [
    // APIs and syntax that the sandbox may lack.
    `(?<!\\w\\.)\\b(${OTHER_GLOBALS.join('|')})\\b`,
    /\b(await|async|using|require|module|exports|__\w+|encodeInto|ignoreBOM)\b/.source,
    /\bconsole\b(?!\.(log|info|debug|error|warn|table|dir|trace|assert|count|group|groupEnd)\()/.source,
    /\bimport\s*\.|\bTextDecoder\((?!\)|'utf-?8')|\.buffer\b/.source,
    // Code that may modify a built-in object.
    /\b(prototype|Object\.(assign(?!\(\{)|create|define\w+|\w+PrototypeOf))\b/.source,
    /\b[A-Z]\w*( as\b|\.\w+\s*[?|]*=(?!=))/.source,
    // Code that may create values other than plain data.
    /\b(class|extends|constructor)\b|(?<!\.)\b(toString|toJSON|valueOf)\b|\.(toString|toJSON|valueOf)\b(?!\()/.source,
    /\b[gs]et\s+[\w[]+|\bas (any|unknown)\b|: any\b/.source,
  ].join('|'),
  'g',
);

/**
 * Lists features that might work in Node but fail in the sandbox, if `source` uses them more often than the solution
 * does. A false positive only costs time. Importing the types, or one of the `earlier` step files, is always safe.
 */
export function findRiskyFeatures(source: string, solution: string, earlier: readonly string[] = []): string[] {
  const baseline = countFeatures(solution);
  for (const file of [...earlier, '../src/gossip/types.ts']) baseline.set(`from '../${file}'`, Infinity);
  return [...countFeatures(source)].flatMap(([feature, count]) =>
    count > (baseline.get(feature) ?? 0) ? [feature] : [],
  );
}

function countFeatures(source: string): Map<string, number> {
  const code = withoutComments(source).replaceAll('"', "'");
  const counts = new Map<string, number>();
  const imports = findImports(source).map(({ kind, specifier }) =>
    kind === 'call' ? 'import(' : `from '${specifier}'`,
  );
  for (const feature of [...(code.match(RISKY_FEATURES) ?? []), ...imports])
    counts.set(feature, (counts.get(feature) ?? 0) + 1);
  return counts;
}
