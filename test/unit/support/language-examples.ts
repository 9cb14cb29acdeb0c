/** The checks of the language rules, which run once for each version of TypeScript. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { transformSync } from 'esbuild';
import { beforeAll, expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { readDocument } from '../../../src/course/content/read-document.ts';
import { readText, solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { alternativesOf } from '../../../src/course/content/variants.ts';
import { RULES, type LocatedProblem } from '../../../src/course/language/find-problems.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { truePath } from '../../../src/platform/fs/true-path.js';
import { applyFix, FIXES, mistakeIn } from './language-fixes.ts';

/** A byte order mark, wide characters and Windows line ends must not shift a position. */
const inMethod = (code: string) =>
  `\uFEFF// Überprüfung 😀 ${'日本語'.repeat(40)}
import type { Effect, GossipEvent, NodeId, NodeSetup, Decay, Update, World } from '../../src/gossip/types.ts';
declare let n: number, key: string, ids: number[], shared: readonly number[], items: { size: number }[], update: Update;
declare let sizes: Map<string, number>, seen: Set<number>, record: Record<string, number>,
  bytes: Uint8Array, world: World, peers: NodeId[], setup: NodeSetup;
export class Example {
  count = 0; isFull() { return this.count > 0; } double(x: number) { return 2 * x; }
  grow() { this.count++; } sizeOf({ size }: { size: number }) { return size + this.count; } run(event: GossipEvent) {
${code}
  }
}`.replaceAll('\n', '\r\n');
const CODE_LINE = 9;

/** Code whose wording is recorded: special cases of the rules, and then the compiler's errors. */
const WORDING_CASES = [
  // The browser's compiler suggests a spelling only for the first ten unknown names in a program.
  'return peeers;',
  'ids.slice(n, 1);',
  'if (!(ids || items)) return;',
  'const statement = (): Update => ({ ...update }); return update === statement();',
  'function isLong(): boolean { update.value.length >= update.key.length }',
  "if (event.type === 'round') return; if (event.type === 'push') return [event.updates, event.from];",
  "switch (event.type) { case 'tick': return; }",
  "const send = (): Effect[] => peers.map((to) => ({ type: 'message', to, message: { type: 'push' } }));",
  "const effect: Effect = { type: 'send', peer: n, message: { type: 'push' } };",
  'return [event.kind, setup.peers, updates];',
  'for (peer in peers) ids.push(peer);',
  'others = ids.slice(); return others.length;',
  "function send(): Effect[] { return peers.map((to) => ({ type: 'send', to, msg: { type: 'push' } })); }",
  "function send(): Effect[] { const out = []; out.push({ type: 'push', to: n }); return out; }",
  'function half(x: number) { return x / 2; } return this.half(n);',
  'function pick(setup: NodeSetup) { return this.setup.id; }',
  "return event == 'round';",
  'return { to };',
  'const j = n + this.double(n)\n[ids[n], ids[j]] = [ids[j], ids[n]]',
  'const others = []NodeId{}',
  'for let i = 0; i < n; i++ { ids.push(i) }',
  'switch event.type { }',
  'return this.double();',
  'function beats(next: Update, held: Update | undefined) { return next === held; } ' +
    'return beats(items[0] && [update].at(n), update);',
  'function pick(count: number, from: number[]) { return from.slice(count); } return pick(ids, n);',
  'return this.double(this.double(n, n));',
  'this.total = n; return this.total;',
  'const j = this.double(n) // an index\n[ids[n], ids[j]] = [ids[j], ids[n]]',
  'const copy = ids.slice()\n(peers as number[]).pop()',
  'n = ids.length\n[...seen].forEach((id) => ids.push(id))',
  'ids.append(n);',
  'return ids.clone();',
  'return len(ids);',
  'return sizes.length;',
  'return sizes.values().map((size) => size);',
  'return seen.union(seen);',
  'return sizes.getOrInsert(key, 0);',
  'return Math.sumPrecise(ids);',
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
  "const effect = Effect { type: 'timer', id: key, after: n };",
  'let Some(size) = sizes.get(key) else { return; };',
  'if let Some(size) = sizes.get(key) { return; }',
  'for (let i = n; i-->0; ) ids.push(i;',
  'return world.random.below(n);',
  'return world.random();',
  'return ids(0) + sizes(key) + ids.length();',
  'return ids.last_index_of(n);',
  'return ids.zzz;',
  'return ids.Count;',
  'return update.Version;',
  'return ids.slice(0..n);',
  'return event.kind;',
  'const { val } = update;',
  'const copy: Update = { ...update, author: n };',
  'return new Update(key);',
  'return Effect.Send(n);',
  'return Decay.Blind;',
  'return NodeId(n);',
  'return World;',
];

/** Correct code that resembles a mistake. */
const IDIOMS = [
  "switch (key) { case 'a': n++; // and then\n case 'b': n++; }",
  "switch (key) { case 'a': n++; case 'b': n++; break; default: n = 0; }",
  'switch (n) { case 2: ids.pop(); case 1: ids.pop(); }',
  'sizes.forEach((key, name) => console.log(key, name)); ids.map((i, peer) => i + peer);',
  'const byWriter = update.writer - n; if (byWriter) return byWriter > 0;',
  'const counts: number[] = []; for (const i in ids) counts[Number(i)] = 0;',
  'const due: number[] = []; due[n] = 1; if (n in due) delete due[n];',
  'let link: { next?: typeof link } | undefined = {}; while ((link = link.next)) n++;',
  "return [sizes['size'], 'length' in ids];",
  'const at = ids.indexOf(n); if (at < 0) return; if (at) ids.shift();',
  'function push(list: number[]) { list.push(n); return list; } push(ids);',
  'const entry = { ...update }; const list: Update[] = [entry]; return list.includes(entry) && list[0] === entry;',
  'record[bytes.toString()] = 1;',
  '} } let calls = 0; class Other { run() { if (calls++ < 3) console.log(n);',
  '} } const told = new Set(); class Other { run() { if (!told.has(n)) { told.add(n); console.log(n); }',
];

/** Runs the code in `inMethod`. A thrown error is a result like any other. */
function resultOf(code: string): unknown {
  const variables = `let n = 1, key = 'a', ids = [3, 1, 2], shared = [7, 8], peers = [0], seen = new Set([1]);
    let items = [{ size: 2 }, { size: 1 }], sizes = new Map([['a', 1]]), update = { key, version: 4 }, timers = [];
    let world = { after: (_, then) => timers.push(then), random: { next: () => 0.5, int: (below) => below >> 1 } };`;
  const example = transformSync(inMethod(code).replace('export class', 'class'), { loader: 'ts' }).code;
  const call = `const result = new Example().run();
    for (const then of timers) then();
    JSON.stringify([typeof result === 'function' ? result() : result]);`;
  try {
    const context = { TextDecoder, bytes: new TextEncoder().encode('{"a":1}') };
    return JSON.parse(runInNewContext([variables, example, call].join('\n'), context))[0];
  } catch (error) {
    return String(error);
  }
}

function settings() {
  const names = ['tsconfig.json', 'steps/tsconfig.json', 'steps/console.d.ts', 'src/gossip/types.ts'];
  return new Map(names.map((name) => [name, readText(ROOT, name)]));
}

function projectFiles() {
  const files = settings();
  for (const [index, [code]] of FIXES.entries()) files.set(`steps/mistake/${index}.ts`, inMethod(mistakeIn(code)));
  for (const [index, code] of IDIOMS.entries()) files.set(`steps/idiom/${index}.ts`, inMethod(code));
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
export function testLanguageRules(inspect: (root: string, files: ReadonlyMap<string, string>) => LocatedProblem[]) {
  let problems: LocatedProblem[];
  const inFile = (name: string) => problems.filter(({ file }) => file === `steps/${name}.ts`);
  const adviceIn = (name: string) => inFile(name).filter(({ kind }) => kind === 'mistake');

  const ruleAdvice = (index: number) => inFile(`mistake/${index}`).find(({ rule }) => rule !== undefined);
  const fixed = (index: number) => applyFix(FIXES[index]![0], ruleAdvice(index)?.message ?? '');

  function problemsIn(files: ReadonlyMap<string, string>): LocatedProblem[] {
    const root = truePath(mkdtempSync(join(tmpdir(), 'rumor-')));
    try {
      for (const [name, text] of files) replaceFile(join(root, name), text);
      return inspect(root, files);
    } finally {
      removeFolder(root);
    }
  }

  beforeAll(() => {
    problems = problemsIn(projectFiles());
    const files = settings();
    for (const index of FIXES.keys()) files.set(`steps/fixed/${index}.ts`, inMethod(fixed(index)));
    problems.push(...problemsIn(files));
  });

  test.each(FIXES.map(([code, meant], index) => ({ code, meant, index })))(
    'the fix for $code compiles and does what was meant',
    ({ code, meant, index }) => {
      expect(ruleAdvice(index)).toBeDefined();
      expect(resultOf(mistakeIn(code))).not.toEqual(meant);
      expect(inFile(`fixed/${index}`), fixed(index)).toEqual([]);
      expect(resultOf(fixed(index)), fixed(index)).toEqual(meant);
    },
  );

  test('every rule has a tested fix', () => {
    const tested = FIXES.map((_, index) => ruleAdvice(index)?.rule);
    expect(RULES.filter((_, index) => !tested.includes(index)).map(({ wrong }) => wrong)).toEqual([]);
  });

  test.each([...IDIOMS.entries()])('idiom %i has no problem', (index, code) => {
    expect(inFile(`idiom/${index}`), code).toEqual([]);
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
