import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { ALL_STEPS, fileOf } from '../../src/course/content/steps.ts';
import { styledSolution } from '../../src/course/content/variants.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import { axeIn, contrastIn, faultsIn } from '../slides/axe.ts';
import type { Page } from '../slides/driver.ts';
import { expectText } from './expect-text.ts';
import { launch, replaceCode } from './support.ts';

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
  const items = sources.map((source, index) => [
    `rumor-has-it:steps/${fileOf(ALL_STEPS[index]!)}`,
    JSON.stringify({ version: 1, value: { source } }),
  ]);
  await page.addInitScript((all) => void Object.assign(localStorage, all), Object.fromEntries(items));
  await page.goto(inject('lightPage') + hash);
  return page;
}

test.each([
  { width: 390, height: 664 },
  { width: 1366, height: 650 },
])("the first screen's playground fits %j, and takes keys, taps and a drag", async (viewport) => {
  const page = await open('#home', { viewport });
  const box = (await page.locator('#demo .playground').boundingBox())!;
  expect(box.y + box.height).toBeLessThanOrEqual(viewport.height);
  // While it is paused, only an action can change the text.
  await page.click('#demo .pause');
  await page.press('#demo .cluster canvas', 'ArrowLeft');
  await page.keyboard.press('Enter');
  await expectText(page, '#demo .narration', 'A node is told');
  await page.click('#demo button:text("Crash")');
  await page.click('#demo .cluster canvas');
  await expectText(page, '#demo .legend', 'crashed');
  expect(await page.locator('#demo canvas:focus').count()).toBe(0);
  await page.mouse.down();
  await page.mouse.move(box.x + 20, box.y + 150);
  await page.mouse.up();
  await expectText(page, '#demo .narration', 'The network is cut');
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
});

test('two fingers tell two nodes at once', async () => {
  const page = await open('#home', { viewport: { width: 390, height: 664 }, hasTouch: true, reducedMotion: 'reduce' });
  await page.click('#demo .pause');
  const { x, y, width, height } = (await page.locator('#demo .cluster canvas').boundingBox())!;
  const fingers = (shift: number) =>
    [-60, 60].map((dx, id) => ({ id, x: x + width / 2 + dx + shift, y: y + height / 2 }));
  const session = await page.context().newCDPSession(page);
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: fingers(0) });
  await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: fingers(1) });
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page.click('#demo .pause');
  await expectText(page, '#demo .dares .met', 'Lose a write');
});

test("the editor's playground runs the finished steps, and survives code that passes its tests but loops", async () => {
  const page = await open(
    '#3',
    { viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' },
    answers.slice(0, 2),
  );
  await page.click('[data-panel=playground]');
  await expectText(page, '#playground-code', 'steps 01 to 02');
  expect(await page.locator('#playground :is(.dares li, [role=switch])').count()).toBe(0);

  await replaceCode(
    page,
    answers[2]!.replace(/export function createNode.*/, '$& while (setup.members.length === 64);'),
  );
  await expectText(page, '#playground .failed .narration', 'did not return');
  await replaceCode(page, answers[2]!);
  await expectText(page, '#playground .narration', 'The nodes restart with your step 03');
  await page.click('#playground .pause');
  for (const x of [230, 330]) await page.click('#playground .cluster canvas', { position: { x, y: 140 } });
  await page.click('#playground .pause');
  await expectText(page, '#playground .dares .met', 'Lose a write');
});
