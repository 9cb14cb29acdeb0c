/** Work that completes late acts on what it was started for, or not at all. */
import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';

const STEP_KEY = 'rumor-has-it:steps/01-peer-selection/select-peers.ts';
const SOLUTION = solutionOf(ROOT, STEPS[0]!);
/** Withholds the result of the next call to the method in `window.hold`, until `window.release()`. */
const SLOW_WORKERS = `window.Worker = class extends Worker {
  constructor(url) {
    super(url);
    this.addEventListener('message', (event) => {
      if (event.data.kind !== 'result' || this.method !== window.hold) return;
      event.stopImmediatePropagation();
      window.hold = undefined;
      window.release = () => this.onmessage?.(event);
    });
  }
  postMessage(request) {
    this.method = request.method ?? this.method;
    super.postMessage(request);
  }
}`;

const browser = await launch();
afterAll(() => browser.close());

async function open(step = 1): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  await page.clock.install();
  await page.addInitScript(SLOW_WORKERS);
  await page.goto(`${inject('lightPage')}#${step}`);
  await expectText(page, '#status', step === 1 ? 'Next: write' : 'Waiting');
  return page;
}

async function hold(page: Page, method: string, start: () => Promise<void>): Promise<void> {
  await page.evaluate(`window.hold = '${method}'`);
  await start();
  await expect.poll(() => page.evaluate('window.hold')).toBeUndefined();
}

async function saveInAnotherTab(page: Page): Promise<void> {
  const item = JSON.stringify({ version: 1, value: { source: '// newer', caughtUp: false } });
  await page.evaluate(`localStorage.setItem('${STEP_KEY}', '${item}')`);
}

async function expectNewerCode(page: Page): Promise<void> {
  expect(await page.evaluate(`localStorage.getItem('${STEP_KEY}')`)).toContain('"source":"// newer"');
  await expectText(page, 'dialog', 'Nothing was replaced');
}

test.each(['#reset', '#catch-up'])('%s keeps code that was saved while its dialog was open', async (command) => {
  const page = await open();
  await choose(page, command);
  await page.waitForSelector('dialog .primary');
  await saveInAnotherTab(page);
  await page.click('dialog .primary');
  await expectNewerCode(page);
  expect(page.url()).toMatch(/#1$/);
});

test('an import keeps code that was saved while its file was being read', async () => {
  const page = await open();
  const file = { name: 'select-peers.ts', mimeType: 'text/plain', buffer: Buffer.from(SOLUTION) };
  await hold(page, 'read', () => page.setInputFiles('#file', file));
  await saveInAnotherTab(page);
  await page.evaluate('release()');
  await expectNewerCode(page);
});

test('a late recording leaves the address of the next page alone', async () => {
  const page = await open();
  await hold(page, 'play', () => page.click('[data-panel=simulation]'));
  await page.evaluate(`location.hash = '#home'`);
  await page.waitForSelector('#welcome');
  await page.evaluate('release()');
  expect(await page.evaluate('location.hash')).toBe('#home');
});

test.each([
  [
    'Start over',
    1,
    async (page: Page) => {
      await page.click('#lesson >> text=Start over');
      await page.click('dialog >> text=Erase and start over');
    },
  ],
  [
    'a change of variant',
    2,
    async (page: Page) => {
      await page.getByLabel('Variant').fill('2');
      await page.keyboard.press('Tab');
    },
  ],
])("a late recording stays out of an incident's address after %s", async (_what, variant, reopen) => {
  const page = await open();
  const address = '#incidents/1-bad-routes';
  await hold(page, 'play', () => page.evaluate(`void (location.hash = '${address}?play=7')`));
  await page.waitForSelector('text=Commit to this diagnosis');
  await reopen(page);
  await page.evaluate('release()');
  await page.waitForSelector('text=Commit to this diagnosis');
  expect(await page.evaluate('location.hash')).toBe(`${address}?variant=${variant}`);
});

test('an experiment concludes on the code that it played', async () => {
  const page = await open(2);
  await choose(page, '#catch-up');
  await page.click('dialog .primary');
  await replaceCode(page, solutionOf(ROOT, STEPS[1]!));
  await expectText(page, '#tests', 'Step 2 is done');
  await page.click('[data-panel=lesson]');
  const experiment = page.locator('#lesson .experiment', { hasText: 'drop packets' });
  await experiment.locator('.stage').evaluate((stage) => stage.scrollIntoView());
  await experiment.locator('.stage[aria-busy=false]').waitFor();
  await replaceCode(page, 'const halfTyped = (');
  await experiment.locator('.answers button').first().click();
  await experiment.locator('.conclusion:not(:empty, :has(button))').waitFor();
  expect(await page.locator('#lesson .concluded').count()).toBe(1);
});

test.each([
  ['the tab sleeps', 1, 12_000],
  ['only the worker sleeps', 11, 1000],
])('correct code passes if %s during its tests', async (_what, jumps, milliseconds) => {
  const page = await open();
  // The reference solution itself has no time limit.
  await replaceCode(page, `${SOLUTION}\nexport const mine = 1;`);
  await expectText(page, '#tests', 'Step 1 is done');
  await hold(page, 'test', () => page.keyboard.press('ControlOrMeta+Enter'));
  for (let jump = 0; jump < jumps; jump++) await page.clock.fastForward(milliseconds);
  await page.evaluate('release()');
  await page.waitForSelector('#status:not(.dim)');
  expect(await page.innerText('#tests')).toContain('Step 1 is done');
});
