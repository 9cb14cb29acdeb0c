/** The only code that finds imports in source text. It needs no file system, so the browser edition uses it too. */
import { parse, type ImportSpecifier } from 'es-module-lexer/minimal';
import { blankComments } from '../content/without-comments.ts';

export interface Import {
  /** The path or package name. Undefined if it is computed at run time. */
  readonly specifier: string | undefined;
  /** A `call` is `import(…)`, `import.meta.glob(…)` or `require(…)`. */
  readonly kind: 'import' | 'export' | 'call';
  /** The statement begins with `import type` or `export type`, so it loads nothing. */
  readonly isTypeOnly: boolean;
  readonly bindings: readonly Binding[];
  readonly line: number;
  /** Offsets in the source. The statement's range excludes its semicolon, and the specifier's excludes its quotes. */
  readonly start: number;
  readonly end: number;
  readonly specifierStart: number;
  readonly specifierEnd: number;
}

export interface Binding {
  /** The exported name, `default`, or `*` for the whole module. */
  readonly imported: string;
  readonly local: string;
  readonly isType: boolean;
  /** As written, such as `type A as B`. */
  readonly text: string;
}

/** From a keyword to the end of the next string, with the closing parenthesis of a call. */
const STATEMENT =
  /(?<![\w$.])(?:import|export)\b(?=((?:(?!\b(?:im|ex)port\b)[^'"`;]){0,2000}(['"`])[^'"`\n]*\2(?:\s*[),])?))/g;

/** Every import contains this. A line with a static import ends it, but a call may go on. */
const CANDIDATE = /\b(?:import|from)\s*['"].*|\b(?:import\s*(?:[(/]|\.meta\.glob)|from\s*\/|require\()[^]*/g;

/** `take-home` reads a file as Latin-1 to preserve its bytes, and the mark is then three characters. */
const BYTE_ORDER_MARK = /^(?:\uFEFF|\xEF\xBB\xBF)/;

export function findImports(source: string): Import[] {
  // Most files have imports only at the top, and `list` scans a hundred of them.
  const last = [...source.matchAll(CANDIDATE)].at(-1);
  const head = source.slice(0, last === undefined ? 0 : last.index + last[0].length);
  return lex(asJavaScript(head), source) ?? lex(asJavaScript(source), source) ?? lexEachStatement(source);
}

/** The lexer rejects a whole file for one unclosed bracket or string, but can still read its statements one by one. */
function lexEachStatement(source: string): Import[] {
  const statements = [...blankComments(asJavaScript(source)).matchAll(STATEMENT)];
  return statements.flatMap(({ 0: keyword, 1: rest = '', index }) => {
    return lex(keyword + rest.replace(/,$/, ')'), source, index)?.filter(({ start }) => start === index) ?? [];
  });
}

/** The specifiers of all imports that have a literal one, including imports of types. */
export function importedPaths(source: string): string[] {
  return findImports(source).flatMap(({ specifier }) => specifier ?? []);
}

/** The names that a module exports at run time. Undefined if they cannot be told from its text. */
export function exportedNames(source: string): string[] | undefined {
  if (findImports(source).some(({ kind, bindings }) => kind === 'export' && bindings[0]?.local === '*'))
    return undefined;
  try {
    return parse(asJavaScript(source))[1].map(({ n }) => n);
  } catch {
    return undefined;
  }
}

/** Replaces each import with the result of `replacement`, which receives its text. */
export function replaceImports(source: string, replacement: (text: string, found: Import) => string): string {
  let result = '';
  let position = 0;
  for (const found of findImports(source)) {
    if (found.start < position) continue;
    result += source.slice(position, found.start) + replacement(source.slice(found.start, found.end), found);
    position = found.end;
  }
  return result + source.slice(position);
}

/** Rewrites what the lexer would misread or skip. Every offset stays the same. */
function asJavaScript(source: string): string {
  return source
    .replace(BYTE_ORDER_MARK, (mark) => ' '.repeat(mark.length))
    .replace(/!(?<=[\w)\]]!)(?=\s*\/)/g, ' ')
    .replace(/(\bexport\s+)type(?=\s*[{*])/g, '$1    ')
    .replace(/\brequire\(/g, 'import (')
    .replace(/\bimport\.meta\.glob\b/g, 'import(glob)    ');
}

/** `code` corresponds to the part of `source` at `offset`. Undefined if it does not parse. */
function lex(code: string, source: string, offset = 0): Import[] | undefined {
  const IMPORT_META = -2;
  try {
    return parse(code)[0].flatMap((found) => (found.d === IMPORT_META ? [] : describe(found, source, offset)));
  } catch {
    return undefined;
  }
}

function describe({ n, d, s, e, ss, se }: ImportSpecifier, source: string, offset: number): Import {
  const isCall = d >= 0;
  const head = blankComments(source.slice(offset + ss, offset + s - 1));
  const clause = isCall ? '' : head.slice('import'.length).replace(/\bfrom\s*$/, '');
  const isTypeOnly = /^\s*type\b\s*[^\s,]/.test(clause);
  const quoteLength = isCall ? 1 : 0;
  const keyword = head.startsWith('export') ? 'export' : 'import';
  return {
    specifier: n,
    kind: isCall ? 'call' : keyword,
    isTypeOnly,
    get bindings() {
      return bindingsIn(isTypeOnly ? clause.replace('type', '') : clause, isTypeOnly);
    },
    get line() {
      return source.slice(0, offset + ss).split('\n').length;
    },
    start: offset + ss,
    end: offset + se,
    specifierStart: offset + s + quoteLength,
    specifierEnd: offset + e - quoteLength,
  };
}

function bindingsIn(clause: string, isTypeOnly: boolean): Binding[] {
  const [outside = '', inBraces = ''] = clause.split(/[{}]/);
  const parseList = (list: string, isNamed: boolean): Binding[] =>
    list.split(',').flatMap((item) => {
      const text = item.trim().replace(/\s+/g, ' ');
      const [name = '', local = name] = text.replace(/^type (?!as \S+$)/, '').split(/(?: |(?<=\*))as /);
      const imported = isNamed || name === '*' ? name : 'default';
      return text === '' ? [] : [{ imported, local, isType: isTypeOnly || !text.startsWith(name), text }];
    });
  return [...parseList(outside, false), ...parseList(inBraces, true)];
}
