import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { mistakesOf, styledSolution } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { axeIn, contrastIn, faultsIn } from '../../../classroom/test/browser/axe.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';
import { fillGaps, starterOf } from '../../../../src/course/content/gaps.ts';

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
afterAll(() => browser.close());

/** How far the bottom of an element's content is below the window. */
function hiddenPixels(selector: string): Promise<number> {
  return page
    .locator(selector)
    .evaluate((part) => Math.max(0, Math.floor(part.getBoundingClientRect().top + part.scrollHeight - innerHeight)));
}

test("a pass offers the lesson's experiment, which reports on the learner's code", async () => {
  const ANSWER = 'The other side serves stale reads';
  const source = styledSolution(ROOT, ALL_STEPS[2]!, 'plain')!;
  await page.goto(`${inject('lightPage')}#3`);
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await replaceCode(page, source);
  await page.waitForSelector('#tests .success');
  expect(await page.innerText('body')).not.toMatch(/Break it|Continue to step|replicas converge\./);
  const network = page.locator('#guide .network');
  const { height } = (await network.boundingBox())!;
  await page.click('#tests button:text("Skip to the decision")');
  await page.click('#tests button:text("Skip this decision")');
  await expectText(page, '#tests .takeaway', 'Eventual consistency: once writes stop');
  expect((await network.boundingBox())!.height).toBeGreaterThan(0.75 * height);
  await page.click('#tests button:has-text("Break it")');
  expect(await page.innerText('#guide')).not.toContain(ANSWER);

  await page.click('#guide .experiment button:has-text("b) reads on the other side")');
  await expectText(page, '#guide .experiment .author', 'Your code');
  await page.click('text=Skip to the result');
  await expectText(page, '#guide .conclusion > strong', '20 of 40 replicas still returned the old value');
  await expectText(page, '#guide .experiment .round', 'Round 29 of');
  await expectText(page, '#guide .experiment', 'You predicted b) reads on the other side. The answer is c) none.');
  await expectText(page, '#guide .experiment', ANSWER);
  expect(await hiddenPixels('#guide')).toBe(0);
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);

  await page.click('#guide .experiment button:text("Explore")');
  await expect.poll(() => page.inputValue('#flags')).toContain('--partition 20@14-30');
});

test('a click on a node changes the experiment', async () => {
  await page.click('[data-panel=guide]');
  const ring = (await page.locator('#guide .network').boundingBox())!;
  const label = (await page.locator('#guide .numbers span:text-is("10")').boundingBox())!;
  await page.mouse.click(label.x - 12, ring.y + ring.height / 2);
  await expectText(page, '#guide figcaption', 'Node 10 goes down in round 3.');
  await expect.poll(() => page.innerText('#guide')).not.toContain('20 of 40 replicas');
  await expectText(page, '#guide .legend', 'crashed');
  await page.click('#guide button:text("Reset")');
  await page.waitForSelector('#guide .concluded');
});

test('step 01 opens on 40 nodes, whose fanout the learner can move, and Enter moves on', async () => {
  await page.goto(`${inject('lightPage')}#1`);
  await page.click('#guide :text("How it works")');
  await expectText(page, '#guide .scene', '1,560 messages');
  await page.keyboard.press('Enter');
  await expectText(page, '#guide .scene', ' 80 messages');
  await page.locator('#guide').getByLabel('Fanout').fill('5');
  await expectText(page, '#guide .scene', '200 messages');
});

test('a skip counts even before the run has been recorded', async () => {
  await page.goto(`${inject('lightPage')}#2`);
  await page.click('[data-panel=lesson]');
  const prediction = '.experiment:has(.conclusion):has-text("drop packets")';
  await expectText(page, prediction, 'drop packets');
  await page.locator(prediction).evaluate((experiment) => {
    experiment.querySelector('button')!.click();
    experiment.querySelector<HTMLElement>('button.link')!.click();
  });
  await page.locator('.experiment .stage:not(.empty)').waitFor();
  await expectText(page, prediction, 'in 17 rounds. Without loss, it took 9 rounds.');
  expect(await page.isVisible('.experiment .sentence')).toBe(false);
});

test("each of the lesson's questions has its own options", async () => {
  const groups = await page.locator('#lesson [role=radiogroup]').allInnerTexts();
  expect(groups).toEqual([expect.stringContaining('about 18 rounds'), expect.stringContaining('one peer short')]);
});

const PUSH = styledSolution(ROOT, ALL_STEPS[1]!, 'plain')!;
const SILENT = fillGaps(PUSH, (_, index) => (index === 1 ? ['return [];'] : undefined));

test('the guide goes from the walkthrough to the example, the harmed run, a pass and the decision', async () => {
  await replaceCode(page, starterOf(PUSH, 2));
  await page.click('[data-panel=guide]');
  await page.click('#guide :text("How it works")');
  while ((await page.innerText('#guide .primary')) === 'Next') {
    expect(await hiddenPixels('#guide')).toBe(0);
    await page.click('#guide .primary');
  }
  await page.click('#guide .primary');
  await expectText(page, '#guide', 'An example of push');
  const above = (selector: string) => page.locator(selector).evaluate((each) => each.getBoundingClientRect().top);
  expect(await above('.cm-line:has-text("Send `updates`")')).toBeGreaterThan(await above('.cm-scroller'));
  await page.keyboard.press('Enter');
  expect(await page.innerText('.cm-activeLine')).toContain('TODO');
  await replaceCode(page, SILENT);
  await expectText(page, '#guide .spread', 'The rumor is missing on 39 nodes.');
  expect(await hiddenPixels('#guide .spread')).toBe(0);
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
  // This visit began with the step caught up, so a pass would not be its first.
  await page.reload();
  await expectText(page, '#guide .spread', 'The rumor is missing');
  await replaceCode(page, PUSH);
  await expectText(page, '#guide .run:not(.spread) .author', 'Your code');
  expect(await hiddenPixels('#guide')).toBe(0);
  await page.waitForSelector('#guide .decision tr:nth-child(2) b.missed');
  expect(await page.isVisible('.cm-content:focus')).toBe(true);
  await page.click('#guide .decision tr:has-text("fanout 3")');
  await expectText(page, '#guide .decision', 'This meets the goals');
  expect(await page.locator('.takeaway').count()).toBe(0);
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
  await page.click('#tests button:text("Compare with one server")');
  await page.click('#guide .answers button');
  await expectText(page, '#guide .conclusion', 'server');
  await page.click('#tests button:text("See the takeaway")');
  await expectText(page, '#tests .takeaway', 'from 200 to 600 messages a round');
});

test('the guide holds still for half-typed code, and while the learner uses it', async () => {
  await page.clock.install();
  await replaceCode(page, `${PUSH}(`);
  await expectText(page, '#status', 'cannot run');
  await page.clock.fastForward(5000);
  expect(await page.innerText('#guide')).toContain('Your code in a cluster');

  await page.clock.pauseAt(Date.now() + 60_000);
  await replaceCode(page, starterOf(PUSH, 2, 1));
  await page.focus('#guide');
  await expectText(page, '#status', 'Next: write handle');
  await page.clock.fastForward(5000);
  expect(await page.innerText('#guide')).toContain('Your code in a cluster');
  await page.focus('.cm-content');
  await expectText(page, '#guide', 'An example of handle');
  await page.clock.resume();
});

test('a hint leaves the failure in view, also when zoomed, and a reload opens the failing gap', async () => {
  await replaceCode(page, SILENT);
  await page.reload();
  await page.setViewportSize({ width: 1093, height: 520 });
  await page.click('[data-panel=hints]');
  await expectText(page, '#hints h2', 'handle');
  expect(await hiddenPixels('#tests .failure')).toBe(0);
  await expectText(page, '.cm-activeLine', 'return [];');
  await page.setViewportSize({ width: 1366, height: 650 });
  await replaceCode(page, starterOf(PUSH, 2, 1));
});

test('the lesson stays in front during a failure, keeps its place, and opens at a linked section', async () => {
  const topOf = (heading: string) =>
    page.locator(`#lesson h2:text-is("${heading}")`).evaluate((each) => Math.round(each.getBoundingClientRect().top));
  await page.goto('about:blank');
  await page.goto(`${inject('lightPage')}#2?section=your-task`);
  await expectText(page, '#status', 'Next: write');
  const top = await topOf('Your task');
  expect(top).toBeGreaterThan(70);
  expect(top).toBeLessThan(100);
  await replaceCode(page, SILENT);
  await page.waitForSelector('.guide-changed');
  expect(await topOf('Your task')).toBe(top);
  await page.click('[data-panel=guide]');
  await page.click('[data-panel=lesson]');
  expect(await topOf('Your task')).toBe(top);
  await replaceCode(page, PUSH);
  await page.waitForSelector('#guide .run:not(.spread)');
  await page.click('#tests :text("Skip to the takeaway")');
  await page.click('#tests a:text("Lesson")');
  await expect.poll(() => topOf('What you should see')).toBe(top);
});

test('a pass leaves the lesson alone if the step passed before, or the learner has just opened it', async () => {
  await page.reload();
  await page.waitForSelector('#status.good');
  await page.mouse.move(1000, 200);
  await replaceCode(page, SILENT);
  await page.waitForSelector('#guide .spread', { state: 'attached' });
  await replaceCode(page, PUSH);
  await page.waitForSelector('#guide .run:not(.spread)', { state: 'attached' });
  expect(await page.isVisible('#lesson')).toBe(true);

  await replaceCode(page, SILENT);
  await page.reload();
  await page.click('[data-panel=guide]');
  await page.waitForSelector('#guide .spread');
  await replaceCode(page, PUSH);
  await page.click('[data-panel=lesson]');
  await page.waitForSelector('#guide .run:not(.spread)', { state: 'attached' });
  expect(await page.isVisible('#lesson')).toBe(true);
});

test("below a failure in step 05, a stress run comes with the node's card, and opens in the simulation", async () => {
  const own = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  onTestFinished(() => own.close());
  const { source } = mistakesOf(ROOT, ALL_STEPS[4]!).find(({ title }) => title.startsWith('Ignores acks relayed'))!;
  await own.goto(`${inject('lightPage')}#5`);
  await choose(own, '#catch-up');
  await own.click('text=Use the solutions');
  await replaceCode(own, source!);
  await expectText(own, '#guide .spread', 'Here, one link is bad. 2 live nodes are declared dead.');
  await expectText(own, '#guide .failed', 'probing');
  await own.click('#guide .spread button:text("Explore")');
  await expectText(own, '#run .conditions', '100% loss: 0 ↔ 1');
});

test('step 10 leads from the lost likes, through a failure and moves by hand, to the cart', async () => {
  const own = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  onTestFinished(() => own.close());
  const press = (name: string, index = 0) => own.getByRole('button', { name, exact: true }).nth(index).click();
  const starter = starterOf(styledSolution(ROOT, ALL_STEPS[9]!, 'plain')!, 10);
  const counter = (key: string) => `return {
    like: () => store.set(${key}, String(Number(store.get(${key}) ?? 0) + 1)),
    count: () => store.keys('').reduce((sum, key) => sum + Number(store.get(key)), 0),
  };`;
  await own.goto(`${inject('lightPage')}#10`);
  for (const name of ['Next', 'Next', 'Try 8 replicas']) await press(name);
  await press('a) 200');
  await press('Skip to the result');
  await expectText(own, '#guide', 'It counts 57 of 200 likes. You guessed');

  await replaceCode(own, starter.replace(/throw new Error.*/, counter("'likes'")));
  await expectText(own, '#guide .history', 'so one like is lost');
  await press('Try it by hand');
  for (const replica of [0, 1]) await press('Like', replica);
  await press('Sync');
  await expectText(own, '#guide .history', 'agree on a wrong answer');
  await axeIn(own);
  expect([...(await faultsIn(own)), ...(await contrastIn(own))]).toEqual([]);

  await replaceCode(own, starter.replace(/throw new Error.*/, counter('store.process')));
  await expectText(own, '#guide .history', 'agree on the right answer');
  await press('Skip to the takeaway');
  await expectText(own, '#tests .takeaway', 'Your counter stores 8 keys (32 bytes). The standard design, a G-counter');
  await press('Break it: crash before gossip');
  await press('a) all 200');
  await press('Skip to the result');
  await expectText(own, '#guide', 'The replicas count 190 of the 200 likes.');
  await press('Go on to the cart');
  await expectText(own, '#guide .history', 'The obvious shopping cart');
  await expectText(own, '#tests', 'Now write createCart');
});
