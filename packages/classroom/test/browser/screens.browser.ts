/** Visits every slide, with all of it revealed. A slide is scaled as a whole, so one size shows its layout. */
import { afterAll, describe, expect, inject, test } from 'vitest';
import type { GossipSim } from '../../player/element/gossip-sim.ts';
import { goTo, openBrowser, openDeck, settled, SKIP, slideCalled } from './open.ts';
import { deadFields, resize, SCREEN_SIZES, unreadableText, WIDE_FONT } from './readability.ts';

const SLIDE = { root: 'section.present', exempt: 'aside' };
/** In the slide's pixels. A node's number must fit inside the node, and is exempt. */
const MIN_LABEL_SIZE = 20;

/** Notes each word that a canvas draws in a smaller font. Runs in the page. */
function noteSmallLabels(least: number): void {
  const { fillText } = CanvasRenderingContext2D.prototype;
  const small = new Set<string>();
  Object.assign(window, { small });
  CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
    const size = Number(/([\d.]+)px/.exec(this.font)![1]);
    if (size < least && /\p{L}/u.test(text)) small.add(`“${text}” has ${size.toFixed(0)} pixels`);
    fillText.call(this, text, ...rest);
  };
}

function takeSmallLabels(): string[] {
  const { small } = window as unknown as { small: Set<string> };
  const labels = [...small];
  small.clear();
  return labels;
}

describe.skipIf(SKIP)('every slide', async () => {
  if (SKIP) return;
  const browser = await openBrowser(inject('browser'));
  afterAll(() => browser.close());
  const page = await browser.newPage({ viewport: SCREEN_SIZES.at(-1)!, reducedMotion: 'reduce' });
  await page.addInitScript(noteSmallLabels, MIN_LABEL_SIZE);
  await openDeck(page, `${inject('deck')}?path=all`);
  await page.addStyleTag({ content: WIDE_FONT });

  test('can be read from the back of a room, and its fields take typing', async () => {
    const count = await page.locator('.slides > section').count();
    for (let slide = 1; slide <= count; slide++) {
      await goTo(page, slide);
      const title = await page.evaluate(() => {
        const section = document.querySelector('section.present')!;
        for (const sim of section.querySelectorAll<GossipSim>('gossip-sim')) sim.showPoster();
        for (const part of section.querySelectorAll('.conclusion, .results')) part.classList.add('visible');
        return section.querySelector('h1, h2')?.textContent;
      });
      await settled(page);
      const faults = [...(await page.evaluate(unreadableText, SLIDE)), ...(await page.evaluate(takeSmallLabels))];
      if (await page.isVisible('section.present gossip-sim:not([bare])')) {
        await page.keyboard.press('m');
        faults.push(...(await deadFields(page, SLIDE.root)));
        await page.keyboard.press('Escape');
        await page.evaluate(takeSmallLabels);
      }
      expect.soft(faults, `slide ${slide}, ${title}`).toEqual([]);
    }
  });

  test.each(SCREEN_SIZES)('fits a window of $width by $height', async (size) => {
    await goTo(page, await slideCalled(page, 'Where do versions come from?'));
    await resize(page, size);
    const { x, y, width, height } = (await page.locator(SLIDE.root).boundingBox())!;
    expect(Math.min(x, y, size.width - x - width, size.height - y - height)).toBeGreaterThan(-3);
    expect(await page.evaluate(unreadableText, SLIDE)).toEqual([]);
  });
});
