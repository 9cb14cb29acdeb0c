/** Globals that are the same in Node and in a realm. */
const PLAIN_GLOBALS = new Set([
  ...['Array', 'BigInt', 'Boolean', 'Error', 'Infinity', 'JSON', 'Map', 'Math', 'NaN', 'Number', 'Object'],
  ...['RangeError', 'Set', 'String', 'TypeError', 'Uint8Array', 'WeakMap', 'WeakSet', 'console', 'isFinite', 'isNaN'],
  ...['parseFloat', 'parseInt', 'undefined'],
]);

const OTHER_GLOBALS = Object.getOwnPropertyNames(globalThis).filter(
  (name) => /^\w+$/.test(name) && !PLAIN_GLOBALS.has(name),
);

const SIGNS = new RegExp(
  [
    // What a realm may not have.
    `\\b(${OTHER_GLOBALS.join('|')})\\b`,
    /\b(await|async|using|require|module|exports|__\w+|encodeInto|ignoreBOM)\b/.source,
    /\bconsole\b(?!\.(log|error|warn|table)\()/.source,
    /\bimport\s*[.(']|\bfrom\s*'[^'\n]*'|\bTextDecoder\((?!\)|'utf-?8')|\.buffer\b/.source,
    // What may change a built-in object.
    /\b(prototype|Object\.(assign|create|define\w+|\w+PrototypeOf))\b/.source,
    /\b[A-Z]\w*( as\b|\.\w+\s*[?|]*=(?!=))/.source,
    // What may make a value that is no plain data.
    /\b(class|extends|constructor|toString|toJSON|valueOf)\b|\b[gs]et\s+[\w[]+|\bas (any|unknown)\b|: any\b/.source,
  ].join('|'),
  'g',
);

/**
 * What in a step might run in Node and fail in a realm: the signs of that which it has more often than the solution.
 * One too many only costs time.
 */
export function unusualIn(source: string, solution: string): string[] {
  const usual = countSigns(solution);
  return [...countSigns(source)].flatMap(([sign, count]) => (count > (usual.get(sign) ?? 0) ? [sign] : []));
}

function countSigns(source: string): Map<string, number> {
  const code = source.replaceAll(/^[ \t]*(\/\/.*|\* .*|\/\*\* [^/\n]*\*\/)$/gm, '').replaceAll('"', "'");
  const counts = new Map<string, number>();
  for (const [sign] of code.matchAll(SIGNS)) counts.set(sign, (counts.get(sign) ?? 0) + 1);
  return counts;
}
