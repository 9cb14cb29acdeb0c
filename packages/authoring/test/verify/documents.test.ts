import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { tellFinding } from '../../verify/finding.ts';
import { checkHints, checkLesson } from '../../verify/lessons.ts';
import { checkLinks } from '../../verify/links.ts';
import type { Document } from '../../../../src/course/content/markdown.ts';
import { readDocument } from '../../../../src/course/content/read-document.ts';
import { compareQuote, quotesIn, requote, updateQuotes } from '../../verify/quotes/quotes.ts';
import { findStray, findStrayFolders } from '../../verify/stray.ts';
import { checkTypes, snippetsIn } from '../../verify/types.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT, COMMANDS } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const [STEP] = STEPS as [(typeof STEPS)[0]];

/** A document in a folder of its own, beside a package with one script. */
function documentWith(text: string, where = 'steps/01-peer-selection/README.md'): { root: string; document: Document } {
  const root = temporaryFolder();
  put(root, 'package.json', JSON.stringify({ scripts: { play: 'node rumor play', start: 'node rumor start', 'slides:build': 'node rumor slides build', away: 'node x', doctor: 'node rumor doctor' } }));
  put(root, where, text);
  return { root, document: readDocument(root, where) };
}

function put(root: string, where: string, text: string): void {
  mkdirSync(dirname(join(root, where)), { recursive: true });
  writeFileSync(join(root, where), text);
}

const PARTS = ['The problem', 'Guess first', 'The idea', 'Your task', 'What you should see', 'Now break it', 'In the wild', 'Bonus tasks', 'Recap'];
const QUESTION = ['How many?', 'a) one', 'b) two', 'c) three', '<details>', '<summary>Was your guess right?</summary>', '', '**b)** Two.', '', '</details>'];
const lesson = (parts: readonly string[], question = QUESTION): string =>
  ['# Step 01: Peer selection', ...parts.flatMap((part) => [`## ${part}`, ...(part === 'Guess first' ? question : [])])].join('\n');
const checked = (text: string, step = STEP): string[] => checkLesson(step, documentWith(text).document).map(tellFinding);

test('a lesson has its parts in the fixed order, and “In the wild” where it is worth it', () => {
  expect(checked(lesson(PARTS))).toEqual([]);
  expect(checked(lesson(PARTS.filter((part) => part !== 'In the wild')))).toEqual([]);
  expect(checked(lesson(PARTS.slice(0, -1)))).toEqual(['steps/01-peer-selection/README.md: has no section “## Recap”']);
  expect(checked(lesson(['The idea', 'The problem', 'Guess first', ...PARTS.slice(3)]))).toEqual([
    'steps/01-peer-selection/README.md:2: has “## The idea” where “## The problem” is expected',
  ]);
  expect(checked(lesson([...PARTS, 'More']))).toEqual(['steps/01-peer-selection/README.md:21: has “## More” where nothing is expected']);
});

test('a lesson has the title of its step', () => {
  expect(checked(lesson(PARTS).replace('Step 01', 'Step 02'))).toEqual([
    'steps/01-peer-selection/README.md:1: should have the title “# Step 01: Peer selection”',
  ]);
});

test('a lesson asks something, and from the second on also about the step before', () => {
  const asks = (heading: string): unknown => expect.stringContaining(`README.md: needs a question under “## ${heading}”`);
  expect(checked(lesson(PARTS, QUESTION.filter((line) => line !== 'c) three')))).toEqual([asks('Guess first')]);
  const second = lesson(['From last time', ...PARTS]).replace('01: Peer selection', '02: Push');
  expect(checked(second, STEPS[1])).toEqual([asks('From last time')]);
});

test('hints are numbered and titled, as many as help, and then come answer and why', () => {
  const check = (text: string): string[] => checkHints(STEP, documentWith(`# Hints for step 01\n${text}`, 'hints.md').document).map(tellFinding);
  expect(check('## 1. A\n## 2. B\n## 3. C\n## Why')).toEqual([]);
  expect(check('## 1. A\n## 2. B\n## 3. C\n## 4. D\n## Why')).toEqual([]);
  expect(check('## Why')).toEqual(['hints.md: has no hints']);
  expect(check('## 1. A\n## 2. B\n## 3. C')).toEqual(['hints.md: should end with “## Why”: the reasoning behind the reference solution, and one tempting mistake']);
  expect(check('## 1. A\n## B\n## 3. \n## Why')).toEqual(['hints.md:3: “## B” should be “## 2. ” and a title', 'hints.md:4: “## 3.” should be “## 3. ” and a title']);
});

test('the last lesson says where to go from there', () => {
  expect(readDocument(ROOT, `steps/${STEPS.at(-1)!.folder}/README.md`).prose.map(({ text }) => text).join('\n')).toContain('(../../docs/next-steps.md)');
});

test('a heading in a code block is not a heading', () => {
  const { document } = documentWith('# One\n```sh\n# two\n```\n## Three');
  expect(document.headings.map(({ text }) => text)).toEqual(['One', 'Three']);
  expect(document.fences).toEqual([{ language: 'sh', line: 2, lines: ['# two'] }]);
});

test('links, paths, scripts, commands and flags must exist', async () => {
  const text = [
    '# A title: with marks',
    '[here](#a-title-with-marks) [there](README.md#nowhere) [away](https://example.org/x) [up](../../package.json) [gone](gone.md)',
    'See `steps/01-peer-selection` and `steps/09-nothing`, or `solutions/NN-name/`.',
    '`node rumor play 4 --loud` `npm run fly` `node rumor sing` `npm run <command>` `npm ci` `npm run away` `node rumor doctor` `node rumor help` `node rumor play --help`',
    '`npm run play -- 4 --plain` `npm run slides:build`',
    '```sh',
    'npm start',
    'npm install && node rumor play 1 --fan 2   # faster',
    '```',
  ].join('\n');
  const { root, document } = documentWith(text);
  const found = (await checkLinks(root, document, COMMANDS)).map(tellFinding);
  const at = 'steps/01-peer-selection/README.md';
  expect(found).toEqual([
    `${at}:2: links to README.md#nowhere, but steps/01-peer-selection/README.md has no such heading`,
    `${at}:2: links to gone.md, but steps/01-peer-selection/gone.md does not exist`,
    `${at}:3: names \`steps/09-nothing\`, which does not exist`,
    expect.stringContaining(`${at}:4: names \`node rumor play 4 --loud\`, but play has no flag --loud; valid flags: --`),
    `${at}:4: names \`npm run fly\`, but package.json has no script "fly"`,
    `${at}:4: names \`node rumor sing\`, but there is no command "sing"`,
    `${at}:5: names \`npm run play -- 4 --plain\`; use \`node rumor play 4 --plain\`, which works in every shell`,
    `${at}:5: names \`npm run slides:build\`; use \`node rumor slides build\`, which works in every shell`,
    expect.stringContaining(`${at}:8: names \`node rumor play 1 --fan 2\`, but play has no flag --fan`),
  ]);
});

test.each([
  ['the whole output', ['a', 'b'], undefined],
  ['lines left out at the end', ['a', '…'], undefined],
  ['lines left out in front and between', ['…', 'b'], undefined],
  ['a line that is not there', ['a', 'x'], { line: 1, printed: 'b' }],
  ['a line that is not there, after others that were left out', ['…', 'bx'], { line: 1, printed: 'b' }],
  ['the wrong order', ['b', 'a'], { line: 0, printed: 'a' }],
  ['lines and parts of them left out', ['…b'], undefined],
  ['the rest left out', ['a…'], undefined],
  ['an end that comes too early', ['a'], { line: 1, printed: 'b' }],
  ['an end that comes too late', ['a', 'b', 'c'], { line: 2, printed: undefined }],
])('a quote with %s', (_what, quoted, mismatch) => {
  expect(compareQuote(quoted, ['a', 'b', ''])).toEqual(mismatch);
});

test.each([
  ['a line that has changed', ['a', 'x', 'c'], ['a', 'b', 'c']],
  ['a line that is new', ['a', 'c'], ['a', 'b', 'c']],
  ['a line that is gone', ['a', 'b', 'c', 'd'], ['a', 'b', 'c']],
  ['lines left out', ['…', 'bx', '…'], ['…', 'b', '…']],
])('a quote with %s is brought up to date', (_what, quoted, now) => {
  expect(requote(quoted, ['a', 'b', 'c', ''])).toEqual(now);
});

test('what a quoted line leaves out stays left out when only numbers have changed', () => {
  const printed = ['round 12: 40 know (100%). messages: 1>2', 'end: nobody'];
  expect(compareQuote(['round 12: … (100%). …', 'end: …'], printed)).toBeUndefined();
  expect(requote(['round 11: … (98%). …', 'end: nobody'], printed)).toEqual(['round 12: … (100%). …', 'end: nobody']);
  expect(requote(['… 35 know …', 'end: … 3 nodes'], printed)).toEqual(['… 40 know …', 'end: nobody']);
});

test('a block may quote several commands', () => {
  const { document } = documentWith('```console\n$ a\n1\n$ b\n…\n```');
  expect(quotesIn(document).map(({ line, lines }) => [line, lines])).toEqual([[1, ['$ a', '1']], [3, ['$ b', '…']]]);
});

test('code in a lesson must compile beside the file of its step', async () => {
  const good = "import { selectPeers } from './select-peers.ts';\nimport type { NodeId } from '../../src/gossip/types.ts';\nconst self: NodeId = 1;\nconsole.log(selectPeers(self, [1, 2], 1, { next: () => 0, int: () => 0 }));";
  const bad = 'const id: string = 1;';
  const { document } = documentWith(`# T\n\`\`\`ts\n${good}\n\`\`\`\n\`\`\`ts\n\n${bad}\n\`\`\`\n`);
  const found = await checkTypes(ROOT, [], snippetsIn(STEP, document));
  expect(found.map(tellFinding)).toEqual([
    "steps/01-peer-selection/README.md:10: does not compile: Type 'number' is not assignable to type 'string'.",
  ]);
});

test('files that belong to nothing are found', () => {
  const root = temporaryFolder();
  for (const name of ['README.md', 'hints.md', 'select-peers.ts', 'step.json', 'notes.txt']) put(root, `steps/01-peer-selection/${name}`, '');
  put(root, 'solutions/01-peer-selection/select-peers.ts', '');
  put(root, 'test/mistakes/09-nothing.md', '');
  expect(findStray(root, STEP, { inSteps: true }).map(({ where }) => where)).toEqual([
    'steps/01-peer-selection/notes.txt',
    'steps/01-peer-selection/tsconfig.json',
  ]);
  expect(findStray(root, STEP, { inSteps: false }).map(({ where }) => where)).toEqual([]);
  expect(findStrayFolders(root, [STEP], { inSteps: false }).map(tellFinding)).toEqual([
    'test/mistakes/09-nothing.md: is a stray file; expected only: 01-peer-selection.md',
  ]);
});

test('a mutant of an earlier version is named, with where it belongs now', () => {
  const root = temporaryFolder();
  put(root, 'test/mutants/01-peer-selection/mine.ts', '');
  expect(findStray(root, STEP, { inSteps: false }).map(tellFinding).join()).toMatch(/mine.ts: .*test.mistakes.01-peer/);
});

test('a lesson keeps its bytes and line ends when a quote in it is renewed', async () => {
  const { root, document } = documentWith('');
  const saved = (quoted: string) => Buffer.from(`\xc7\xe0\r\n\`\`\`console\r\n$ node rumor list\r\n${quoted}\r\n\`\`\`\r\n`, 'latin1');
  writeFileSync(join(root, document.where), saved('old'));
  await updateQuotes(root, document, { print: async () => 'new\n' } as never);
  expect(readFileSync(join(root, document.where))).toEqual(saved('new'));
});
