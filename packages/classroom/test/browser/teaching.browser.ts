import { execFile } from 'node:child_process';
import { cp, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest';
import type { GossipSim } from '../../player/element/gossip-sim.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { goTo, openBrowser, openDeck, settled, SIZES, SKIP, slideCalled } from './open.ts';
import { copyPackages } from '../../../../test/unit/support/code-folder.ts';

const PROBE = 'An indirect probe gets a second opinion';
let browser: Browser;
let page: Page;

async function show(heading: string, url: string = inject('deck')): Promise<void> {
  await openDeck(page, url);
  await goTo(page, await slideCalled(page, heading));
}

function visible(selector: string): Promise<string[]> {
  return page.locator(`section.present ${selector}:visible`).allTextContents();
}

describe.skipIf(SKIP)('explanatory slides', () => {
  beforeAll(async () => {
    browser = await openBrowser(inject('browser'));
    page = await browser.newPage({ viewport: SIZES[0], reducedMotion: 'reduce' });
  });
  afterAll(() => browser?.close());

  test('a clicker steps through a walkthrough in both directions, then leaves the slide', async () => {
    await show(PROBE);
    expect(await visible('.label')).toEqual([]);
    for (let i = 0; i < 7; i++) await page.keyboard.press('PageDown');
    expect(await visible('.label')).toEqual(['ping-req {seq: 2, target: 3}']);
    expect(await visible('.state')).toEqual([expect.stringContaining('probing 3'), '3 is alive', '3 is alive']);
    await page.keyboard.press('PageUp');
    expect(await visible('.label')).toEqual(['timer fires']);
    for (let i = 0; i < 11; i++) await page.keyboard.press('PageDown');
    expect(await visible('h2')).toEqual(['Detect crashed peers']);
  });

  test('a simulation shows only the figure that it names', async () => {
    const shown = async (): Promise<string[]> => {
      await page.locator('section.present gossip-sim').evaluate((sim) => (sim as GossipSim).showPoster());
      return visible(':is(.figures b, .legend b, .traffic, .chart)');
    };
    await show('All-to-all does not scale');
    expect(await shown()).toEqual(['1,560']);
    await goTo(page, await slideCalled(page, 'How many slow nodes are declared dead?'));
    expect(await shown()).toEqual(['40']);
  });

  test('a simulation without a figure shows its totals, counts and chart', async () => {
    await openDeck(page, `${inject('deck')}?step=5&slow=all@5:600`);
    expect(await visible('.figures')).toEqual([expect.stringContaining('cases of a live peer seen as dead')]);
    expect(await visible('.legend b')).not.toEqual([]);
    expect(await visible('.chart')).toHaveLength(1);
  });

  test('a comparison hides its answer until the next key press', async () => {
    await show('What does faster gossip cost?');
    await page.keyboard.press('PageDown');
    const positions = () =>
      page.locator('section.present gossip-sim').evaluateAll((sims) => sims.map((sim) => (sim as GossipSim).position));
    await expect.poll(positions).toEqual([13, 13]);
    expect(await visible('.said')).toEqual([]);
    await page.keyboard.press('PageDown');
    expect(await visible('.said')).toEqual([expect.stringContaining('57,380'), expect.stringContaining('319')]);
    await page.keyboard.press('PageUp');
    expect(await visible('.said')).toEqual([]);
  });

  test('a chart is redrawn when the one beside it raises their shared scale', async () => {
    await show('Which peer selection is biased?');
    const [before, after] = await page.locator('section.present gossip-sim').evaluateAll((sims) => {
      const [left, right] = sims as GossipSim[];
      const chart = right!.shadowRoot!.querySelector<HTMLCanvasElement>('.chart canvas')!;
      right!.seek(10);
      const alone = chart.toDataURL();
      left!.seek(100);
      return [alone, chart.toDataURL()];
    });
    expect(after).not.toBe(before);
  });

  test('the print view shows every row and answer, and no legend squeezes a chart', { tags: 'thorough' }, async () => {
    await page.goto(`${inject('deck')}?view=print&path=all`);
    await page.waitForSelector('body[data-printable]');
    await settled(page);
    expect(await page.locator('gossip-walkthrough .head').count()).toBe(12);
    for (const selector of ['.row p', '.row:last-child .scene', '.pair .said']) {
      expect(await page.locator(`${selector}:visible`).count()).toBe(await page.locator(selector).count());
    }
    const scene = (await page.locator('.row:last-child .scene svg').first().boundingBox())!;
    expect(scene.x + scene.width).toBeLessThan((await page.locator('.row p').first().boundingBox())!.x);
    const heights = await page
      .locator('.stage gossip-sim[figure=chart] .chart')
      .evaluateAll((all) => all.map((chart) => chart.clientHeight));
    expect(heights.length).toBeGreaterThan(5);
    expect(Math.min(...heights)).toBeGreaterThan(280);
  });

  test('the deck still builds and presents when the solutions are withheld', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'rumor-withheld-'));
    onTestFinished(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
    const files = ['package.json', 'tsconfig.json'];
    for (const name of ['course-order.txt', 'generated', 'slides', 'src', 'steps', 'test/mistakes', ...files]) {
      await cp(join(ROOT, name), join(folder, name), { recursive: true });
    }
    copyPackages(folder);
    await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
    const build = "import('./packages/classroom/deck/build.ts').then(({ buildDeck }) => buildDeck())";
    await promisify(execFile)(process.execPath, ['--import', 'tsx', '--eval', build], { cwd: folder });

    await show(PROBE, pathToFileURL(join(folder, 'dist/private-slides/index.html')).href);
    await page.keyboard.press('PageDown');
    expect(await visible('[role=alert]')).toEqual([
      expect.stringContaining('the solution for step 04, which is not released'),
    ]);
    expect(await visible('.row')).toEqual([expect.stringContaining('Node 3 crashes')]);
    await goTo(page, await slideCalled(page, 'The whole protocol on one screen'));
    expect(await visible('blockquote')).toEqual([expect.stringContaining('released with the solution')]);
    await goTo(page, await slideCalled(page, 'Events in, effects out'));
    expect(await visible('blockquote')).toEqual([expect.stringContaining('their solution')]);
  });
});
