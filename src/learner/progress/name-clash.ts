import type { Message } from 'esbuild';
import { tryTransform } from '../../course/source/try-transform.ts';
import { withoutComments } from '../../course/content/without-comments.ts';

const DECLARED = /(?<=^(?:export )?(?:function|const|let|class|interface|type) )[\w$]+/gm;
const TWICE = /^(?:The symbol "(.+)" has already been declared|Duplicate member "(.+)" in class body)/;

/** A name that `merged` declares twice and `mine` did not: the learner and the new given code have both chosen it. */
export function nameClash(mine: string, merged: string): string | undefined {
  const before = declaredTwice(mine);
  return declaredTwice(merged).find((name) => !before.includes(name));
}

function declaredTwice(code: string): string[] {
  const found = complaintsAbout(code).flatMap(({ text }) => TWICE.exec(text)?.slice(1).find(Boolean) ?? []);
  return [...found, ...importedAndDeclared(code)];
}

/** esbuild lets this pass in TypeScript, and the declaration wins. */
function importedAndDeclared(code: string): string[] {
  const bare = withoutComments(code);
  const imported = (bare.match(/^import\s[^;'"]*\sfrom\s/gm) ?? []).join(' ').replace(/[\w$]+\s+as\s/g, '');
  const names: readonly string[] = imported.match(/[\w$]+/g) ?? [];
  return (bare.match(DECLARED) ?? []).filter((name) => names.includes(name));
}

function complaintsAbout(code: string): readonly Message[] {
  return tryTransform(code, { format: 'esm' }).complaints;
}
