import { existsSync, lstatSync } from 'node:fs';
import { join, posix } from 'node:path';
import { filesIn, readText } from '../../../src/course/content/material.ts';
import { findImports } from '../../../src/course/source/imports.ts';

/** A file of code, as far as others can see it. */
export interface Module {
  /** Relative to the root, with slashes. */
  readonly where: string;
  readonly text: string;
  readonly imports: readonly Import[];
  readonly exports: readonly Export[];
}

export interface Import {
  /** The file that is imported, relative to the root; a package by its name. */
  readonly target: string;
  /** What is taken from it; undefined where it is all of it. */
  readonly names: readonly string[] | undefined;
  readonly line: number;
  /** It loads nothing. */
  readonly isTypeOnly?: boolean;
  readonly isDynamic?: boolean;
}

export interface Export {
  readonly name: string;
  /** Is it a type, and gone at run time? */
  readonly type: boolean;
  readonly line: number;
}

const CODE = /(?<!\.d)\.(ts|js)$/;
/** A file that is loaded by its address: `new URL('at-once.js', import.meta.url)`, `join(import.meta.dirname, 'child.ts')` … */
const BY_ADDRESS = /(?:new URL\(|join\((import\.meta\.dirname|HERE|ROOT), )((?:'[\w-]+', )*'[\w./-]+\.(?:ts|js)')/g;
const EXPORT = /^export\s+(?:async\s+)?(function\*?|const|let|class|interface|type|enum)\s+(\w+)/gm;

/** All files of code below the folders, by name; a file stands for itself. */
export function modulesIn(root: string, folders: readonly string[]): Module[] {
  return folders.flatMap((folder) => codeIn(root, folder)).map((where) => moduleOf(where, readText(root, where)));
}

function moduleOf(where: string, text: string): Module {
  const code = withoutComments(text);
  const lineAt = (index: number): number => code.slice(0, index).split('\n').length;
  return {
    where,
    text: code,
    imports: [
      ...findImports(text).flatMap(({ specifier, bindings, line, isTypeOnly, kind }) => {
        const names = bindings.map(({ imported }) => imported);
        const takesAll = names.length === 0 || names.includes('*') || names.includes('default');
        return specifier === undefined ? [] : [{ target: targetOf(where, specifier), names: takesAll ? undefined : names, line, isDynamic: kind === 'call', isTypeOnly: isTypeOnly || (bindings.length > 0 && bindings.every(({ isType }) => isType)) }];
      }),
      ...[...code.matchAll(BY_ADDRESS)].map((match) => ({ target: addressOf(where, match[1], match[2]!), names: undefined, line: lineAt(match.index) })),
    ],
    exports: [...code.matchAll(EXPORT)].map((match) => ({ name: match[2]!, type: ['interface', 'type'].includes(match[1]!), line: lineAt(match.index) })),
  };
}

/** … `'cell', 'cell.ts'` from the file itself, or from the root. */
function addressOf(where: string, base: string | undefined, parts: string): string {
  const path = parts.replaceAll("', '", '/').slice(1, -1);
  return base === 'ROOT' ? path : targetOf(where, `./${path}`);
}

function targetOf(where: string, path: string): string {
  return path.startsWith('.') ? posix.normalize(posix.join(posix.dirname(where), path)) : path;
}

/** Comments may quote imports. Lines stay where they are. */
function withoutComments(text: string): string {
  return text.replace(/^[ \t]*\/\*[\s\S]*?\*\/|^[ \t]*\/\/.*$/gm, (comment) => comment.replace(/[^\n]/g, ''));
}

function codeIn(root: string, folder: string): string[] {
  if (!existsSync(join(root, folder))) return [];
  if (CODE.test(folder)) return [folder];
  const names = lstatSync(join(root, folder)).isDirectory() ? filesIn(root, folder) : [];
  return names.filter((name) => name !== 'node_modules').flatMap((name) => codeIn(root, `${folder}/${name}`));
}

/** A rule that a file breaks. `where` is its path, often with a line. */
export interface Finding {
  readonly where: string;
  readonly problem: string;
}
