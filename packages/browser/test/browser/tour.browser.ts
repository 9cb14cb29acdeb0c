import { readFileSync } from 'node:fs';
import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mistakesOf, styledSolution } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { axeIn, contrastIn, faultsIn } from '../../../classroom/test/browser/axe.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import { launch } from './support.ts';

const UPRIGHT = { width: 390, height: 664 };
const SIDEWAYS = { width: 844, height: 390 };
const PRIMARY = '#guide .primary:not(.toggle)';
const INTERACTIONS = [
  { name: 'attack', control: 'button:text("Crash a node")', outcome: 'still reached' },
  { name: 'race', control: '#tour-text:has-text("its price")', outcome: 'is lost.' },
  { name: 'timeout', control: '#tour .decision', outcome: 'This meets the goals.' },
];
const url = inject('lightPage');
const browser = await launch();
afterAll(() => browser.close());

const answersUpTo = (last: number) => ALL_STEPS.slice(0, last).map((step) => styledSolution(ROOT, step, 'plain')!);

/** A decision replaces a finished run after four seconds. This stops that clock until the test calls `endRest()`. */
const HOLD_REST = `{
  const schedule = setTimeout;
  const held = [];
  window.setTimeout = (run, delay, ...rest) => (delay === 4000 ? -held.push(run) : schedule(run, delay, ...rest));
  window.endRest = () => held.splice(0).map((run) => run()).length;
}`;

async function openPhone(hash: string, sources: string[] = [], viewport = UPRIGHT, script = ''): Promise<Page> {
  const page = await browser.newPage({ viewport, isMobile: true, hasTouch: true, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  if (script !== '') await page.addInitScript(script);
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
  const faults = [...document.querySelectorAll(':is(header, #guide, #tour) *')]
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

async function reach(page: Page, number: number): Promise<void> {
  await page.waitForSelector(`#tour[data-state=ended] #tour-count:text-matches("^${number} ")`);
}

async function pressFor(page: Page, key: string, screen: number): Promise<void> {
  await page.keyboard.press(key);
  await reach(page, screen);
}

test.each([UPRIGHT, SIDEWAYS])('one button leads through the tour at %j, whatever the saved code', async (viewport) => {
  const page = await openPhone('#home', ['export function selectPeers('], viewport);
  const stored = () => page.evaluate(() => Object.fromEntries(Object.entries(localStorage)));
  const before = await stored();
  let story = '';
  const interactions: string[] = [];
  await page.tap('text=Watch without coding');
  for (let number = 1; ; number++) {
    await reach(page, number);
    expect(await page.evaluate(screenFaults, '#tour .primary'), page.url()).toEqual([]);
    const sizes = await page.$$eval('#tour :is(.network, .cluster) canvas', (all) =>
      all.map((each) => Math.min(each.clientWidth, each.clientHeight)),
    );
    // These share the screen with a chart.
    const least = (await page.isVisible('#tour :is(.playground, .charted)')) ? 180 : 280;
    if (!(await page.isVisible('#tour .decision'))) expect(sizes[0]! * sizes.length, page.url()).toBeGreaterThan(least);
    story += await page.innerText('#tour-words');
    if ((await page.innerText('#tour-next')) === 'Write it yourself') break;
    // The first press does what the reader has skipped.
    for (const { name, control, outcome } of INTERACTIONS) {
      if (!(await page.isVisible(control))) continue;
      await page.tap('#tour-next');
      await expect.poll(() => page.innerText('#tour')).toContain(outcome);
      expect(await page.innerText('#tour')).not.toContain('★');
      await reach(page, number);
      interactions.push(name);
    }
    await page.tap('#tour-next');
  }
  expect(interactions).toEqual(['attack', 'race', 'timeout']);
  expect(story).toMatch(/doubles[^]*eventual consistency[^]*80 of 97[^]*97 of 97[^]*consensus/);
  expect(await stored()).toEqual({
    ...before,
    'rumor-has-it:tour': expect.any(String),
    'rumor-has-it:article': expect.any(String),
  });
});

test('keys, Back and a reload keep the place and the choice, and a visitor can continue', async () => {
  const page = await openPhone('#2?watch=fast-3');
  await page.tap('text=about 50');
  await page.reload();
  await expectText(page, '#tour-verdict', 'You guessed about 50. The answer is under 20.');
  // A key that arrives before a picture has ended only finishes that picture.
  await pressFor(page, 'PageDown', 11);
  await pressFor(page, 'ArrowRight', 12);
  await pressFor(page, 'ArrowLeft', 11);
  await page.goBack();
  await reach(page, 12);

  await page.goto(`${url}#2?watch=fast-5`);
  await reach(page, 11);
  await page.locator('#tour-slider').fill('3');
  await page.reload();
  await expectText(page, '#tour-value', '4 peers');
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
  await page.tap('text=Full walkthrough');
  await expectText(page, '#dialog figcaption', '1 of ');
  await page.keyboard.press('PageDown');
  await expectText(page, '#dialog figcaption', '2 of ');
  await page.keyboard.press('Escape');
  await page.waitForURL(/choice=4$/);
  await page.tap('#tour-write');
  await page.waitForURL(/#2$/);
  await page.goBack();
  await reach(page, 11);

  await page.goto(url);
  await page.tap('text=Continue watching');
  await reach(page, 11);
});

test('Next finishes a running picture first, and an open menu keeps the arrow keys', async () => {
  const page = await openPhone('#1?watch=rumor-6');
  await reach(page, 6);
  await page.$$eval('#tour-guesses button, #tour-next', (buttons) =>
    buttons.forEach((each) => (each as HTMLElement).click()),
  );
  await expectText(page, '#tour-result', 'You crashed 1 node. The news reached 99 of the other 99.');
  expect(await page.isEnabled('#tour-guesses button')).toBe(false);
  await page.tap('#tour-replay');
  await expect.poll(() => page.isEnabled('#tour-guesses button')).toBe(true);
  await page.press('#tour-menu summary', 'Enter');
  await page.keyboard.press('ArrowDown');
  expect(await page.innerText(':focus')).toBe('A rumor');
  expect(page.url()).toMatch(/rumor-6$/);
});

test("a lesson's decision runs the learner's code, and says where that fails", async () => {
  const sources = answersUpTo(4);
  sources[3] = sources[3]!.replace(
    /export function createNode.*/,
    "$& if (setup.k === 5 && setup.id === 199) throw new Error('five');",
  );
  const page = await openPhone('#4?section=now-break-it', sources);
  const slider = page.locator('#lesson .decision input');
  await slider.scrollIntoViewIfNeeded();
  await slider.fill('3');
  await expectText(page, '.decision > [role=status]', 'This meets the goals');
  await slider.fill('4');
  await expect.poll(() => page.innerText('.decision > [role=status]')).toMatch(/Run 1 failed: .*five.*rumor-decay.ts:/);
});

test('the tour runs on the first 320 kB of the page, and offers a reload if the rest never comes', async () => {
  const page = await openPhone('');
  await page.route('http://localhost/', (route) =>
    route.fulfill({ contentType: 'text/html', body: readFileSync(new URL(inject('page'))).subarray(0, 320_000) }),
  );
  await page.goto('http://localhost/');
  await expectText(page, '#demo .legend', 'pizza');
  await page.tap('#start');
  await page.waitForSelector('#reload');
  await page.tap('#watch');
  await reach(page, 1);
});

test('the editor and the tests work without the language worker, and the task stays in view', async () => {
  const page = await openPhone('');
  const html = readFileSync(new URL(inject('page')), 'utf8');
  const body = html.slice(0, html.indexOf('id="language-worker"') + 1000);
  await page.route('http://localhost/', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('http://localhost/#1?task');
  await page.waitForSelector('#guide .example');
  expect(await page.innerText('#guide')).toMatch(/^Your task[^]*fanout is how many peers/);
  await page.tap('text=Go to the code');
  await page.keyboard.insertText('return (');
  await expectText(page, '#status', 'The tests cannot run');
  expect(await page.isVisible('#reload')).toBe(true);
});

test('the page calls no method that Safari 16.4 lacks', () => {
  expect(
    readFileSync(new URL(inject('page')), 'utf8').match(
      /\.(checkVisibility|withResolvers|groupBy|canParse)\(|AbortSignal\.any/,
    )?.[0],
  ).toBeUndefined();
});

test('a partition of a finished run keeps the rumor on one side, until it heals', async () => {
  const page = await openPhone('#2', answersUpTo(2), UPRIGHT, HOLD_REST);
  await expectText(page, '#guide .sentence', 'all 40 nodes');
  await page.tap('#guide button:text("Partition")');
  await expect.poll(() => page.innerText('#guide .legend')).toMatch(/not reached\s+20/);
  expect(await page.innerText('#guide')).not.toContain('all 40 nodes');
  await page.tap('#guide button:text("Heal")');
  await expect.poll(() => page.innerText('#guide .legend')).toMatch(/has the rumor\s+40/);
});

test("step 07's run stays in another view, and goes on until a late heal is repaired", async () => {
  const page = await openPhone('#7', answersUpTo(7), UPRIGHT, HOLD_REST);
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await expectText(page, '#guide .sentence', 'only 20 of 40 nodes');
  await page.selectOption('#guide select:has([value=beliefs])', 'beliefs');
  await expectText(page, '#guide .legend', 'seen alive');
  await expect.poll(() => page.evaluate('endRest()')).toBeGreaterThan(0);
  expect(await page.innerText('#guide h2')).toBe('Your code in a cluster');
  await page.tap('#guide button:text("Partition")');
  await page.tap('#guide button:text("Heal")');
  await expect.poll(() => page.innerText('#guide .legend')).toMatch(/seen alive\s+40/);
  expect(errors).toEqual([]);
});

test('a link to a later step shows no failure, and leads to the tour and to the gap', async () => {
  const page = await openPhone('#4');
  await expectText(page, '#status.dim', 'Waiting for step 1');
  expect(await page.locator('.failure').count()).toBe(0);
  while ((await page.innerText(PRIMARY)) === 'Next') await page.tap(PRIMARY);
  expect(await page.evaluate(screenFaults, PRIMARY)).toEqual([]);
  await page.tap('text=Keep watching');
  await reach(page, 19);
  await page.goto(`${url}#4?watch=stop-5`);
  await page.tap('#tour-write');
  await expectText(page, '#guide', 'Fill in four');
  await page.tap('#guide button:text("Catch up")');
  await page.tap('text=Use the solutions');
  await page.tap('text=Go to the code');
  await page.waitForSelector('.cm-activeLine:has-text("TODO step 04")');
  await page.tap('#menu');
  await page.tap('#steps >> text=Failure detection');
  await expectText(page, '#status', 'Waiting for step 4');
  expect(await page.isVisible('#steps')).toBe(false);
});

test('a step 09 that exceeds its byte budget offers a chart of its traffic', async () => {
  const { source } = mistakesOf(ROOT, ALL_STEPS[8]!).find(({ title }) => title.startsWith('Sends everything when'))!;
  const page = await openPhone('#9', [...answersUpTo(8), source!]);
  await page.tap('button:text-is("Result")');
  await page.tap('#tests :text("Skip to the takeaway")');
  await expectText(page, '#guide .takeaway', 'A whole node');
  await page.tap('#guide :text("on to level 4")');
  await page.tap('button:text-is("Result")');
  await page.tap('text=Show traffic');
  await expectText(page, '#dialog', 'sent in each round');
});
