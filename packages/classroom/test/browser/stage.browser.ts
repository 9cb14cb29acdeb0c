import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Browser, Frame, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest';
import type { GossipSim } from '../../player/element/gossip-sim.ts';
import { axeIn, contrastIn, faultsIn } from './axe.ts';
import { goTo, openBrowser, openDeck, settled, SIZES, SKIP, slideCalled } from './open.ts';

const url = withEveryTool(inject('deck'));
const SANDBOX = 'What happens if …?';
/** The first question, by its place: its heading is that of a lesson. */
const GUESS = 10;
/** The hands come after the countdowns of steps 01 to 05 and the two breaks, in what the windows have in common. */
const FIRST_TALLY = 7;

/** No slide of ours offers all the tools and knobs, so this copy of the deck has one in place of the playground. */
function withEveryTool(deck: string): string {
  const sim = `<gossip-sim step="7" nodes="60" rounds="60" k="2" cut="30@1-20" figure="chart" knobs="step fanout k loss" steps="2 4 7" tools="tell kill cut"></gossip-sim>`;
  const copy = new URL('tools.html', deck);
  writeFileSync(copy, readFileSync(new URL(deck), 'utf8').replace(/<gossip-playground .*?<\/gossip-playground>/, sim));
  afterAll(() => rmSync(copy));
  return copy.href;
}

describe.skipIf(SKIP)('the deck on stage', () => {
  let browser: Browser;

  beforeAll(async () => {
    browser = await openBrowser(inject('browser'));
  });
  afterAll(() => browser?.close());

  /** One deck for all that leaves none of it changed, at its first slide and in a window of this size. */
  let shared: Promise<Page> | undefined;
  const withPage = async (use: (page: Page) => Promise<void>, viewport: { width: number; height: number } = SIZES[0]): Promise<void> => {
    shared ??= browser.newPage().then(async (page) => (await openDeck(page, url), page));
    const page = await shared;
    await page.setViewportSize(viewport);
    await goTo(page, 1);
    await use(page);
  };
  const show = async (page: Page, heading: string): Promise<void> => goTo(page, await slideCalled(page, heading));
  const sim = (page: Page | Frame) => page.locator('section.present gossip-sim');
  const ask = <T>(page: Page | Frame, question: (one: GossipSim) => T): Promise<T> => sim(page).evaluate(question as (element: Element) => T);
  const openMore = async (where: Page | Frame): Promise<void> => {
    if (!(await ask(where, (one) => one.hasAttribute('more')))) await sim(where).getByRole('button', { name: 'More controls: …' }).click();
  };
  const present = (page: Page | Frame): Promise<number> => page.evaluate(() => [...document.querySelectorAll('.slides > section')].findIndex((one) => one.classList.contains('present')));

  describe('and the speaker’s window', () => {
    let page: Page;
    let desk: Frame;

    beforeAll(async () => {
      page = await browser.newPage({ viewport: SIZES[0] });
      await openDeck(page, url);
      const [speaker] = await Promise.all([page.context().waitForEvent('page'), page.keyboard.press('s')]);
      const current = await speaker.waitForSelector('#current-slide iframe');
      desk = (await current.contentFrame())!;
      await desk.waitForSelector('.reveal.ready');
    });
    afterAll(() => page.context().close());

    /** Both show this slide, and have its picture. */
    const both = async (heading: string): Promise<void> => {
      await show(page, heading);
      const at = await present(page);
      await expect.poll(() => present(desk)).toBe(at);
      await expect.poll(() => ask(desk, (one) => one.film !== undefined)).toBe(true);
    };
    const state = (where: Page | Frame): Promise<string> => ask(where, (one) => JSON.stringify(one.state));

    test('it shows the notes of the slide', async () => {
      await expect.poll(() => desk.parentFrame()!.locator('.speaker-controls-notes .value').textContent()).toContain('Say.');
    });

    test('Space turns the page before anybody has clicked in it', async () => {
      const speaker = desk.parentFrame()!.page();
      const before = await present(page);
      await speaker.keyboard.press('Space');
      await expect.poll(() => present(page)).toBe(before + 1);
      await speaker.keyboard.press('ArrowLeft');
      await expect.poll(() => present(page)).toBe(before);
    });

    test('a walkthrough advances on the projector when the clicker is pressed in the speaker view', async () => {
      await show(page, 'Push gossip, one message at a time');
      await expect.poll(() => present(desk)).toBe(await present(page));
      for (const [key, rows] of [['PageDown', 1], ['PageDown', 2], ['PageUp', 1]] as const) {
        await desk.page().keyboard.press(key);
        for (const where of [page, desk]) await expect.poll(() => where.locator('section.present .row.visible').count()).toBe(rows);
      }
    });

    test('kill in either window, and both have the same run', async () => {
      await both(SANDBOX);
      for (const [where, node] of [[desk, '4'], [page, '9']] as const) {
        await openMore(where);
        await sim(where).getByLabel('Node', { exact: true }).fill(node);
        await sim(where).getByRole('button', { name: 'Kill or revive' }).click();
      }
      await expect.poll(() => ask(desk, (one) => one.scenario!.faults.length)).toBe(3);
      await expect.poll(() => state(desk)).toBe(await state(page));
    });

    test('play and pause in the speaker’s window, and the wall plays, at the same moment in both', async () => {
      await both(SANDBOX);
      await sim(desk).getByRole('button', { name: 'Play' }).click();
      for (const where of [page, desk]) await expect.poll(() => ask(where, (one) => one.position)).toBeGreaterThan(0.5);
      await sim(desk).getByRole('button', { name: 'Pause' }).click();
      await expect.poll(() => ask(page, (one) => one.playing)).toBe(false);
      await expect.poll(() => state(desk)).toBe(await state(page));
      await ask(page, (one) => one.seek(9));
      await expect.poll(() => ask(desk, (one) => one.position)).toBe(9);
    });

    test('a knob, a question, what a click does, and Reset are shared, too', async () => {
      await both(SANDBOX);
      await sim(desk).locator('[data-knob=step] select').selectOption('2');
      // Another step begins again, without what was done by hand.
      await expect.poll(() => ask(page, (one) => [one.state!.turned.step, one.position, one.scenario!.faults.length])).toEqual([2, 0, 1]);
      await sim(page).getByLabel('On click').selectOption('ask');
      await expect.poll(() => sim(desk).getByLabel('On click').inputValue()).toBe('ask');
      await sim(page).getByRole('button', { name: 'Inspect' }).click();
      await expect.poll(() => sim(desk).locator('.panel').isVisible()).toBe(true);
      await sim(desk).getByRole('button', { name: 'Reset' }).click();
      await expect.poll(() => sim(page).locator('[data-knob=step] select').inputValue()).toBe('7');
      expect(await sim(page).locator('.panel').isVisible()).toBe(false);
      expect(await sim(page).getByLabel('On click').inputValue()).toBe('tell');
      await expect.poll(() => state(desk)).toBe(await state(page));
    });

    test('hands that are counted there stand on the wall, and stay beside what happened', async () => {
      await goTo(page, GUESS);
      await expect.poll(() => present(desk)).toBe(GUESS - 1);
      const speaker = desk.parentFrame()!.page();
      for (const key of ['a', 'b', 'b', 'c', 'Backspace', 'b']) await speaker.keyboard.press(key);
      const hands = () => page.locator('section.present .answers b').allTextContents();
      await expect.poll(hands).toEqual(['1', '3', '0']);
      // The wall repeats what it is told. By then, quick fingers have counted on.
      await desk.evaluate((clock) => window.postMessage({ rumor: 'clock', clock, state: { raised: [0], changes: 1, resetAt: 0 } }, '*'), FIRST_TALLY);
      expect(await desk.locator('section.present .answers b').allTextContents()).toEqual(['1', '3', '0']);
      const picture = page.locator('section.present .stage');
      expect(await picture.isVisible()).toBe(false);
      await speaker.keyboard.press('Enter');
      await expect.poll(() => ask(page, (one) => one.dataset['moment'])).toBe('told');
      expect(await picture.isVisible()).toBe(true);
      expect(await hands()).toEqual(['1', '3', '0']);
      expect(await page.evaluate(() => document.querySelector('.reveal.paused'))).toBeNull();
    });

    test('it is light in both windows for a bright room, and dark again', async () => {
      const isLight = (where: Page | Frame) => where.evaluate(() => document.documentElement.classList.contains('light'));
      const speaker = desk.parentFrame()!.page();
      for (const light of [true, false]) {
        await speaker.keyboard.press('t');
        for (const where of [page, desk]) await expect.poll(() => isLight(where)).toBe(light);
      }
    });

    test('axe finds nothing in the speaker’s window, nor in the deck inside it', async () => {
      await both(SANDBOX);
      for (const where of [desk.parentFrame()!, desk]) {
        await axeIn(where);
        expect(await faultsIn(where)).toEqual([]);
      }
      expect(await contrastIn(desk.parentFrame()!)).toEqual([]);
    });

    const reload = async (): Promise<void> => {
      await page.reload();
      await page.waitForFunction(() => document.querySelector('.reveal.ready') !== null);
      await settled(page);
    };

    test('a wall that is reloaded is joined again, and gets back what was done', async () => {
      await both(SANDBOX);
      await ask(page, (one) => one.seek(7));
      await expect.poll(() => ask(desk, (one) => one.position)).toBe(7);
      await reload();
      await expect.poll(() => ask(page, (one) => one.position)).toBe(7);
      await ask(page, (one) => one.seek(9));
      await expect.poll(() => ask(desk, (one) => one.position)).toBe(9);
      expect(await state(desk)).toBe(await state(page));
    });

    test('the countdown of the wall is paused from the speaker’s window, and stays so when the wall is reloaded', async () => {
      await show(page, 'Last-writer-wins');
      const key = (where: Page | Frame) => where.locator('section.present .countdown small').textContent();
      await expect.poll(() => key(desk)).toBe('Enter pauses');
      await desk.locator('section.present .countdown').click();
      await expect.poll(() => key(page)).toBe('Enter resumes');
      await reload();
      await expect.poll(() => key(page)).toBe('Enter resumes');
      expect(await page.locator('section.present .countdown').textContent()).toBe(await desk.locator('section.present .countdown').textContent());
    });
  });

  test('counts an exercise down, pauses by a key, and goes on while another slide is shown', async () => {
    const page = await browser.newPage({ viewport: SIZES[0] });
    await page.clock.install({ time: 0 });
    await page.goto(url);
    await page.waitForFunction(() => document.querySelector('.reveal.ready') !== null);
    await page.clock.pauseAt(3_600_000);
    const at = (await slideCalled(page, 'Pick random peers')) - 1;
    await page.evaluate((to) => window.postMessage(JSON.stringify({ method: 'slide', args: [to] }), '*'), at);
    const countdown = page.locator('section.present .countdown');
    const left = () => countdown.locator('span').textContent();
    await expect.poll(left).toBe('20:00');
    // Paging past the slide does not start the exercise.
    await page.clock.runFor(5_000);
    await page.keyboard.press('ArrowRight');
    await page.clock.runFor(60_000);
    await page.keyboard.press('ArrowLeft');
    expect(await left()).toBe('20:00');
    await page.clock.runFor(61_000);
    expect(await left()).toBe('18:59');
    await page.keyboard.press('Enter');
    await page.clock.runFor(60_000);
    expect(await left()).toBe('18:59');
    await page.keyboard.press('Enter');
    await page.keyboard.press('ArrowRight');
    await page.clock.runFor(60_000);
    await page.keyboard.press('ArrowLeft');
    expect(await left()).toBe('17:59');
    await page.clock.runFor(18 * 60_000);
    expect(await left()).toBe('−0:01');
    const size = await countdown.evaluate((one) => parseFloat(getComputedStyle(one).fontSize));
    expect(size, 'one seventh of the height of the slide').toBeGreaterThan(720 / 7);
    await page.context().close();
  });

  test('lays all slides out in rows and columns, each with its picture', async () => {
    await withPage(async (page) => {
      await page.keyboard.press('o');
      await page.waitForFunction(() => document.querySelector('.reveal.overview') !== null);
      const boxes = await page.evaluate(() => [...document.querySelectorAll('.slides > section')].map((one) => {
        const { left, top, width, height } = one.getBoundingClientRect();
        // That of a question waits for the hands.
        const picture = one.querySelector('.stage gossip-sim:not(.guess *, .demo *)')?.getBoundingClientRect();
        return { left: Math.round(left), top: Math.round(top), right: left + width, bottom: top + height, share: picture === undefined ? undefined : picture.height / height };
      }));
      expect(boxes.every(({ left, top, right, bottom }) => left >= 0 && top >= 0 && right <= 1280 && bottom <= 720)).toBe(true);
      const columns = new Set(boxes.map(({ left }) => left)).size;
      const rows = new Set(boxes.map(({ top }) => top)).size;
      expect(columns * rows).toBeGreaterThanOrEqual(boxes.length);
      expect(Math.abs(columns - rows)).toBeLessThanOrEqual(1);
      for (const { share } of boxes) if (share !== undefined) expect(share).toBeGreaterThan(0.6);
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('ArrowRight');
      await page.keyboard.press('Enter');
      await page.waitForFunction(() => document.querySelector('.reveal.overview') === null);
      expect(await present(page)).toBe(columns + 1);
    });
  });

  test('goes back by the browser’s Back to the slide before, and does not leave', async () => {
    await withPage(async (page) => {
      await page.keyboard.press('ArrowRight');
      await page.keyboard.press('ArrowRight');
      await expect.poll(() => page.url()).toContain('#/2');
      await page.goBack();
      await expect.poll(() => present(page)).toBe(1);
    });
  });

  test.each([['at 200 %', { width: 640, height: 360 }], ['in a narrow window', { width: 700, height: 900 }]])('keeps the number of the slide off the controls, %s', async (_, viewport) => {
    await withPage(async (page) => {
      await show(page, SANDBOX);
      const overlaps = await page.evaluate(() => {
        const number = document.querySelector('.slide-number')!.getBoundingClientRect();
        const controls = document.querySelector('section.present gossip-sim')!.shadowRoot!.querySelectorAll('button, input, select, label');
        return [...controls].map((one) => one.getBoundingClientRect()).filter((box) => box.right > number.left && box.left < number.right && box.bottom > number.top && box.top < number.bottom).length;
      });
      expect(overlaps).toBe(0);
    }, viewport);
  });

  test('shows a picture that says something where nothing shall move', async () => {
    const page = await browser.newPage({ viewport: SIZES[0], reducedMotion: 'reduce' });
    await openDeck(page, url);
    expect(await present(page)).toBe(0);
    await expect.poll(() => ask(page, (one) => [one.position, one.playing])).toEqual([7, false]);
    expect(await ask(page, (one) => one.film!.frames[7]!.knowing)).toBeGreaterThan(50);
    await page.context().close();
  });

  test('leaves axe nothing to find in the page around the slides, nor in a picture that answers', async () => {
    await withPage(async (page) => {
      await axeIn(page);
      await show(page, SANDBOX);
      await openMore(page);
      await sim(page).getByRole('button', { name: 'Inspect' }).click();
      expect(await faultsIn(page)).toEqual([]);
    });
  });
});
