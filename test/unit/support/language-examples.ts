/** The checks of the language rules, which run once for each version of TypeScript. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { readDocument } from '../../../src/course/content/markdown.ts';
import { readText, solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS, fileOf } from '../../../src/course/content/steps.ts';
import { alternativesOf } from '../../../src/course/content/variants.ts';
import { RULES } from '../../../src/course/language/find-problems.ts';
import type { Problem } from '../../../src/course/language/problem.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { truePath } from '../../../src/platform/fs/true-path.js';

/** A byte order mark, wide characters and Windows line ends must not shift a position. */
const inMethod = (code: string) =>
  `\uFEFF// Überprüfung 😀 ${'日本語'.repeat(40)}
import type { Effect, GossipEvent, Update, World } from '../../src/gossip/types.ts';
declare let n: number, key: string, ids: number[], shared: readonly number[], items: { size: number }[], update: Update;
declare let sizes: Map<string, number>, seen: Set<number>, record: Record<string, number>,
  bytes: Uint8Array, world: World;
export class Example {
  count = 0; isFull() { return this.count > 0; } double(x: number) { return 2 * x; }
  run(event: GossipEvent) {
${code}
  }
}`.replaceAll('\n', '\r\n');
const CODE_LINE = 9;

/** Code whose wording is recorded: special cases of the rules, and then the compiler's errors. */
const WORDING_CASES = [
  'ids.slice(n, 1);',
  'if (!(ids || items)) return;',
  'const statement = (): Update => ({ ...update }); return update === statement();',
  'function isLong(): boolean { update.value.length >= update.key.length }',
  'ids.append(n);',
  'return len(ids);',
  'return sizes.length;',
  'return sizes.values().map((size) => size);',
  'return count;',
  'return self.count;',
  'const total = 0; total = 1; return total;',
  'update.version = 2;',
  'shared.pop();',
  'for (const size of sizes) ids.push(size);',
  'ids = sizes.values();',
  'return event.message;',
  'ids.forEach(() => { break; });',
  'seen = Set();',
  'let total: number; return total + 1;',
  'function sign(): number { if (n > 0) return 1; }',
  'const size: number | undefined = null;',
  'return sizes.get(key) + 1;',
  'const out = []; ids.forEach((id) => out.push(id)); return out;',
  "function all(): Effect[] { const out = []; out.push({ type: 'timer', id: key, after: n }); return out; }",
  'const half = (x) => x;',
  'ids = shared;',
  'setTimeout(() => process.exit());',
  'return peeers;',
  "const all: Update[] = ids.map((version) => ({ key, version, value: 'a rather long value' }));",
  'total := 0',
  'for id in ids {}',
  'for (int id : ids) {}',
  'if (n > 0 and n < 9) return;',
  'if n > 0 { return }',
  'return ids[:n];',
  'return ids.map(id -> id);',
  'return [id for id in ids];',
  "return ids.map((id) => { type: 'send', to: id });",
];

function projectFiles() {
  const files = new Map<string, string>();
  for (const name of ['tsconfig.json', 'steps/tsconfig.json', 'steps/console.d.ts', 'src/gossip/types.ts']) {
    files.set(name, readText(ROOT, name));
  }
  for (const [index, { wrong, right }] of RULES.entries()) {
    files.set(`steps/wrong/${index}.ts`, inMethod(wrong)).set(`steps/right/${index}.ts`, inMethod(right));
  }
  for (const [index, code] of WORDING_CASES.entries()) files.set(`steps/error/${index}.ts`, inMethod(code));
  for (const step of ALL_STEPS) {
    const solution = solutionOf(ROOT, step);
    files
      .set(`steps/${fileOf(step)}`, solution)
      .set(`steps/${step.folder}/starter.ts`, starterOf(solution, step.number));
    for (const { where, source } of alternativesOf(ROOT, step)) {
      files.set(`steps/${step.folder}/${where.replace(/\W/g, '-')}.ts`, source!);
    }
  }
  const primer = readDocument(ROOT, 'docs/typescript.md').fences.filter(({ language }) => language === 'ts');
  for (const { line, lines } of primer) files.set(`steps/00-primer/${line}.ts`, `${lines.join('\n')}\nexport {};`);
  files.set(
    'steps/00-syntax/helper.ts',
    'export enum State { Alive } export class Peer { constructor(readonly id: State) {} }',
  );
  files.set('steps/00-syntax/user.ts', "import { Peer, State } from './helper'; new Peer(State.Alive);");
  return files;
}

/** `inspect` returns the problems in a project, with paths that are relative to its root. */
export function testLanguageRules(inspect: (root: string, files: ReadonlyMap<string, string>) => Problem[]) {
  let problems: Problem[];
  const inFile = (name: string) => problems.filter(({ file }) => file === `steps/${name}.ts`);
  const adviceIn = (name: string) => inFile(name).filter(({ kind }) => kind === 'mistake');

  beforeAll(() => {
    const root = truePath(mkdtempSync(join(tmpdir(), 'rumor-')));
    const files = projectFiles();
    for (const [name, text] of files) replaceFile(join(root, name), text);
    problems = inspect(root, files);
    return () => removeFolder(root);
  });

  test.each([...RULES.entries()])('rule %i tells its wrong example from its right one', (index, { wrong, right }) => {
    expect(adviceIn(`wrong/${index}`), wrong).toMatchObject([{ line: CODE_LINE + wrong.search(/\S/) }]);
    expect(adviceIn(`right/${index}`), right).toEqual([]);
  });

  test('no solution, alternative, starter or example in the primer has a problem', () => {
    expect(problems.filter(({ file }) => /^steps\/\d/.test(file))).toEqual([]);
  });

  test('the wording is the same on both compilers', async () => {
    const cases = [
      ...RULES.map(({ wrong }, index) => ({ code: wrong.trim(), found: adviceIn(`wrong/${index}`) })),
      ...WORDING_CASES.map((code, index) => ({ code, found: inFile(`error/${index}`) })),
    ];
    const text = cases.map(({ code, found }) =>
      [code, ...found.map(({ kind, message }) => `    ${kind}: ${message}`), ''].join('\n'),
    );
    await expect(text.join('')).toMatchFileSnapshot(join(ROOT, 'test/unit/learner/language/advice.txt'));
  });
}
