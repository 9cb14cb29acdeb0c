/** Gives the same unusual files to the terminal, to `hand-in` and `grade`, and to the page's editor and Download. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { afterAll, expect, inject, test } from 'vitest';
import { gapNames } from '../../../../src/course/content/gap-functions.ts';
import { fillGaps, starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { zipEntries } from '../../../../src/platform/archives/zip.ts';
import { packSteps } from '../../../grading/hand-in/pack.ts';
import { createSandboxCheck } from '../../../grading/hand-in/sandbox-check.ts';
import { failureOf } from '../../../grading/report/report.ts';
import { isDoneHere } from '../../../grading/scoring/result.ts';
import { judge, openBench } from '../../../grading/scoring/judge.ts';
import { takeIn } from '../../../grading/submissions/on-disk.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { releaseOf } from '../../../../src/platform/release.js';
import { firstFailure, isCrash, isDone, type StepOutcome } from '../../../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { storeInMemory } from '../../../grading/test/bench.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { overwritingMistakes, watchfulSolution } from '../../../../test/unit/support/intercepted-code.ts';
import { choose, launch, replaceCode } from './support.ts';

const STEPS = ALL_STEPS.slice(0, 4);
mkdirSync(join(ROOT, '.workshop'), { recursive: true });
const folder = mkdtempSync(join(ROOT, '.workshop', 'verdict-'));
const code = relative(ROOT, join(folder, 'steps'));
const runner = await TestRunner.open({ root: ROOT, code, secondOpinion: createSandboxCheck(code) });
const bench = await openBench(STEPS.slice(2), storeInMemory());
const browser = await launch();
const editors = new Map<Step, Page>();
afterAll(async () => {
  await Promise.all([browser.close(), runner.close()]);
  rmSync(folder, { recursive: true });
});

/** The starter, with this code in the named gaps. */
function written(step: number, answers: Record<string, string>): string {
  const starter = starterOf(solutionOf(ROOT, STEPS[step - 1]!), step);
  return fillGaps(starter, (_, index) => answers[gapNames(starter)[index]!]?.split('\n'));
}

function verdictOf(outcome: StepOutcome) {
  const failed = firstFailure(outcome);
  const cause =
    outcome.trouble?.message ?? (failed && (isCrash(failed) ? failed.message : `${failed.title}\n${failed.message}`));
  const line = (outcome.trouble ?? failed)?.place?.line;
  return { isDone: isDone(outcome), cause: cause?.replace(`.workshop/${basename(folder)}/`, ''), line };
}

async function openEditor(step: Step): Promise<Page> {
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  const earlier = STEPS.slice(0, step.number - 1).map((each) => [
    `rumor-has-it:steps/${fileOf(each)}`,
    JSON.stringify({ version: 1, value: { source: solutionOf(ROOT, each) } }),
  ]);
  await page.addInitScript((items) => void Object.assign(localStorage, items), Object.fromEntries(earlier));
  await page.goto(`${inject('page')}#${step.number}`);
  await page.waitForSelector('#tests button:has-text("Go to line")');
  return page;
}

/** Runs in the page. Reads the next result as it appears, before language advice can replace a part of it. */
function watchResult() {
  const status = document.getElementById('status')!;
  const result = new Promise<{ isDone: boolean; text: string }>((resolve) => {
    new MutationObserver(() => {
      if (status.classList.contains('dim')) return;
      const isDone = document.querySelector('#tests .success') !== null;
      resolve({ isDone, text: isDone ? '' : document.querySelector('#tests .failure')!.textContent });
    }).observe(status, { childList: true });
  });
  return { result };
}

/** Types the file into the page, reads the result, and downloads the work as `zip`. */
async function typeAndDownload(step: Step, source: string, zip: string) {
  if (!editors.has(step)) editors.set(step, await openEditor(step));
  const page = editors.get(step)!;
  const next = await page.evaluateHandle(watchResult);
  await replaceCode(page, source);
  const shown = await next.evaluate(({ result }) => result);
  await choose(page, '#download');
  await page.fill('dialog input', 'bea');
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
  await download.saveAs(zip);
  return shown;
}

/** Grades a zip that must hold `source` byte for byte. */
async function gradeZip(zip: string, step: Step, source: string) {
  const packed = zipEntries(readFileSync(zip)).find(({ name }) => name === `steps/${fileOf(step)}`);
  expect(new TextDecoder().decode(packed?.bytes(1e6)), zip).toBe(source);
  const [submission] = takeIn(zip);
  const { release, steps } = await judge({ ...bench, steps: [step] }, submission!);
  expect([release, steps[0]!.state]).toEqual([releaseOf(ROOT), 'graded']);
  return steps[0]!.own;
}

async function verdictsOn(number: number, source: string) {
  const step = STEPS[number - 1]!;
  cpSync(join(ROOT, 'solutions'), join(ROOT, code), { recursive: true });
  cpSync(join(ROOT, 'package.json'), join(folder, 'package.json'));
  writeFileSync(join(ROOT, code, fileOf(step)), source);
  const [handedIn, downloaded] = [join(temporaryFolder(), 'ann.zip'), join(temporaryFolder(), 'bea.zip')];
  writeFileSync(handedIn, packSteps(folder).bytes);
  const page = await typeAndDownload(step, source, downloaded);
  const own = await gradeZip(handedIn, step, source);
  expect(await gradeZip(downloaded, step, source)).toEqual(own);
  const { text, place } = failureOf(own) ?? {};
  const outcome = await runner.run(step);
  const failed = firstFailure(outcome);
  const terminal = verdictOf(outcome);
  // Learners see a crash on its simplest example. The grader reports the first test that it fails, in the same words.
  const hasCrashed = outcome.trouble === undefined && failed !== undefined && isCrash(failed);
  const first = outcome.tests.find(({ passed }) => !passed);
  const cause = hasCrashed && text === `${first!.title}\n${first!.message}` ? terminal.cause : text;
  return {
    terminal,
    browser: page,
    grader: { isDone: isDoneHere(own), cause, line: place && Number(place.split(':')[1]) },
  };
}

/** The page lays a message out differently, so only its letters and digits are compared. */
function lettersOf(text: string): string {
  return text.toLowerCase().replace(/[^a-z0-9]/g, '');
}

const markedLine = (source: string) =>
  source.split('\n').findIndex((line) => line.includes('// here')) + 1 || undefined;

const isNewer = 'return !current || (update.version - current.version || update.writer - current.writer) > 0;';
const merge = 'return incoming.filter((each) => isNewer(each, known.get(each.key)) && known.set(each.key, each));';
const WHOLE = `function isNewer(update: Update, current: Update | undefined): boolean { // here\n  ${isNewer}\n}`;
const DECAY = {
  spread: 'return push(this.setup, this.hot.map((rumor) => rumor.update));',
  hear: `this.learn(updates);
    return updates.map(({ key, version, writer }) => {
      const news = this.rumorAbout({ key, version, writer })?.fresh === true;
      return { type: 'send', to: from, message: { type: 'feedback', key, version, writer, news } };
    });`,
};
const COUNT = `const rumor = this.rumorAbout(feedback);
  if (rumor) rumor.unnecessary = feedback.news ? 0 : rumor.unnecessary + 1;
  this.hot = this.hot.filter(({ unnecessary }) => unnecessary < this.setup.k);`;

test.each([
  ['an unreached TODO', 4, written(4, { ...DECAY, judge: COUNT }), undefined],
  ['two unreached TODOs', 4, written(4, DECAY).replace('this.judge(', `void ((feedback) => { ${COUNT} })(`), undefined],
  [
    'a string that only a bonus test throws',
    4,
    written(4, { ...DECAY, judge: `if (this.setup.decay !== 'feedback-counter') throw 'later';\n${COUNT}` }),
    undefined,
  ],
  ['a thrown string', 3, written(3, { isNewer: "throw 'later';", merge }), "threw 'later'"],
  ['a thrown object', 3, written(3, { isNewer: 'throw { code: 1 };', merge }), 'not an Error'],
  ['a thrown null', 3, written(3, { isNewer: 'throw null;', merge }), 'not an Error'],
  ['a thrown error', 3, written(3, { isNewer: "throw new Error('later'); // here" }), 'Error: later'],
  [
    'a missing export',
    3,
    written(3, { isNewer, merge }).replace('export function isNewer', 'function isNewer'),
    'must export',
  ],
  ['an async callback', 3, written(3, { isNewer, merge: merge.replace('(each) =>', 'async $&') }), 'expected'],
  [
    'an await in a callback',
    3,
    written(3, { isNewer, merge: `${merge.replace('(each) =>', 'async $& await')} // here` }),
    'uses a promise',
  ],
  [
    'state that is kept between calls',
    3,
    `${written(3, { isNewer, merge: merge.replace('return', 'return news ??=') })}let news;`,
    'expected',
  ],
  ['a function in its own gap', 3, written(3, { isNewer: WHOLE }), 'Delete lines'],
  ['an exported function in its own gap', 3, written(3, { isNewer: `export ${WHOLE}`, merge }), 'Delete lines'],
  [
    'a method in its own gap',
    4,
    written(4, { spread: `private spread() { // here\n${DECAY.spread}\n}` }),
    'Delete lines',
  ],
  [
    'a function with its markers',
    3,
    written(3, {
      isNewer: /export function isNewer[^]*?\n\}/.exec(written(3, { isNewer }))![0].replace('\n', ' // here\n'),
    }),
    'Delete lines 17, 18, 20 and 21.',
  ],
  ['an appended function', 3, `${written(3, { merge })}export ${WHOLE}`, 'move the body'],
  [
    'an arrow function without braces',
    3,
    written(3, { isNewer: 'const isNewer = (a, b) => !b; // here' }),
    'its header',
  ],
  [
    'a second copy of the file',
    3,
    written(3, {}) + written(3, { isNewer, merge }).replace(/^import .*/m, '$& // here'),
    'Delete lines 1 to',
  ],
  ['a function in another gap', 3, written(3, { merge: `export ${WHOLE}\n${merge}` }), 'move the body'],
  ['a fence after code', 3, written(3, { isNewer: `${isNewer}\`\`\` // here` }), 'Remove the backticks'],
  ['a fenced function', 3, written(3, { isNewer: `\`\`\`ts\n${WHOLE}\n\`\`\`` }), 'Delete lines'],
  ['a fenced body', 3, written(3, { isNewer: `\`\`\` // here\n${isNewer}\n\`\`\`` }), 'Markdown fence'],
])('%s gets one verdict, cause and line', async (_, step, source, cause) => {
  const { terminal, browser: inBrowser, grader } = await verdictsOn(step, source);
  expect.soft(grader).toEqual(terminal);
  expect.soft(inBrowser.isDone).toBe(terminal.isDone);
  for (const line of terminal.cause?.split('\n') ?? [])
    expect.soft(lettersOf(inBrowser.text)).toContain(lettersOf(line));
  if (terminal.line !== undefined) expect.soft(inBrowser.text).toMatch(new RegExp(`\\.ts:${terminal.line}(?!\\d)`));
  expect(terminal).toEqual({
    isDone: !cause,
    cause: cause && expect.stringContaining(cause),
    line: markedLine(source),
  });
});

test.each([
  `import { platform } from 'node:os'; // here\n${written(3, { isNewer: `platform();\n${isNewer}`, merge })}`,
  written(3, { isNewer: `process.cwd(); // here\n${isNewer}`, merge }),
])('code that needs Node is not done, and the browser says that it cannot run it (%#)', async (source) => {
  const verdict = (cause: string) => ({
    isDone: false,
    cause: expect.stringContaining(cause),
    line: markedLine(source),
  });
  expect(await verdictsOn(3, source)).toEqual({
    terminal: verdict('not in the sandbox'),
    browser: {
      isDone: false,
      text: expect.stringMatching(`The browser edition cannot run[^]*\\.ts:${markedLine(source)}(?!\\d)`),
    },
    grader: verdict(source.includes('node:os') ? 'node:os' : 'process'),
  });
});

test.each([
  `${written(3, { merge })}function helper() {}\nfunction helper() {} // here`,
  `${written(3, { merge })}const isNewer = 1; // here`,
])('a name that is declared twice fails everywhere, without quoting the solution (%#)', async (source) => {
  const { terminal, browser: inBrowser, grader } = await verdictsOn(3, source);
  expect(terminal).toEqual({
    isDone: false,
    cause: expect.stringMatching(/^Syntax error: .*declared$/),
    line: markedLine(source),
  });
  expect([inBrowser.text, grader.cause]).toEqual([
    expect.stringContaining('declared'),
    expect.stringContaining('declared'),
  ]);
  expect(grader.line).toBe(terminal.line);
});

test.each(['export function helper() {}', "import type { NodeId } from '../../src/gossip/types.ts';"])(
  '%s in a gap is done nowhere',
  async (statement) => {
    const verdicts = await verdictsOn(3, written(3, { isNewer: `${statement}\n${isNewer}`, merge }));
    expect(Object.values(verdicts).map((verdict) => verdict.isDone)).toEqual([false, false, false]);
  },
);

test.each([
  ['a fence', written(3, { isNewer: `\`\`\`ts\n${WHOLE}\n\`\`\``, merge })],
  ['a syntax error', `${written(3, { merge })}const isNewer = 1;`],
])('the commands hand-in and grade give that result for %s', async (_, source) => {
  const step = STEPS[2]!;
  const workshop = Workshop.fresh();
  for (const each of STEPS) workshop.save(each, each === step ? source : solutionOf(ROOT, each));
  await workshop.run('hand-in', 'ann', '--steps=3');
  const { stdout } = await workshop.run('grade', 'ann.zip', '--steps=3', '--json');
  const own = await gradeZip(join(workshop.root, 'ann.zip'), step, source);
  expect(JSON.parse(stdout).submissions[0].steps[0].own).toEqual(JSON.parse(JSON.stringify(own)));
});

test('after code that writes to what it receives, correct code passes in the page', async () => {
  const step = STEPS[1]!;
  const page = await openEditor(step);
  async function isDoneAfter(source: string) {
    const next = await page.evaluateHandle(watchResult);
    await replaceCode(page, source);
    return (await next.evaluate(({ result }) => result)).isDone;
  }
  for (const [target, source] of overwritingMistakes(step, 2)) {
    await isDoneAfter(source);
    expect(await isDoneAfter(watchfulSolution(step, 'corrected')), target).toBe(true);
  }
});

test.each([
  ["const earlier = require('../02-push/push.ts'); // here", '`require` does not exist'],
  ["import { firstHerd } from '../02-push/push.ts'; // here\nconst unused = () => firstHerd;", 'does not export'],
  ['const { module } = { module: 1 };\n[Boolean].map((require) => require(module > 0));', undefined],
  ["import { Push as Pushed } from '../02-push/push.ts';\nlet unused: Pushed;", undefined],
])('both editions agree whether Node could load %j', async (head, problem) => {
  const source = `${head}\n${written(3, { isNewer, merge })}`;
  const { terminal, browser: page, grader } = await verdictsOn(3, source);
  expect([terminal.isDone, page.isDone]).toEqual([problem === undefined, problem === undefined]);
  expect(terminal.line).toBe(markedLine(source));
  expect(lettersOf(page.text)).toContain(lettersOf(terminal.cause ?? ''));
  expect(terminal.cause ?? '').toContain(problem ?? '');
  // The protocol is right, and earlier releases called such a file done.
  expect(grader.isDone).toBe(true);
});

test.each([
  'const started = Temporal.Now.instant(); // here',
  'const offset = Math.random(); // here',
  'const started = performance.now(); // here',
  'const { random: draw } = Math;',
])('no runner passes %s', async (head) => {
  const use = head.includes('draw') ? 'draw(); // here\n' : '';
  const source = `${head}\n${written(3, { isNewer: use + isNewer, merge })}`;
  const { terminal, browser: page, grader } = await verdictsOn(3, source);
  expect([terminal.isDone, page.isDone, grader.isDone]).toEqual([false, false, false]);
  for (const text of [terminal.cause, page.text, grader.cause])
    expect(text).toContain(`${/[\w.]+(?=\()/.exec(head)?.[0] ?? 'Math.random'} is `);
  expect([terminal.line, grader.line]).toEqual([markedLine(source), markedLine(source)]);
});
