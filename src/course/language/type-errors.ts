/** Rewords the compiler's errors for readers who do not know TypeScript. */
import { translateGlobal, translateMember } from './foreign-names.ts';
import type { Problem } from './problem.ts';
import { categoryOf } from './types.ts';
import { nearestMembers } from './type-shapes.ts';

type Wording = Pick<Problem, 'kind' | 'message'>;

/** Gets the pattern's groups. Undefined leaves the error to the next pattern. */
type Reword = (first: string, second: string, context: ErrorContext) => string | undefined;

/** What is known besides the compiler's message. Its command line supplies none of this. */
export interface ErrorContext {
  /** The line of code that the error is about. */
  readonly code?: string;
  /** For a missing member, those that the type has. */
  readonly members?: readonly string[];
  /** For a type that is used as a value, what its values look like. */
  readonly values?: string;
}

const MAX_TYPE_LENGTH = 36;
const COPY_FIRST = 'this array is shared and read-only; change a copy: `[...list]`';

/** The compiler suggests installing types for these names, which would only hide the mistake. */
const HOST_API =
  /find name '(\w+(?='\. Do you)|set(?:Timeout|Interval|Immediate)|queueMicrotask|performance|crypto|fetch|global)'/;

/** The compiler knows most additions since ES2025, and advises changing `lib`. On some types, it misses these. */
const UNRECOGNIZED_ADDITIONS = 'sumPrecise|toBase64|toHex';
const REPLACEMENTS: Readonly<Record<string, string>> = {
  getOrInsert: '`get`, and `set` if the key is missing',
  getOrInsertComputed: '`get`, and `set` if the key is missing',
};

/** The first match counts. A `mistake` also goes wrong at run time, and an `annotation` never does. */
const REWORDINGS: readonly (readonly [Problem['kind'], RegExp, Reword])[] = [
  [
    'mistake',
    /^Cannot find name '(\w+)'\. Did you mean the instance member/,
    (name) => `fields and methods need \`this\`; write \`this.${name}\``,
  ],
  ['mistake', /^(?:Cannot find name '|'(?=\w+' only refers to a type))(\w+)'/, describeForeignName],
  [
    'mistake',
    /^'(\w+)' only refers to a type, but is being used as a value here\.$/,
    (name, _, { values }) =>
      `\`${name}\` is a type, which does not exist at run time${values ? `; its values look like ${values}` : ''}`,
  ],
  ['type', HOST_API, (name) => `\`${name}\` is not available: protocol code cannot use Node or browser APIs`],
  [
    'type',
    /^Cannot find name '(\w+)'\.$/,
    (name) => `\`${name}\` is not declared here; import it, or declare it with \`let\` in an enclosing block`,
  ],
  [
    'mistake',
    /^Cannot assign to '(\w+)' because it is a constant/,
    (name) => `\`${name}\` is a \`const\`, so it cannot be assigned again; declare it with \`let\``,
  ],
  [
    'type',
    /^Cannot assign to '(\w+)' because it is a read-only/,
    (name) =>
      `\`${name}\` is read-only, and \`=\` does not copy an object; build a new one: \`{ ...old, ${name}: value }\``,
  ],
  [
    'type',
    /^Property '(?:push|pop|shift|unshift|splice|sort|reverse)' does not exist on type 'readonly |only permits reading/,
    () => COPY_FIRST,
  ],
  ['type', /^Property '(\w+)' does not exist on type '(.+?)'\. Do you need to change your target/, describeNewerMember],
  [
    'type',
    new RegExp(`^Property '(${UNRECOGNIZED_ADDITIONS})' does not exist on type '(Math|Uint8Array)\\b`),
    describeNewerMember,
  ],
  ['mistake', /^Property '(\w+)' does not exist on type '(\d+)'\./, describeRange],
  ['mistake', /^Property '(\w+)' does not exist on type '(.+?)'\./, describeForeignMember],
  [
    'mistake',
    /(?:^Type|Argument of type|exist on type) '\[(?:string|number), \w+\](?:\[\])?'/,
    () => "this is a pair, as a Map's entries are; take it apart with `[key, value]`, or use `map.values()`",
  ],
  [
    'type',
    /[tT]ype '(\w*Iterator|Set|Map)<.*' is (?:not assignable to|missing) .*type '.*\[\]'/,
    (name) => `a ${name} is not an array; convert it with \`[...${name === 'Map' ? 'map.values()' : 'items'}]\``,
  ],
  ['type', /^Property '(\w+)' does not exist on type '(.+?)'\./, describeMissingMember],
  ['type', /known properties, (?:and|but) '(\w+)' does not exist in type '(.+?)'\./, describeMissingMember],
  [
    'mistake',
    /^Jump target cannot cross function|^A '(?:break|continue)' statement can only/,
    () => '`break` and `continue` work in a loop, not in a callback; use a `for...of` loop',
  ],
  [
    'mistake',
    /^Value of type '(\w+)Constructor' is not callable/,
    (name) => `a class needs \`new\`; write \`new ${name}()\``,
  ],
  [
    'mistake',
    /Type 'Random' has no call signatures/,
    () => '`random` is not a function; use `random.int(n)` for 0 to n - 1, or `random.next()` for a fraction',
  ],
  ['mistake', /Type '(.+)' has no call signatures/, describeCall],
  [
    'type',
    /^Variable '(\w+)' is used before being assigned/,
    (name) =>
      `\`${name}\` may still be undefined, because there are no zero values; initialize it, as in \`= []\` or \`= 0\``,
  ],
  [
    'type',
    /^Function lacks ending return|^A function whose declared type is neither/,
    () => 'this function can end without `return`; return a value on every path, such as `[]` if it returns an array',
  ],
  [
    'type',
    /^Type 'null' is not assignable to type '.*undefined'/,
    () => '`null` and `undefined` are different values; use `undefined`',
  ],
  [
    'type',
    /^(?:'(.+)'|Object) is possibly 'undefined'/,
    (name) =>
      `${name ? `\`${name}\`` : 'this value'} may be undefined; check that first, or put \`!\` after it if it never is`,
  ],
  [
    'annotation',
    /^Variable '(\w+)' implicitly has (?:type|an) 'any\[\]'/,
    (name) => `an empty array needs a type; write \`${name}: T[] = []\`, with a type such as \`number\` for \`T\``,
  ],
  [
    'annotation',
    /^Parameter '(\w+)' implicitly has an 'any' type/,
    (name) => `\`${name}\` needs a type; write \`(${name}: T)\`, with its type for \`T\``,
  ],
  [
    'annotation',
    /The type 'readonly (\w+)\[\]' is 'readonly' and cannot/,
    (name) => `this array is read-only; copy it with \`[...list]\`, or use the type \`readonly ${name}[]\``,
  ],
];

/** `text` is the compiler's message, with each detail on a line of its own. */
export function describeTypeError(text: string, context: ErrorContext = {}): Wording {
  if (/type' are incompatible.*\s+Type 'string' is not assignable/.test(text)) {
    return { kind: 'annotation', message: describeWidenedTag(text, context.code ?? '') };
  }
  for (const [kind, pattern, reword] of REWORDINGS) {
    const match = pattern.exec(text);
    const message = match && reword(match[1] ?? '', match[2] ?? '', context);
    if (message) return { kind, message };
  }
  // The first line names two whole types, and the last one says how they differ.
  const detail = text.trim().split('\n').at(-1)!.trim();
  return { kind: 'type', message: detail.replace(/'[^']*'/g, abbreviate) };
}

/** Without an annotation, `type: 'send'` is inferred as any string, which no effect or message allows. */
function describeWidenedTag(text: string, code: string): string {
  const expected = /not assignable to (?:parameter of )?type '([\w<> |]+\[\])'/.exec(text)?.[1];
  const variable = /\breturn (\w+)\s*(;|\}|$)/.exec(code)?.[1];
  if (expected && variable)
    return `\`${variable}\` needs a type; declare it as \`const ${variable}: ${expected} = ...\``;
  return "`type` was inferred as any string; where you build this object, write `type: '...' as const`";
}

function describeCall(type: string): string {
  const category = categoryOf(type);
  if (category === 'array') return 'an array cannot be called; index it with square brackets: `list[i]`';
  if (category === 'Map') return 'a Map cannot be called; use `map.get(key)`';
  return `${abbreviate(`\`${type}\``)} is not a function; remove the parentheses after it`;
}

function describeForeignName(name: string): string | undefined {
  const fix = translateGlobal(name);
  return fix && `\`${name}\` does not exist here; use ${fix}`;
}

/** The range `0..n` parses as the member `n` of the number `0.`. */
function describeRange(end: string, start: string, { code = '' }: ErrorContext): string | undefined {
  if (!code.includes(`${start}..${end}`)) return undefined;
  return 'there is no range syntax; use `for (let i = start; i < end; i++)`, or `list.slice(start, end)`';
}

/** Changing `lib` would silence the compiler, but the code may be continued in a browser that lacks the feature. */
function describeNewerMember(name: string): string {
  const advice = name in REPLACEMENTS ? `use ${REPLACEMENTS[name]}` : 'write this without it';
  return `\`${name}\` is newer than ES2025, which the steps use; ${advice}`;
}

function describeForeignMember(name: string, type: string, { members = [] }: ErrorContext): string | undefined {
  // C# and Go capitalize their members.
  const lowercase = name.charAt(0).toLowerCase() + name.slice(1);
  const isMiscapitalized = lowercase !== name && members.includes(lowercase);
  const fix = isMiscapitalized ? `\`.${lowercase}\`` : translateMember(categoryOf(type), lowercase);
  return fix && `${abbreviate(`\`${type}\``)} has no \`${name}\`; use ${fix}`;
}

function describeMissingMember(name: string, type: string, { members = [] }: ErrorContext): string | undefined {
  if (members.includes(name)) {
    const advice = members.includes('type') ? "; check the value's `type` first" : '';
    return `only some variants of this union have \`${name}\`${advice}`;
  }
  const nearest = nearestMembers(name, members);
  if (nearest.length === 0) return undefined;
  const list = nearest.map((member) => `\`${member}\``).join(', ');
  const intro = nearest.length === members.length ? 'it has' : 'its nearest members:';
  return `${abbreviate(`\`${type}\``)} has no \`${name}\`; ${intro} ${list}`;
}

/** Keeps both ends of a long type, because the end says whether it is an array or may be undefined. */
function abbreviate(type: string): string {
  const short = type.replaceAll(/readonly (?=\w+\??:)/g, '');
  const half = MAX_TYPE_LENGTH / 2;
  return short.length <= MAX_TYPE_LENGTH + 3 ? short : `${short.slice(0, half)}...${short.slice(-half)}`;
}
