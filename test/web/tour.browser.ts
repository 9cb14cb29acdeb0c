import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { ALL_STEPS, fileOf } from '../../src/course/content/steps.ts';
import { styledSolution } from '../../src/course/content/variants.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import { axeIn, contrastIn, faultsIn } from '../slides/axe.ts';
import type { Page } from '../slides/driver.ts';
import { expectText } from './expect-text.ts';
import { launch } from './support.ts';

const UPRIGHT = { width: 390, height: 844 };
const SIDEWAYS = { width: 844, height: 390 };
const PRIMARY = '#guide .primary:not(.toggle)';
const url = inject('page');
const browser = await launch();
afterAll(() => browser.close());

async function openPhone(hash: string, sources: string[] = [], viewport = UPRIGHT): Promise<Page> {
  const page = await browser.newPage({ viewport, isMobile: true, hasTouch: true, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  await page.goto(url);
  const items = sources.map((source, index) => [
    `rumor-has-it:steps/${fileOf(ALL_STEPS[index]!)}`,
    JSON.stringify({ version: 1, value: { source } }),
  ]);
  await page.evaluate((all) => void Object.assign(localStorage, all), Object.fromEntries(items));
  await page.goto(url + hash);
  return page;
}

/** Runs in the page, after the next frame. Lists what would trouble someone who watches on a phone. */
async function screenFaults(primary: string): Promise<string[]> {
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const faults = [...document.querySelectorAll(':is(header, #guide) *')]
    .filter((each) => each.checkVisibility() && [...each.childNodes].some((node) => node instanceof Text))
    .filter((each) => parseFloat(getComputedStyle(each).fontSize) < 12)
    .map((each) => `"${each.textContent}" is too small`);
  const [button, ...others] = document.querySelectorAll(primary);
  const { right, bottom } = button!.getBoundingClientRect();
  if (document.elementFromPoint(right - 9, bottom - 3) !== button) faults.push('the primary button is out of view');
  if (others.length > 0) faults.push('there are several primary buttons');
  if (document.querySelector('header')!.offsetHeight > 50) faults.push('the navigation takes several rows');
  return [...faults, ...(document.body.innerText.match(/your (code|nodes?|step)\b/gi) ?? [])];
}

test.each([UPRIGHT, SIDEWAYS])('one button leads through the tour at %j, whatever the saved code', async (viewport) => {
  const page = await openPhone('#home', ['export function selectPeers('], viewport);
  const stored = () => page.evaluate(() => Object.fromEntries(Object.entries(localStorage)));
  const before = await stored();
  const texts = new Map<string, string>();
  await page.tap('text=Watch without coding');
  for (;;) {
    await page.waitForFunction(() => history.state?.url === location.href);
    await page
      .locator('#guide :is(.loading, .run:not(.held) + .conclusion:empty)')
      .first()
      .waitFor({ state: 'detached' });
    expect(await page.evaluate(screenFaults, PRIMARY), page.url()).toEqual([]);
    texts.set(new URL(page.url()).hash, await page.innerText('#guide'));
    if ((await page.innerText(PRIMARY)) === 'Write step 1') break;
    await page.tap(PRIMARY);
  }
  for (let step = 1; step <= 7; step++) {
    expect(texts.get(`#${step}?watch=scene`)).toContain('How it works');
    expect(texts.get(`#${step}?watch=run`)).toContain('The reference solution');
    if (step > 1) expect(texts.get(`#${step}?watch=experiment-1`)).toContain('The answer is');
  }
  expect(texts.get('#7?watch=finale')).toMatch(/has 100,[^]*all 97 live nodes.*94 of 97/);
  expect(texts.get('#7?watch=takeaways')).toContain('Those need consensus');
  expect(await stored()).toEqual(before);
});

test('a reload keeps the frame of a scene, and a prediction', async () => {
  const page = await openPhone('#4?watch=scene');
  await page.tap(PRIMARY);
  await page.reload();
  await expectText(page, '#guide figcaption', ' 2 of ');
  await page.goto(`${url}#4?watch=experiment-1`);
  await expectText(page, '#guide .held .conditions', 'Partition');
  await page.tap('#guide .answers button');
  await page.reload();
  await expectText(page, '#guide .conclusion', 'You predicted a) 20 or more. Correct.');
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
});

test('a partition of a finished run keeps the rumor on one side, until it heals', async () => {
  const page = await openPhone('#2?watch=run');
  await expectText(page, '#guide .sentence', 'all 40 nodes');
  await page.tap('#guide button:text("Partition")');
  await expect.poll(() => page.innerText('#guide .legend')).toMatch(/not reached\s+20/);
  expect(await page.innerText('#guide')).not.toContain('all 40 nodes');
  await page.tap('#guide button:text("Heal")');
  await expect.poll(() => page.innerText('#guide .legend')).toMatch(/hot\s+40/);
});

test("step 07's run goes on until a late heal is repaired, and Back returns to the scene's end", async () => {
  const page = await openPhone('#7?watch=run');
  await expectText(page, '#guide .round', 'Round 45 of 45');
  await page.tap('#guide button:text("Partition")');
  await page.tap('#guide button:text("Heal")');
  await expect.poll(() => page.innerText('#guide .legend')).toMatch(/seen alive\s+40/);
  await page.tap('#guide button:text("Back")');
  await expectText(page, PRIMARY, 'See it run');
});

test('a link to a later step shows no failure, and leads to the tour and to the gap', async () => {
  const page = await openPhone('#4');
  await expectText(page, '#status.dim', 'Waiting for step 1');
  expect(await page.locator('.failure').count()).toBe(0);
  while ((await page.innerText(PRIMARY)) === 'Next') await page.tap(PRIMARY);
  expect(await page.evaluate(screenFaults, PRIMARY)).toEqual([]);
  await page.tap('text=Keep watching');
  await page.tap('#write');
  await page.tap('#guide button:text("Catch up")');
  await page.tap('text=Use the solutions');
  await page.tap('text=Go to the code');
  await page.waitForSelector('.cm-activeLine:has-text("TODO step 04")');
  await page.tap('#menu');
  await page.tap('#steps >> text=Failure detection');
  await expectText(page, '#status', 'Waiting for step 4');
  expect(await page.isVisible('#steps')).toBe(false);
});

test("step 08 ends on the finale, run on the learner's code, and then the takeaways", async () => {
  const sources = ALL_STEPS.slice(0, 8).map((step) => styledSolution(ROOT, step, 'plain')!);
  const page = await openPhone('#8', sources);
  await expectText(page, '#guide .conclusion', 'all 97 live nodes');
  expect(await page.innerText('#guide')).toMatch(/Your code[^]*all 97[^]*Those need consensus/);
});
