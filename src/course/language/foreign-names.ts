/** The TypeScript for names and syntax from Go, Python, Rust and Java. These explain errors that the compiler found. */
import type { Category } from './types.ts';

/** Each key lists names, separated by spaces. */
type Translations = Readonly<Record<string, string>>;

const GLOBALS: Translations = {
  len: '`list.length` or `map.size`',
  append: '`list.push(item)`',
  None: '`undefined`',
  nil: '`undefined`, or `[]` for an empty array',
  True: '`true`',
  False: '`false`',
  'Some Ok Optional': 'the value itself, or `undefined` for none',
  self: "`this` in a method, or `setup.id` for the node's ID",
  min: '`Math.min(a, b)`',
  max: '`Math.max(a, b)`',
  'int floor': '`Math.floor(x)` to round, or `number` as a type',
  'str string': '`String(x)`',
  range: '`for (let i = 0; i < n; i++)`',
  enumerate: '`list.entries()`',
  sorted: '`list.toSorted((a, b) => a - b)`',
  any: '`list.some((x) => ...)`',
  all: '`list.every((x) => ...)`',
  'list make vec Vec List ArrayList Arrays': '`[]`, or `structuredClone(items)` for a copy',
  'dict HashMap': '`new Map()`',
  'set HashSet': '`new Set()`',
  'copy deepcopy': '`structuredClone(value)`',
  'print println fmt System': '`console.log(...)`',
  isinstance: '`typeof x` or `Array.isArray(x)`',
  json: '`JSON.parse` or `JSON.stringify`',
};

const MAP_OR_SET: Translations = {
  'length len count': '`.size`',
  'isEmpty is_empty': '`.size === 0`',
  'contains containsKey contains_key includes': '`.has(key)`',
  'remove discard pop': '`.delete(key)`',
};

const MEMBERS: Partial<Record<Category, Translations>> = {
  array: {
    'append add': '`.push(item)`',
    'extend addAll': '`.push(...items)`',
    'size len count': '`.length`',
    'isEmpty is_empty': '`.length === 0`',
    'contains has': '`.includes(item)`',
    index: '`.indexOf(item)`',
    position: '`.findIndex((x) => ...)`',
    get: '`list[index]`',
    first: '`list[0]`',
    last: '`.at(-1)`',
    'remove delete swap_remove': '`.splice(index, 1)`',
    'retain removeIf': '`list = list.filter((x) => ...)`',
    // A shallow copy would fail step 02, where each message needs its own updates.
    'copy clone to_vec': '`structuredClone(list)`, which also copies the elements',
    'take truncate subList limit': '`.slice(0, count)`',
    clear: '`.length = 0`',
    'any anyMatch': '`.some((x) => ...)`',
    'all allMatch': '`.every((x) => ...)`',
    'iter into_iter stream collect toList': '`map` and `filter` directly, which return arrays',
  },
  Map: {
    ...MAP_OR_SET,
    'put insert add': '`.set(key, value)`',
    'items entrySet': '`.entries()`',
    keySet: '`.keys()`',
    copy: '`new Map(map)`',
    clone: '`structuredClone(map)`, which also copies the values',
    getOrDefault: '`.get(key) ?? fallback`',
    'map filter': '`[...map.values()]` to get an array',
  },
  Set: {
    ...MAP_OR_SET,
    'insert push append': '`.add(item)`',
    'clone copy': '`new Set(set)`',
    'map filter': '`[...set]` to get an array',
  },
  iterator: { 'length collect slice includes': '`[...iterator]` to get an array' },
  string: {
    equals: '`===`',
    contains: '`.includes(text)`',
    'startswith starts_with': '`.startsWith(text)`',
    'endswith ends_with': '`.endsWith(text)`',
    format: 'backticks, with `${value}` inside',
  },
  number: { min: '`Math.min(a, b)`', max: '`Math.max(a, b)`', equals: '`===`', 'compareTo cmp': '`<` and `>`' },
  object: { 'clone copy': '`{ ...value }`' },
  bytes: { decode: '`new TextDecoder().decode(bytes)`' },
};

const ANY_MEMBER: Translations = {
  equals: '`===` on each field',
  'is_none is_some isPresent unwrap': 'a comparison with `undefined`',
  'unwrap_or orElse': '`value ?? fallback`',
};

function lookUp(translations: Translations | undefined, name: string): string | undefined {
  return Object.entries(translations ?? {}).find(([names]) => names.split(' ').includes(name))?.[1];
}

export function translateGlobal(name: string): string | undefined {
  return lookUp(GLOBALS, name);
}

export function translateMember(category: Category, name: string): string | undefined {
  return lookUp(MEMBERS[category], name) ?? lookUp(ANY_MEMBER, name);
}

const SYNTAX: readonly (readonly [RegExp, string])[] = [
  [
    /\b((if|while) +)?let +[A-Z]\w* *\(.*/,
    'there is no pattern matching; assign the value, then compare it with `undefined`',
  ],
  [/([=(,:[]|=>|return) *[A-Z][\w.]* *\{/, 'an object has no type name before it; write only `{ field: value }`'],
  [/\[\]\w+ *\{/, 'an array has no type name in it; write `[]` or `[a, b]`'],
  [/\bfor +\w[^;]*;.*;/, 'a counting loop is written `for (let i = 0; i < n; i++) { ... }`'],
  [/\[.+\bfor\b.+\bin\b/, 'there are no comprehensions; use `list.filter((x) => ...).map((x) => ...)`'],
  [/\bfor\s+(?!await\b)\w|\bfor\s*\([\w\s<>]+:[^=]*$/, 'a loop is written `for (const item of list) { ... }`'],
  [
    /:=|\blet mut\b|(^\s*|\()(int|long|boolean|final|[A-Z][\w<>, ]*(\[\])?) \w+ =/,
    'declare a variable with `const x = ...`, or with `let` if it changes',
  ],
  [/\belif\b.*/, 'write `else if` instead of `elif`'],
  [/\bexcept\b.*|\bcatch\s*\(\w+ \w+/, 'catch every error with `try { ... } catch { ... }`'],
  [/\w is (not |None|undefined|null)/, 'compare with `=== undefined` or `!== undefined`'],
  [/\bnot in\b/, 'there is no `not in`; use `!list.includes(item)` or `!map.has(key)`'],
  [/\b(and|or|not) /, 'write `&&`, `||` and `!` instead of `and`, `or` and `not`'],
  [/(=|return) ([^;{}]+ )?if\b.+\belse\b/, '`if` is not an expression; use `condition ? a : b`'],
  [/\bswitch +[^( ]/, 'the value needs parentheses: `switch (value) { ... }`'],
  [/\b(if|while) +[^( ]/, 'a condition needs parentheses: `if (condition) { ... }`'],
  [
    /\bmatch .+\{|\bcase .+[-=]>/,
    'write `switch (value) { case ...: ... }`, and end each case with `break` or `return`',
  ],
  [/(?<!-)->|\blambda\b|\bfunc\s*\(|[(,]\s*\|[\w, &]*\|/, 'a function value is written `(x) => ...`'],
  [/[\w)]\[[\w. +-]*(:|\.\.)[\w. +-]*\]/, 'there is no slice syntax; use `list.slice(start, end)`'],
  [/[\w)]\.\.\.\)|[[{(,]\s*(\*\*?|\.\.)\w/, 'to spread a value, put three dots before it: `...value`'],
  [/=>\s*\{\s*(\w+\s*[:,]|\.\.\.)[^;]*/, '`=> {` starts a block, not an object; add parentheses: `=> ({ ... })`'],
  [/^\s*# /, 'a comment starts with `//`'],
];

/** Advice for a line without its comments and strings. Only what is right at the error's column can explain it. */
export function translateSyntax(code: string, column: number): string | undefined {
  const isAtError = ({ index, 0: text }: RegExpExecArray): boolean =>
    index - 1 <= column && column <= index + text.length + 1;
  return SYNTAX.find(([pattern]) => [...code.matchAll(new RegExp(pattern, 'g'))].some(isAtError))?.[1];
}
