import { expect, test } from 'vitest';
import { fillGaps, starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { findPastedCode } from '../../../../src/course/content/pasted-code.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { alternativesOf, mistakesOf } from '../../../../src/course/content/variants.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { findCause, judgeFile } from '../../../../src/runner/tests/verdict.ts';

const causeIn = (source: string, exports = ['isNewer', 'merge']) =>
  findCause({ step: 3, path: 'merge.ts', source, given: '', exports });

test.each([
  ['', 'isNewer'],
  ['const isNewer = 1; export const merge = 1;', 'isNewer'],
  ['export function isNewer() {}', 'merge'],
])('%j lacks the export %s', (source, name) => {
  expect(causeIn(source)?.message).toContain(`a function named ${name}`);
});

test.each([
  'export const isNewer = 1;\nexport function merge() {}',
  'const a = 1, merge = 2;\nexport { a as isNewer, merge };',
  "export * from './mine.ts';",
  'export const { isNewer, merge } = make();',
])('nothing is missing in %j', (source) => {
  expect(causeIn(source)).toBeUndefined();
});

test('does not mistake comments, strings or identifiers for promises', () => {
  expect(causeIn("// await it\nconsole.log('await ack', awaited, then());", [])).toBeUndefined();
  expect(causeIn('let a;\nawait sleep(1);', [])).toMatchObject({ place: { line: 2 }, promise: true });
});

test('a helper with the name of an open gap is not taken for a pasted answer', () => {
  const given = solutionOf(ROOT, ALL_STEPS[3]!);
  const source = `${starterOf(given, 4, 2)}function judge() {\n}\n`;
  expect(findPastedCode(source, given)?.kind).toBe('unused');
  expect(findPastedCode(source.replace('return effects', 'return judge()'), given)).toBeUndefined();
  const closure = ['const judge = () => {', '  this.rumorAbout(feedback);', '};', 'judge();'];
  const withClosure = fillGaps(given, (_, gap) => (gap === 2 ? closure : undefined));
  expect(findPastedCode(withClosure, given)).toBeUndefined();
});

test.each([
  ['console.log(merge(new Map(), []));', true],
  ['const known = new Map();\nmerge(known, []);', true],
  ['return merge(known, incoming);', false],
  ['const news = merge(known, incoming);', false],
])('a second merge in its gap, followed by %j, is pasted code: %s', (call, isPasted) => {
  const given = solutionOf(ROOT, ALL_STEPS[2]!);
  const pasted = `const merge: Merge = (known, incoming) => {\nreturn [];\n};\n${call}`.split('\n');
  const advice = expect.stringMatching(/second time.*Delete the example that calls it/);
  const source = fillGaps(given, (_, gap) => (gap === 1 ? pasted : undefined));
  expect(findPastedCode(source, given)?.message).toEqual(isPasted ? advice : undefined);
});

test.each([
  '```ts\nexport function isNewer(\nupdate, current,\n) {\nreturn true;\n}\n```',
  '    function isNewer(update, current) {\nreturn true;\n}',
  'function isNewer(update, current) {\nreturn true;',
])('deleting the named lines of %j leaves its body', (pasted) => {
  const given = solutionOf(ROOT, ALL_STEPS[2]!);
  const source = fillGaps(starterOf(given, 3, 0), ({ lines }, gap) => (gap === 0 ? [...lines, pasted] : undefined));
  const named = findPastedCode(source, given)!.message.split('Delete')[1]!.match(/\d+/g)!.map(Number);
  const kept = source.split('\n').filter((_, index) => !named.includes(index + 1));
  expect(kept.join('\n')).toBe(fillGaps(given, (_, gap) => (gap === 0 ? ['return true;'] : undefined)));
});

test.each(ALL_STEPS)('no alternative or known mistake of $folder is taken for pasted code', (step) => {
  for (const { source, title } of [...alternativesOf(ROOT, step), ...mistakesOf(ROOT, step)]) {
    expect(findPastedCode(source!, solutionOf(ROOT, step)), title).toBeUndefined();
  }
});

test('an ordinary half-written step is run only once', async () => {
  const given = solutionOf(ROOT, ALL_STEPS[3]!);
  const source = starterOf(starterOf(given, 4, 2), 4, 3);
  const partial = parsePartialStep(source, given)!;
  const tested: unknown[] = [];
  await judgeFile({ step: 4, path: '', source, given, exports: [], partial }, async (filled) => {
    tested.push(filled);
    return { step: 4, tests: [{ title: 'a', further: false, passed: true }], printed: '' };
  });
  expect(tested).toEqual([partial.completed]);
});

test.each(ALL_STEPS)('of two copies of $folder, only one without work is named for deletion', (step) => {
  const given = solutionOf(ROOT, step);
  const starter = starterOf(given, step.number);
  const lastLine = (text: string) => text.trimEnd().split('\n').length;
  const adviceOn = (source: string) => findPastedCode(source, given)?.message;
  expect(adviceOn(starter + given)).toContain(`Delete lines 1 to ${lastLine(starter)},`);
  expect(adviceOn(given + starter)).toContain(`Delete everything below line ${lastLine(given)},`);
  expect(adviceOn(given + given)).toContain('Keep one copy');
  expect(adviceOn(fillGaps(starter, (_, gap) => (gap === 0 ? [given] : undefined)))).toContain('Undo the paste');
});

test.each([
  'const merge = (each) => each;\nreturn incoming.map(merge);',
  'const merge = (incoming).map((each) => each);',
])('%j is not taken for a pasted arrow function', (code) => {
  const given = solutionOf(ROOT, ALL_STEPS[2]!);
  const source = fillGaps(given, (_, gap) => (gap === 1 ? [code] : undefined));
  expect(findPastedCode(source, given)).toBeUndefined();
});

test("a note above a TODO is not blamed for the reference solution's error", () => {
  const given = solutionOf(ROOT, ALL_STEPS[2]!);
  const source = starterOf(given, 3, 0).replace('throw new', '// later\nthrow new');
  const { open, completed } = parsePartialStep(source, given)!;
  expect(completed.split('\n')[open[0]!.line - 1]).toContain('update.version');
});

test('a method below its class is recognized, although other code has its name', () => {
  const given = solutionOf(ROOT, ALL_STEPS[7]!);
  expect(findPastedCode(`${starterOf(given, 8)}leave(): void {\n}\n`, given)?.kind).toBe('conflicting');
});
