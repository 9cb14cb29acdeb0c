import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest';
import { goTo, openBrowser, openDeck, SKIP, slideCalled } from './open.ts';

function styleOf(locator: Locator, property: string): Promise<string> {
  return locator.first().evaluate((element, name) => getComputedStyle(element).getPropertyValue(name), property);
}

describe.skipIf(SKIP)('a scene', () => {
  let browser: Browser;
  let page: Page;
  let scene: Locator;

  beforeAll(async () => {
    browser = await openBrowser(inject('browser'));
    page = await browser.newPage();
    await openDeck(page, `${inject('deck')}?path=talk`);
    await goTo(page, await slideCalled(page, 'Gossip is eventually consistent'));
    scene = page.locator('section.present .row:has-text("in the background") .scene');
  });
  afterAll(() => browser?.close());

  test('draws a push in the color of its value', async () => {
    expect(await styleOf(scene.locator('.shaft'), 'stroke')).toBe(await styleOf(scene.locator('.node.cyan'), 'fill'));
  });

  test('follows a resize, and keeps its text at 12 pixels', async () => {
    expect(await scene.locator('.state.left').count()).toBe(1);
    await scene.evaluate((element) => element.style.setProperty('width', '300px'));
    await expect.poll(() => scene.locator('.state.above').count()).toBe(2);
    expect(parseFloat(await styleOf(scene.locator('.label'), 'font-size'))).toBeCloseTo(12);
  });

  test.each(['light', 'dark'] as const)('keeps the numbers of its nodes in %s forced colors', async (colorScheme) => {
    await page.emulateMedia({ forcedColors: 'active', colorScheme });
    const number = scene.locator('.number.cyan');
    expect(await styleOf(number, 'forced-color-adjust')).toBe('none');
    expect(await styleOf(number, 'color')).not.toBe(await styleOf(number, 'background-color'));
  });
});
