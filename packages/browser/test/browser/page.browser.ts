import { execFileSync } from 'node:child_process';
import { mkdtempSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS, CHALLENGE, STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';
import { fakeCourse } from '../../../../test/unit/learner/record/support.ts';
import { importWork } from '../../../../src/update/import/import-work.ts';
import { catchUpHistory } from '../../../../src/learner/progress/catch-up-history.ts';
import { unpackSteps } from '../../../../src/update/import/unpack-steps.ts';
import { findPeople } from '../../../grading/submissions/take-in.ts';
import { copyFolder } from '../../../../src/platform/fs/copy-folder.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { zip as writeZip } from '../../../../src/platform/fs/zip-writer.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';
import { Handout } from '../../../publishing/handout/handout.ts';
import { articlesIn } from '../../build/content.ts';
import { onDisk } from '../../../grading/submissions/on-disk.ts';

const STEP_KEY = 'rumor-has-it:steps/01-peer-selection/select-peers.ts';
const LAPTOP = { viewport: { width: 1366, height: 768 } };
const PHONE = { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true };
const folder = mkdtempSync(join(tmpdir(), 'rumor-web-'));
const url = inject('lightPage');
const fullPage = inject('page');
const browser = await launch();
afterAll(async () => {
  await browser.close();
  removeFolder(folder);
});

/** Fails the test on any uncaught error or network request. */
async function open(setup = '', screen: object = LAPTOP, address = url): Promise<Page> {
  // These tests never look at the lessons' animations, which are costly to draw without a GPU.
  const context = await browser.newContext({ ...screen, reducedMotion: 'reduce' });
  const page = await context.newPage();
  const problems: string[] = [];
  page.on('pageerror', ({ message }) => problems.push(message));
  page.on('request', (request) => /^http/.test(request.url()) && problems.push(request.url()));
  onTestFinished(async () => {
    await context.close();
    expect(problems).toEqual([]);
  });
  await page.addInitScript(setup);
  await page.goto(`${address}#1`);
  return page;
}

const openWithLanguageService = (): Promise<Page> => open('', LAPTOP, fullPage);

async function goToStep(page: Page, number: number): Promise<void> {
  await choose(page, `nav [href="#${number}"]`);
  await expectText(page, '#filename', STEPS[number - 1]!.file);
}

async function downloadAs(page: Page, name: string): Promise<string> {
  await choose(page, '#download');
  await page.fill('dialog input', name);
  const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
  const zip = join(folder, download.suggestedFilename());
  await download.saveAs(zip);
  return zip;
}

test('the page is at most 10 MB', () => {
  expect(statSync(new URL(fullPage)).size).toBeLessThanOrEqual(10e6);
});

test('a learner solves five steps, catches up, and takes the work elsewhere', async () => {
  const page = await openWithLanguageService();
  for (const step of STEPS.slice(0, 5)) {
    await expectText(page, '#status', 'Next: write');
    await page.click('[data-panel=lesson]');
    await page.locator('[name=guess]').first().check();
    await replaceCode(page, solutionOf(ROOT, step));
    await expectText(page, '#tests', 'You guessed a)');
    await expectText(page, '#compare', 'Yours');
    // The run may already have ended by itself.
    for (const label of ['Skip to the', 'Skip this decision']) {
      const buttons = page.locator('#tests .success button', { hasText: label });
      await buttons.evaluateAll((found) => found.forEach((each) => (each as HTMLElement).click()));
    }
    if (step.number === 2) {
      await page.click('#guide .answers button');
      await page.click('#tests button:text("See the takeaway")');
    }
    await page.click(step.endsCore ? '#tests :text("Sum up the core course")' : '#tests :text("Continue to step")');
  }
  await expectText(page, '#guide .summary', 'a node that is only slow is declared dead');
  await expectText(page, '#guide .summary .primary', 'step 06');
  await page.click('text=Fix that in step 06');
  await page.click('[data-panel=hints]');
  await expectText(page, '#hints', 'statement');
  await replaceCode(page, '// my attempt');
  await choose(page, 'nav [href="#7"]');
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  const zip = await downloadAs(page, 'ann');

  const grades = execFileSync(process.execPath, ['rumor.js', 'grade', zip], { cwd: ROOT, encoding: 'utf8' });
  // Pasted solutions have no final score.
  expect(grades).toMatch(/^ann +(\? +){5}c += += +\? /m);

  const terminal = join(folder, 'terminal');
  for (const part of ['steps', 'solutions']) copyFolder(join(ROOT, part), join(terminal, part));
  await unpackSteps(zip, join(folder, 'unpacked'));
  await importWork(terminal, join(folder, 'unpacked'), new Date(), fakeCourse(terminal));
  expect(readText(terminal, 'steps/02-push/push.ts')).toBe(solutionOf(ROOT, STEPS[1]!));
  expect(catchUpHistory(terminal).get('06-suspicion/suspicion.ts')).toEqual({
    caughtUp: true,
    attempt: '// my attempt',
  });

  await choose(page, 'nav [href="#6"]');
  await choose(page, '#undo');
  await page.click('.backups button');
  await expectText(page, '#editor', '// my attempt');
  await page.setInputFiles('#file', { name: 'bad.zip', mimeType: 'application/zip', buffer: Buffer.from('no') });
  await expectText(page, 'dialog', 'not a readable zip file');
  await expectText(page, '#editor', '// my attempt');
  await page.click('text="Close"');
  await page.setInputFiles('#file', zip);
  await expectText(page, '#tests', 'Step 6 was caught up');
  await page.click('text="Close"');
  await page.click('[data-panel=simulation]');
  await expectText(page, '#simulation .round', 'of 40');
});

test.each([
  ['a patched prototype', 'Array.prototype.filter = () => [];'],
  ['a new global', 'Object.assign(globalThis, { isUsed: true });'],
  ['a timer', 'setInterval(() => {}, 60_000);'],
])('a worker serves many edits, until one leaves %s in it', async (_, leftover) => {
  const page = await open();
  const solution = solutionOf(ROOT, STEPS[0]!);
  async function workerAfterPass(edit: number): Promise<string> {
    // A worker is known by its first edit. The check for changed globals ignores the workshop's own symbols.
    const worker = `(globalThis[Symbol.for('rumor-has-it:first-edit')] ??= ${edit})`;
    await replaceCode(page, `console.log('edit ${edit} in', ${worker});\n${solution}`);
    await expectText(page, '#tests', `edit ${edit} in`);
    await page.waitForSelector('#status.good');
    return / in ([\d.]+)/.exec((await page.textContent('#tests'))!.split(`edit ${edit}`).at(-1)!)![1]!;
  }
  const first = await workerAfterPass(1);
  expect(await workerAfterPass(2)).toBe(first);
  await replaceCode(page, `console.log('left behind');\n${leftover}\nexport const selectPeers = () => [];`);
  await page.waitForSelector('#status.bad');
  expect(await workerAfterPass(3)).not.toBe(first);
});

test('the tests open read-only, and Import ignores test files', async () => {
  const page = await open();
  await page.click('[data-panel=lesson]');
  await page.click('button:text-is("The tests")');
  await expectText(page, 'dialog', 'never returns self');
  await page.click('text="Close"');
  const entries = [
    { name: `steps/${fileOf(STEPS[0]!)}`, bytes: Buffer.from(solutionOf(ROOT, STEPS[0]!)) },
    { name: 'steps/01-peer-selection/mine.test.ts', bytes: Buffer.from('test((') },
  ];
  const buffer = Buffer.concat([...writeZip(entries)]);
  await page.setInputFiles('#file', { name: 'ann.zip', mimeType: 'application/zip', buffer });
  await expectText(page, '#tests', 'Step 1 is done');
  expect(await page.textContent('dialog')).not.toContain('mine.test.ts');
});

test('broken code gets a message, and work survives a reload and a second tab', async () => {
  const page = await openWithLanguageService();
  await replaceCode(page, 'export function selectPeers() { console.log("<b>hi</b>"); while (true); }');
  await page.reload();
  await expectText(page, '#tests', 'loop iterations');
  await expectText(page, '#tests', '<b>hi</b>');
  await replaceCode(page, 'export const selectPeers = () => {\n\n  return 1 +;\n};');
  await expectText(page, '#tests', 'select-peers.ts:3');
  await replaceCode(page, 'export const count: number = "a";\ncount');
  await expectText(page, '.cm-lintRange-error', 'count');
  await page.keyboard.type('.');
  await expectText(page, '.cm-tooltip-autocomplete', 'toFixed');
  // CodeMirror ignores the key for a moment after the list opens.
  await page.clock.setSystemTime(Date.now() + 60_000);
  await page.keyboard.press('Tab');
  await expectText(page, '.cm-content', 'count.toExponential');

  const second = await page.context().newPage();
  await second.goto(fullPage);
  await replaceCode(second, '// from the second tab');
  await expectText(page, '#editor', '// from the second tab');
});

test('hints are for the faulty gap, even if the failing test is about another one', async () => {
  const step = STEPS[3]!;
  const mistake = mistakesOf(ROOT, step).find(({ names }) => names.includes('Pushes cooled rumors too'))!;
  const page = await open();
  await goToStep(page, step.number);
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await replaceCode(page, mistake.source!);
  await expectText(page, '#status', 'tests pass');
  await page.click('[data-panel=hints]');
  await expectText(page, '#hints h2', 'spread: ');
});

test('a hang that has no loop is stopped, and the next edit runs', async () => {
  const page = await open();
  await expectText(page, '#status', 'Next: write');
  await page.clock.install();
  await replaceCode(page, 'const f = (n: number): number => n && f(n - 1) + f(n - 1); f(99);');
  while (!(await page.innerText('#tests')).includes('runaway recursion')) await page.clock.fastForward(1000);
  await replaceCode(page, solutionOf(ROOT, STEPS[0]!));
  await expectText(page, '#tests', 'Step 1 is done');
});

test('the page works without storage, and says so', async () => {
  const page = await open('Object.defineProperty(window, "localStorage", { get() { throw new Error("denied"); } })');
  await expectText(page, '#warning', 'storage is unavailable');
  await replaceCode(page, solutionOf(ROOT, STEPS[0]!));
  await expectText(page, '#tests', 'Step 1 is done');
});

test('a damaged record is set aside, and the page says what may be missing', async () => {
  const page = await open(`localStorage['rumor-has-it:record'] ??= '{"version":2,"choi'`);
  await expectText(page, '#warning', 'decisions and results were damaged');
  expect(await page.evaluate(() => localStorage['rumor-has-it:record.unreadable'])).toBe('{"version":2,"choi');
});

test('version 1 data opens', async () => {
  const page = await open(`localStorage['${STEP_KEY}'] = '{"version":1,"value":{"source":"// v1","caughtUp":false}}'`);
  await expectText(page, '#editor', '// v1');
});

test('data in a newer format is never overwritten', async () => {
  const page = await open(`localStorage['${STEP_KEY}'] = '{"version":2}'`);
  page.on('dialog', (dialog) => dialog.accept());
  await replaceCode(page, '// edited');
  await expectText(page, '#warning', 'newer version');
  expect(await page.evaluate((key) => localStorage.getItem(key), STEP_KEY)).toBe('{"version":2}');
  await page.reload();
  await choose(page, '#download');
  await expectText(page, 'dialog', 'Your saved select-peers.ts could not be read');
});

test('helper files and step 09 survive Import and Download, and Undo removes them', async () => {
  const files = {
    'steps/01-peer-selection/select-peers.ts': "export { selectPeers } from './helper.ts';\n",
    'steps/01-peer-selection/helper.ts': solutionOf(ROOT, STEPS[0]!),
    [`steps/${fileOf(CHALLENGE)}`]: '// Grüße\n',
  };
  // `hand-in` packs a file that was saved in a Windows code page unchanged.
  const encode = (text: string) => Buffer.from(text, text.includes('Grüße') ? 'latin1' : 'utf8');
  const entries = Object.entries(files).map(([name, text]) => ({ name, bytes: encode(text) }));
  const buffer = Buffer.concat([...writeZip(entries)]);
  const page = await open();
  await page.setInputFiles('#file', { name: 'bo.zip', mimeType: 'application/zip', buffer });
  await expectText(page, 'dialog', 'helper.ts');
  await page.reload();
  await expectText(page, '#tests', 'Step 1 is done');
  await unpackSteps(await downloadAs(page, 'bo'), join(folder, 'bo'));
  for (const [name, text] of Object.entries(files)) expect(readText(join(folder, 'bo'), name)).toBe(text);

  await choose(page, '#undo');
  await page.click('.backups button');
  await unpackSteps(await downloadAs(page, 'cy'), join(folder, 'cy'));
  expect(readText(join(folder, 'cy'), `steps/${fileOf(CHALLENGE)}`)).toContain('TODO step 09');
});

test('the browser keeps own work through a catch-up, a rewrite and an older zip', async () => {
  const solution = solutionOf(ROOT, STEPS[0]!);
  const own = solution.replace(
    /(?<=your code starts here.*\n)[^]*?(?=.*your code ends here)/,
    `const rest = members.filter((id) => id !== self);
    const mine: NodeId[] = [];
    while (mine.length < fanout && rest.length > 0) mine.push(rest.splice(random.int(rest.length), 1)[0]!);
    return mine;\n`,
  );
  const page = await open();
  const starters = await downloadAs(page, 'early');
  await replaceCode(page, own);
  await expectText(page, '#tests', 'Step 1 is done');
  const finished = await downloadAs(page, 'late');
  const [early, late] = [starters, finished].map((zip) => [...findPeople(onDisk({ path: zip }))][0]!.learner!);
  expect([early!.name, early!.copy, early!.time < late!.time]).toEqual(['early', late!.copy, true]);

  await page.setInputFiles('#file', starters);
  await expectText(page, 'dialog', 'Nothing was imported');
  await page.reload();
  await expectText(page, '#tests', 'Step 1 is done');

  await replaceCode(page, own.replace('return mine', 'return []'));
  await goToStep(page, 2);
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await goToStep(page, 1);
  await expectText(page, '#tests', 'Step 1 was caught up');
  const edited = Buffer.from(`${solution}// edited\n`);
  await page.setInputFiles('#file', { name: 'select-peers.ts', mimeType: 'text/plain', buffer: edited });
  await page.click('text=Replace with the imported code');
  await expectText(page, '#caught-up', 'these edits earn no points');
  await page.click('text=Make it your own');
  await page.click('text=Continue my attempt');
  await expectText(page, '#editor', 'return []');
  expect(await page.textContent('#caught-up')).toBe('');
  await choose(page, '#undo');
  await expectText(page, '.backups', 'select-peers.ts: your code, which fails its tests');
  await page.click('.passing .row:has-text("your last version that passed") button');
  await expectText(page, '#tests', 'Step 1 is done');

  const other = await open();
  await choose(other, '#go-home');
  await other.setInputFiles('#file', finished);
  await expectText(other, '#step-cards', '✓ done');
});

test('stored code is not overwritten while its backup does not fit', async () => {
  const page = await open(`const store = Storage.prototype.setItem;
    Storage.prototype.setItem = function (key, value) {
      if (key.endsWith('backups')) throw new Error('full');
      store.call(this, key, value);
    };`);
  await replaceCode(page, '// my only copy');
  await choose(page, '#reset');
  await page.click('button:text-is("Restore the starter")');
  await replaceCode(page, '// typed after the reset');
  await expectText(page, '#warning', 'full');
  expect(await page.evaluate((key) => localStorage.getItem(key), STEP_KEY)).toContain('// my only copy');
});

test('code that was broken on purpose can be recovered after switching steps or reloading', async () => {
  const page = await open();
  await replaceCode(page, `${solutionOf(ROOT, STEPS[0]!)}// mine`);
  await expectText(page, '#tests', 'Step 1 is done');
  await replaceCode(page, '// broken');
  await goToStep(page, 2);
  await goToStep(page, 1);
  await page.press('.cm-content', 'ControlOrMeta+z');
  await expectText(page, '#editor', '// mine');

  await replaceCode(page, '// broken');
  await page.reload();
  await choose(page, '#undo');
  await page.click('button:text-is("Restore")');
  await expectText(page, '#editor', '// mine');
});

test('imported steps that pass are marked as done without being opened', async () => {
  const entries = STEPS.slice(0, 3).map((step) => ({
    name: `steps/${fileOf(step)}`,
    bytes: Buffer.from(`${solutionOf(ROOT, step)}// mine`),
  }));
  const page = await open();
  await goToStep(page, 4);
  await expectText(page, '#tests', 'builds on step 01');
  await page.setInputFiles('#file', {
    name: 'di.zip',
    mimeType: 'application/zip',
    buffer: Buffer.concat([...writeZip(entries)]),
  });
  await expect.poll(() => page.locator('nav .done').count()).toBe(3);
  await expectText(page, '#status', 'Next: write');
  expect(await page.textContent('#tests')).not.toContain('has not passed');
});

test('a type error is shown with the result, and never mistaken for the syntax error', async () => {
  const page = await openWithLanguageService();
  await replaceCode(page, 'export const selectPeers = () => Math.abs([]);');
  await expectText(page, '#tests', 'Type error on line 1: Argument of type');
  await replaceCode(page, 'export const selectPeers = () => Math.abs([]);\nconst a = 1;\nconst a = 2;');
  await expectText(page, '#tests', 'Syntax error: Cannot redeclare');
});

test('a language mistake is named above the failure and in the editor, and the primer opens', async () => {
  const page = await openWithLanguageService();
  await replaceCode(page, 'export const selectPeers = (self: number, all: number[]) => (self in all ? [self] : []);');
  await expectText(page, '#tests > :first-child', "line 1: in tests an array's indexes; use all.includes(self)");
  await expect
    .poll(async () => (await page.locator('.cm-lintRange-error').allTextContents()).join(''))
    .toBe('self in all');
  await choose(page, '#actions [data-document="docs/typescript.md"]');
  await expectText(page, '#dialog', 'Tagged unions');
});

test('step 09 opens from where earlier versions of the page kept it', async () => {
  const value = { [`steps/${fileOf(CHALLENGE)}`]: { source: '// my protocol', caughtUp: false } };
  const page = await open(`localStorage['rumor-has-it:other-files'] ??= '${JSON.stringify({ version: 1, value })}'`);
  await page.reload();
  await choose(page, 'nav [href="#9"]');
  await expectText(page, '#editor', '// my protocol');
});

test('shortcuts leave characters typed with AltGr alone', async () => {
  const page = await open();
  const isSwallowed = (init: Record<string, string | boolean>) =>
    page
      .locator('.cm-content')
      .evaluate(
        (editor, key) =>
          !editor.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true })),
        init,
      );
  for (const key of ['\\', '[', 'ś']) {
    expect(await isSwallowed({ key, code: 'KeyS', ctrlKey: true, altKey: true, modifierAltGraph: true })).toBe(false);
  }
  expect(await isSwallowed({ key: 's', code: 'KeyS', ctrlKey: true })).toBe(true);
});

test('lesson 07 leads to an incident, whose remedies follow the diagnosis', async () => {
  const page = await open();
  await choose(page, 'nav [href="#7"]');
  await page.click('[data-panel=lesson]');
  await page.click('#lesson >> text=the incidents');
  await page.click('dialog >> text=Bad routes');
  await expectText(page, '#page-title', 'Bad routes');
  await expectText(page, '#lesson', 'This runs on the reference solution');
  expect([await page.isVisible('#editor'), await page.isVisible('#simulation')]).toEqual([false, false]);
  await page.click('#evidence button:text("Logs")');
  await expectText(page, '#evidence', 'node 7: writes routes = "junk"');
  await page.check('#lesson :text("It corrupted an update")');
  for (const [node, response] of [
    ['3', 'only passed it on'],
    ['7', 'That is the cause'],
  ] as const) {
    await page.getByLabel('The faulty node').selectOption(node);
    await page.click('text=Commit to this diagnosis');
    await expectText(page, '#lesson', response);
  }
  await page.click('#lesson button:text("c) Restart all")');
  await expectText(page, '#evidence figure:has-text("junk")', '12 → 0');
  await page.click('#evidence svg', { position: { x: 1, y: 20 } });
  await expectText(page, '#evidence .second', 'At 1 s');
  await page.click('text=Watch this run');
  await expect.poll(() => page.textContent('#simulation .legend')).toMatch(/fixed"\s*12/);
  expect(new URL(page.url()).hash).toBe('#incidents/1-bad-routes?variant=1');
  await page.reload();
  await expectText(page, '#lesson tr:has-text("c) Restart all")', 'fixed');
  await expectText(page, '#lesson a[href^="#incidents/2"]', 'Next incident');

  await page.click('#lesson >> text=Start over');
  await page.click('dialog >> text=Erase and start over');
  await page.waitForSelector('text=Commit to this diagnosis');
  await page.click('#evidence button:text("Logs")');
  await page.fill('#evidence [type=search]', 'JUNK');
  await expectText(page, '#evidence', 'node 7: writes routes = "junk"');
});

test('no page scrolls sideways, and every figure has its own caption', async () => {
  const page = await open();
  const lessons = ALL_STEPS.map(({ number, title }) => ({ id: String(number), title }));
  for (const { id, title } of [...lessons, ...articlesIn(new Handout(ROOT))]) {
    await page.goto(`${url}#${id}`);
    await expectText(page, '#page-title', title);
    if (await page.isHidden('#lesson')) await page.click('[data-panel=lesson]');
    const wide = await page.locator('#lesson').evaluate((lesson) => {
      for (const details of lesson.querySelectorAll('details')) details.open = true;
      const blocks = [lesson, ...lesson.querySelectorAll('pre, table, .sequence')];
      return blocks.filter((block) => block.scrollWidth > block.clientWidth).map((block) => block.textContent);
    });
    expect.soft(wide, id).toEqual([]);
    expect.soft(await page.textContent('#lesson'), id).not.toMatch(/Watch the run round by round|Each row is a round/);
  }
});

test('typing replaces the TODO, and Enter after a complete name starts a new line', async () => {
  const page = await openWithLanguageService();
  await page.click('text=Go to line');
  await page.keyboard.type('const n = fanout');
  await expectText(page, '.cm-tooltip-autocomplete [aria-selected=true]', 'fanout');
  await page.clock.setSystemTime(Date.now() + 60_000);
  await page.keyboard.type('\nreturn [];');
  const saved = await page.evaluate((key) => JSON.parse(localStorage[key]).value.source, STEP_KEY);
  expect(saved).toMatch(/---\n +const n = fanout\n +return \[\];\n/);
  await expectText(page, '#tests .explanation', 'Expected');
});

test('the simulation, the lab and a figure name the line of a syntax error', async () => {
  const page = await openWithLanguageService();
  await goToStep(page, 2);
  await replaceCode(page, 'export const createNode = (setup) => {\n  const a = 1;\n  return [a, a;\n};');
  await page.click('[data-panel=simulation]');
  await expectText(page, '#simulation .notice', 'push.ts:3');
  await page.click('[data-panel=lesson]');
  await page.locator('figure.run').first().scrollIntoViewIfNeeded();
  await expectText(page, 'figure.run .notice', 'push.ts:3');
  await page.click('[data-panel=lab]');
  await page.click('#lab-choices button');
  await expectText(page, '#lab-status', 'push.ts:3');
});

test('a link with an ambiguous number opens, and asks for a correction', async () => {
  const page = await open();
  await page.goto(`${url}#2?play=2 --nodes 10.000`);
  await expectText(page, '#simulation', 'this could mean 10 or 10000');
  expect(await page.inputValue('#flags')).toContain('--nodes 10.000');
  await page.fill('#flags', '2 --nodes 10');
  await page.press('#flags', 'Enter');
  await expect.poll(() => page.innerText('#simulation')).not.toContain('could mean');
});

test("a node's table never shows the previous selection", async () => {
  const page = await open();
  await page.goto(`${url}#2?play=2 --round 1 --node 0`);
  await expectText(page, '#node-state', 'from a client');
  expect(await page.innerText('#node-state')).toMatch(/Informed\s+nodes? \d/);
  const shown = await page.locator('#node').evaluate((field: HTMLInputElement) => {
    field.value = '17';
    field.dispatchEvent(new Event('input'));
    return document.getElementById('inspector')!.textContent;
  });
  expect(shown).toContain('Node 17');
  expect(shown).not.toContain('from a client');
});

test('a figure of step 10 takes its application along to the simulation', async () => {
  const page = await open();
  await page.goto(`${url}#10`);
  await expectText(page, '#filename', 'applications');
  await page.click('[data-panel=lesson]');
  const figure = page.locator('figure.run').first();
  await figure.scrollIntoViewIfNeeded();
  await figure.locator('.title select').selectOption('cart');
  await figure.getByText('Explore').click();
  await expectText(page, '#simulation .counts', 'the cart should be');
  expect(await page.inputValue('#flags')).toBe('10 --design obvious --app cart');
  await page.selectOption('#simulation .title select', 'counter');
  await expectText(page, '#simulation .counts', '200 likes given');
});

test('in step 10, Write is one more request to the application', async () => {
  const page = await open();
  await page.goto(`${url}#10?play=10 --round 3 --node 0`);
  await page.click('#node-actions >> text=Write');
  await expectText(page, '#simulation .counts', '201 likes given');
  await expectText(page, '#simulation .counts', '201 counted');
  await page.click('#node-actions >> text=Write');
  await expectText(page, '#simulation .counts', '202 counted');
  await page.selectOption('#simulation .title select', 'cart');
  await expectText(page, '#simulation .counts', 'the cart should be');
});

test.each([PHONE.viewport, { width: 740, height: 360 }])(
  'at %j, the network stays in view of its controls',
  async (viewport) => {
    const page = await open('', { ...PHONE, viewport });
    await page.goto(`${url}#4?play=4`);
    await page.locator('#stage .transport input').waitFor();
    for (const control of ['#partition', '#more', '#flags']) {
      await page.tap(control);
      // While a run is being recorded, a label lies on top of the network.
      await page.waitForSelector('#simulation[aria-busy=false]');
      const isInView = () =>
        page.locator('#stage .network').evaluate((network) => {
          const { left, width, top, bottom } = network.getBoundingClientRect();
          return [top + 5, bottom - 5].every((y) => network.contains(document.elementFromPoint(left + width / 2, y)));
        });
      await expect.poll(isInView, { message: control }).toBe(true);
    }
  },
);

test('on a phone, a swipe scrolls and a tapped node opens on screen', async () => {
  const page = await open('', PHONE);
  await page.goto(`${url}#2?play=2`);
  await expectText(page, '#simulation .author', 'The goal');
  const { x, y, width, height } = (await page.locator('#simulation .network canvas').boundingBox())!;
  await page.touchscreen.tap(x + width / 2, y + 16);
  const card = (await page.locator('#inspector').boundingBox())!;
  expect(card.y + card.height).toBeLessThanOrEqual(PHONE.viewport.height);
  await page.tap('#deselect');
  const session = await page.context().newCDPSession(page);
  for (let i = 0; i < 8; i++) {
    const touchPoints = [{ x: x + width * 0.6, y: y + height * 0.75 - 20 * i }];
    await session.send('Input.dispatchTouchEvent', { type: i === 0 ? 'touchStart' : 'touchMove', touchPoints });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await expect.poll(() => page.locator('#simulation').evaluate((panel) => panel.scrollTop)).toBeGreaterThan(0);
  expect(await page.inputValue('#flags')).toBe('2');
});

test("an incident's address opens its variant for another learner", async () => {
  const [page, other] = [await open(), await open()];
  await page.evaluate(() => (location.hash = '#incidents/1-bad-routes?variant=nonsense'));
  expect(await page.getByLabel('Variant').inputValue()).toBe('1');
  await page.getByLabel('Variant').fill('3');
  await page.keyboard.press('Enter');
  await page.waitForURL(/variant=3$/);
  await other.goto(page.url());
  expect(await other.getByLabel('Variant').inputValue()).toBe('3');
});

test("a link to an incident's run keeps its variant", async () => {
  const [page, other] = [await open(), await open()];
  await page.evaluate(() => (location.hash = '#incidents/1-bad-routes?play=7&variant=3'));
  await page.waitForSelector('#simulation[aria-busy=false] .stage:not(.empty)');
  await page.click('#more');
  await page.click('#share');
  await other.goto(await page.inputValue('dialog input'));
  expect(await other.getByLabel('Variant').inputValue()).toBe('3');
});
