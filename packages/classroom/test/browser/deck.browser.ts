import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest';
import type { GossipSim } from '../../player/element/gossip-sim.ts';
import { deckOf, SECTIONS } from '../../../../slides/sections.ts';
import { printDeck } from '../../deck/pdf.ts';
import { axeIn, faultsOfSlides } from './axe.ts';
import { lowContrast } from './contrast.ts';
import { checkCaption, type Moment } from './caption-claims.ts';
import { goTo, openBrowser, openDeck, settled, SIZES, SKIP, slideCalled, watch } from './open.ts';
import { tooSmall } from './small-text.ts';

/** The other files test motion, which takes half a core without a GPU. */
const STILL = { viewport: SIZES[0], reducedMotion: 'reduce' } as const;

describe.skipIf(SKIP)('the built deck, opened from the disk', () => {
  let browser: Browser;
  const url = inject('deck');

  beforeAll(async () => {
    browser = await openBrowser(inject('browser'));
  });
  afterAll(() => browser?.close());

  /** All slides, opened once. */
  let opened: Promise<Page> | undefined;
  const all = (): Promise<Page> => (opened ??= browser.newPage(STILL).then(async (page) => (await openDeck(page, `${url}?path=all`), page)));

  test('is one page with classic scripts only, and names nothing to fetch', async () => {
    const page = await readFile(fileURLToPath(url), 'utf8');
    const scripts = [...page.matchAll(/<script\b[^>]*>/g)].map(([tag]) => tag);
    expect(scripts).toEqual(['<script>']);
    expect(page).not.toMatch(/<link[^>]+href="(?!data:)/);
    expect(page).not.toMatch(/@import|url\(['"]?(https?:)?\/\//);
  });

  test('shows every slide without an error, a request, an overflow, a shifting layout, or a word that the last row cannot read', { tags: 'thorough' }, async () => {
    const page = await browser.newPage(STILL);
    const seen = watch(page, url);
    await openDeck(page, `${url}?path=all`);
    const look = async (slide: string): Promise<void> => {
      for (const wrong of [overflowing, lowContrast, tooSmall]) expect.soft(await page.evaluate(wrong), slide).toEqual([]);
    };
    const count = await slideCount(page);
    for (let slide = 1; slide <= count; slide++) {
      await goTo(page, slide);
      await look(`slide ${slide}`);
      if ((await page.locator('section.present gossip-sim').count()) === 0) continue;
      if ((await page.locator('section.present gossip-sim[stops]').count()) > 0) {
        expect.soft(await page.evaluate(layoutsWhilePlaying), `slide ${slide}`).toHaveLength(1);
      }
      await page.evaluate(() => document.querySelectorAll<GossipSim>('section.present gossip-sim').forEach((sim) => sim.showPoster()));
      await settled(page);
      await look(`slide ${slide}, at the end of its picture`);
    }
    expect(seen).toEqual({ complaints: [], strangers: [] });
    await page.close();
  });

  test('has the results of every decision as soon as it opens', async () => {
    const page = await all();
    expect(await page.locator('gossip-bad-day .met').count()).toBeGreaterThan(15);
    expect(await page.locator('gossip-decision').count()).toBeGreaterThan(5);
    expect(await page.locator('gossip-decision:not(:has(.winner)), gossip-decision .pending').count()).toBe(0);
  });

  test('scales a photo down to the slide', async () => {
    const page = await all();
    const size = await page.evaluate(async () => {
      const photo = new Image();
      photo.src = Object.assign(document.createElement('canvas'), { width: 4000, height: 3000 }).toDataURL();
      await photo.decode();
      document.querySelector('section.present')!.append(photo);
      const { offsetWidth: width, offsetHeight: height } = photo;
      photo.remove();
      return { width, height };
    });
    expect(size.width).toBeLessThan(1280);
    expect(size.height).toBeLessThan(720);
  });

  test('leaves axe nothing to find on any slide', async () => {
    const page = await all();
    await axeIn(page);
    expect(await faultsOfSlides(page)).toEqual([]);
    await page.keyboard.press('o');
  });

  test('plays in every picture, and says what is true where one stops', async () => {
    const page = await all();
    const pictures = await page.evaluate(async () => {
      const sims = [...document.querySelectorAll<GossipSim>('gossip-sim')];
      await Promise.all(sims.map((sim) => sim.ready));
      return sims.map((sim) => {
        if (sim.stops.length > 0 && sim.position > 0) return { fault: `shows its answer: ${sim.stops[0]!.words}`, moments: [] };
        sim.showPoster();
        const moments = sim.beats.filter(({ words }) => words !== '').map(({ round, words }, beat): Moment => {
          sim.restoreBeat(beat);
          const { total, knowing, holders, falsePositives, spreading, opinions, falselyDead, called, clients } = sim.film!.frames[round]!;
          const counts = { ...total, knowing, holders, falsePositives, hot: spreading, suspecting: opinions[0]?.suspect ?? 0, believers: opinions[0]?.dead ?? 0, accused: falselyDead };
          return { ...counts, clients, words, nodes: sim.scenario!.nodes, calls: [...called] };
        });
        return { fault: sim.film?.fault?.sentence ?? (sim.position > 0 ? '' : 'does not move'), moments };
      });
    });
    expect(pictures.map(({ fault }) => fault).filter(Boolean)).toEqual([]);
    const moments = pictures.flatMap((picture) => picture.moments);
    expect(moments.length).toBeGreaterThan(30);
    expect(moments.map(checkCaption).filter(Boolean)).toEqual([]);
  });

  test('says so when it is asked for code that it does not have', async () => {
    const page = await browser.newPage();
    await openDeck(page, `${url}?code=steps`);
    await goTo(page, await slideCalled(page, 'All-to-all does not scale'));
    await expect.poll(() => page.locator('section.present gossip-sim .note').textContent()).toContain('built with the solutions');
    await page.close();
  });
});

describe.skipIf(SKIP)('the PDF', () => {
  test('has a page for every slide and one for its notes', { tags: 'thorough' }, async () => {
    const built = fileURLToPath(inject('deck'));
    const folder = fileURLToPath(new URL('../../../../slides/content/', import.meta.url));
    const texts = Object.fromEntries(await Promise.all(SECTIONS.map(async ({ name }) => [name, await readFile(`${folder}${name}.md`, 'utf8')] as const)));
    const pdf = await readFile(await printDeck(undefined, 'all', built), 'latin1');
    expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(2 * deckOf('all', texts).length);
  });
});

function slideCount(page: Page): Promise<number> {
  return page.locator('.slides > section').count();
}

/** The distinct layouts of the slide's first simulation during its first 20 rounds. Runs in the page. */
function layoutsWhilePlaying(): string[] {
  const sim = document.querySelector<GossipSim>('section.present gossip-sim')!;
  const layouts = new Set<string>();
  for (let round = 1; round <= Math.min(20, sim.stops.at(-1)!.round); round++) {
    sim.seek(round);
    const parts = [...sim.shadowRoot!.querySelectorAll<HTMLElement>('.network, .chart, .figures, .key')];
    layouts.add(parts.map((part) => `${part.className} ${part.offsetTop}+${part.scrollHeight}`).join(', '));
  }
  return [...layouts];
}

/** What reaches out of the present slide, or out of the box it is cut to. Runs in the page. */
function overflowing(): string[] {
  const slide = document.querySelector('section.present')!;
  const box = slide.getBoundingClientRect();
  const found: string[] = [];
  const visit = (parent: Element | ShadowRoot): void => {
    for (const child of parent.children) {
      const { left, top, right, bottom, width } = child.getBoundingClientRect();
      const style = getComputedStyle(child);
      if (style.display === 'none' || width === 0 || child.matches('.unseen, style, script, aside, select, input')) continue;
      const out = left < box.left - 1 || top < box.top - 1 || right > box.right + 1 || bottom > box.bottom + 1;
      const clips = style.overflow !== 'visible' || child.matches('.side, .bar, .row, .two, .two > div, .stage');
      const hidden = clips && (child.scrollWidth > child.clientWidth + 2 || child.scrollHeight > child.clientHeight + 2);
      if (out || hidden) found.push(`${child.tagName} ${child.className} ${(child.textContent ?? '').trim().slice(0, 40)}`);
      visit(child);
      if (child.shadowRoot !== null) visit(child.shadowRoot);
    }
  };
  visit(slide);
  return found;
}
