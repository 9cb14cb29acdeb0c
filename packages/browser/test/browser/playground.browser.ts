import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mistakesOf, styledSolution } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { axeIn, contrastIn, faultsIn } from '../../../classroom/test/browser/axe.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import { launch, replaceCode, seedStorage } from './support.ts';

const browser = await launch();
afterAll(() => browser.close());

const answers = ALL_STEPS.slice(0, 3).map((step) => styledSolution(ROOT, step, 'plain')!);

async function open(
  hash: string,
  options: Parameters<typeof browser.newPage>[0],
  sources: string[] = [],
): Promise<Page> {
  const page = await browser.newPage(options);
  onTestFinished(() => page.close());
  const work = sources.map((source, index) => [`steps/${fileOf(ALL_STEPS[index]!)}`, { source }]);
  await seedStorage(page, inject('lightPage'), Object.fromEntries(work));
  await page.goto(inject('lightPage') + hash);
  return page;
}

const CANVAS = '#demo .cluster canvas';

test.each([
  { width: 390, height: 664 },
  { width: 683, height: 325 },
  { width: 1366, height: 650 },
])("the first screen's playground fits %j, and takes keys, taps and a drag", async (viewport) => {
  const page = await open('#home', { viewport });
  const box = (await page.locator(CANVAS).boundingBox())!;
  expect(box.y + box.height).toBeLessThanOrEqual(viewport.height);
  expect(box.height).toBeGreaterThan(200);
  // While it is paused, only an action can change the text.
  await page.click('#demo .pause');
  await page.click(CANVAS, { button: 'right' });
  expect(await page.innerText('#demo .narration')).toContain('Tap a node');
  await page.press(CANVAS, 'ArrowLeft');
  await page.keyboard.press('Enter');
  await expectText(page, '#demo .narration', 'is told');
  await page.click('#demo >> text=Show all controls');
  await page.click('#demo button:text("Crash")');
  await page.click(CANVAS);
  await expectText(page, '#demo .legend', 'crashed');
  expect(await page.locator('#demo canvas:focus').count()).toBe(0);
  const { x, y, width, height } = (await page.locator(CANVAS).boundingBox())!;
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + 10, y + height - 10);
  await page.mouse.up();
  await expectText(page, '#demo .narration', 'The network is cut');
  await expectText(page, '#demo .sides', 'The left side thinks');
  await page.click('#demo button:text("Look")');
  await page.press(CANVAS, 'Enter');
  await expectText(page, '#demo .legend', 'it thinks are up');
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
});

test('a pinch does nothing, a tap may slide, two fingers tell two nodes, and the star outlasts a reload', async () => {
  const page = await open('#home', { viewport: { width: 390, height: 664 }, hasTouch: true, reducedMotion: 'reduce' });
  await page.click('#demo .pause');
  await page.click('#demo >> text=Show all controls');
  await page.click('#demo .reset');
  await page.click('#demo .pause');
  const { x, y, width, height } = (await page.locator(CANVAS).boundingBox())!;
  const session = await page.context().newCDPSession(page);
  /** Each finger moves between two distances from the middle. */
  async function touch(...fingers: [from: number, to: number][]): Promise<void> {
    for (const [index, type] of (['touchStart', 'touchMove'] as const).entries()) {
      const touchPoints = fingers.map((path, id) => ({ id, x: x + width / 2 + path[index]!, y: y + height / 2 }));
      await session.send('Input.dispatchTouchEvent', { type, touchPoints });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  }
  await touch([-20, -100], [20, 100]);
  await touch([0, 18]);
  await expectText(page, '#demo .narration', 'is told “pizza”');
  expect(await page.innerText('#demo .cut')).toBe('Cut');
  await touch([-60, -59], [60, 61]);
  await expectText(page, '#demo .narration', 'is told “tacos”');
  await page.click('#demo .pause');
  await expectText(page, '#demo .stars', '★');
  await page.reload();
  await expectText(page, '#demo .dares', 'Reach all 64 nodes');
  expect(await page.isVisible('#demo .cut')).toBe(true);
  await page.evaluate(() => void (location.hash = '#7?watch=takeaways-3'));
  await expectText(page, '#tour .stars', '★');
  await page.goBack();
  await page.locator(CANVAS).waitFor();
});

test("the editor's playground runs the open step's code, whether it fails its tests or loops", async () => {
  const options = { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' } as const;
  const page = await open('#3', options, answers.slice(0, 2));
  await page.click('[data-panel=playground]');
  await expectText(page, '#playground-code', 'The reference solution, until you start step 03');
  expect(await page.isVisible('#playground [role=switch]')).toBe(false);

  await replaceCode(
    page,
    answers[2]!.replace(/export function createNode.*/, '$& while (setup.members.length === 64);'),
  );
  await expectText(page, '#playground .failed .narration', 'did not return');
  await replaceCode(page, answers[2]!.replace(/export function isNewer.*/, '$& return current === undefined;'));
  await expectText(page, '#playground .narration', 'Tap a node');
  await expectText(page, '#playground-code', 'Your step 03');
  await page.click('#playground .cluster canvas');
  await expectText(page, '#playground .narration', 'All 64');
  await page.click('#playground .cluster canvas');
  await expectText(page, '#playground .narration', 'ignored');
});

test('a slow drag of the fanout gives one row, which is compared with where it began', async () => {
  const page = await open('#3', { viewport: { width: 1366, height: 650 } }, answers);
  await page.clock.install();
  await page.click('[data-panel=playground]');
  await page.click('#playground .cluster canvas');
  const rows = page.locator('#playground tbody tr:not(.running)');
  await rows.waitFor();
  const slider = page.getByRole('slider', { name: 'Fanout' }).last();
  const { x, y, width, height } = (await slider.boundingBox())!;
  const moveTo = (fanout: number) => page.mouse.move(x + 8 + ((width - 16) * (fanout - 1)) / 7, y + height / 2);
  await moveTo(2);
  await page.mouse.down();
  for (const fanout of [3, 4, 5, 6]) {
    await moveTo(fanout);
    await page.clock.runFor(2000);
  }
  await page.mouse.up();
  await expectText(page, '#playground .spreads', 'The bold rows differ only in the fanout');
  await expect.poll(() => rows.locator(':first-child').allInnerTexts()).toEqual(['6', '2']);
});

test('on a phone, scrolling and a sideways swipe make no cut, and the controls fit a finger', async () => {
  const page = await open('#7?watch=takeaways-3', {
    viewport: { width: 390, height: 664 },
    hasTouch: true,
    isMobile: true,
  });
  await page.tap('#tour >> text=Show all controls');
  const heights = await page
    .locator('#tour .playground button:visible')
    .evaluateAll((buttons) => buttons.map((button) => button.getBoundingClientRect().height));
  expect(Math.min(...heights)).toBeGreaterThanOrEqual(44);
  await page.locator('#tour .cluster canvas').scrollIntoViewIfNeeded();
  const box = (await page.locator('#tour .cluster canvas').boundingBox())!;
  const input = await page.context().newCDPSession(page);
  async function swipe(...touches: { x: number; y: number }[]): Promise<void> {
    for (const [index, touch] of touches.entries()) {
      const type = index === 0 ? 'touchStart' : 'touchMove';
      await input.send('Input.dispatchTouchEvent', { type, touchPoints: [touch] });
    }
    await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  }
  await swipe(...[0.1, 0.4, 0.9].map((share) => ({ x: 195, y: box.y + share * box.height })));
  expect(await page.textContent('#tour .cut')).toBe('Cut');
  const { y, height } = (await page.locator('#tour .cluster canvas').boundingBox())!;
  await swipe(...[80, 160, 300].map((x) => ({ x, y: y + height / 2 })));
  await expect.poll(() => page.url()).not.toContain('takeaways-3');
  await page.goBack();
  expect(await page.textContent('#tour .cut')).toBe('Cut');
});

test("the editor's playground says that it may not show a failure, and keeps its rows after a reload", async () => {
  const page = await open('#3', { viewport: { width: 1366, height: 650 } }, answers);
  await page.click('[data-panel=playground]');
  await page.click('#playground .cluster canvas');
  await page.waitForSelector('#playground tbody tr:not(.running)');
  expect(await page.isVisible('#playground-caveat')).toBe(false);
  await replaceCode(page, mistakesOf(ROOT, ALL_STEPS[2]!)[0]!.source!);
  await page.waitForSelector('#playground-caveat');
  await page.reload();
  await page.click('[data-panel=playground]');
  await expectText(page, '#playground tbody', 'earlier code');
});

test('with storage blocked, a new row does not erase the one before', async () => {
  const page = await open('#home', { viewport: { width: 1366, height: 650 } });
  await page.addInitScript('Storage.prototype.setItem = () => { throw new Error("blocked"); }');
  await page.reload();
  const rows = page.locator('#demo tbody tr:not(.running):not(:has-text("opening"))');
  for (const count of [1, 2]) {
    await page.click(CANVAS);
    await expect.poll(() => rows.count()).toBe(count);
  }
});
