import type { Browser, Frame, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from 'vitest';
import type { GossipSim } from '../../player/element/gossip-sim.ts';
import { goTo, openBrowser, openDeck, settled, SIZES, SKIP, slideCalled } from './open.ts';

const TALK = `${inject('deck')}?path=talk`;
const FANOUT = 'Fanout: how many peers to tell per round';
let browser: Browser;

async function open(heading?: string, options: Parameters<Browser['newPage']>[0] = {}): Promise<Page> {
  const page = await browser.newPage({ viewport: SIZES[0], ...options });
  onTestFinished(() => page.context().close());
  await openDeck(page, TALK);
  if (heading !== undefined) await goTo(page, await slideCalled(page, heading));
  return page;
}

/** Returns its preview of the current slide. */
async function openSpeakerView(page: Page): Promise<Frame> {
  const [speaker] = await Promise.all([page.context().waitForEvent('page'), page.keyboard.press('s')]);
  return (await (await speaker.waitForSelector('#current-slide iframe')).contentFrame())!;
}

function title(page: Page): Promise<string | null> {
  return page.locator('section.present :is(h1, h2)').textContent();
}

function caption(where: Page | Frame): Promise<string | null> {
  return where.locator('section.present .said').textContent();
}

function run(page: Page): Promise<{ fanout: number; position: number; playing: boolean }> {
  return page.locator('section.present gossip-sim').evaluate((element) => {
    const { scenario, position, playing } = element as GossipSim;
    return { fanout: scenario!.fanout, position, playing };
  });
}

describe.skipIf(SKIP)('presenting with a clicker', () => {
  beforeAll(async () => {
    browser = await openBrowser(inject('browser'));
  });
  afterAll(() => browser?.close());

  test('a decision waits for the class, then shows its runs, and then marks the winner', async () => {
    const page = await open();
    await openDeck(page, inject('deck'));
    await goTo(page, await slideCalled(page, 'After how many redundant pushes?'));
    const conclusion = page.locator('section.present .conclusion:not(:empty)');
    const winner = page.locator('section.present .winner');
    await conclusion.waitFor({ state: 'attached' });
    const shown = async () => [await winner.locator('b').first().isVisible(), await conclusion.isVisible()];
    expect(await shown()).toEqual([false, false]);
    await page.keyboard.press('PageDown');
    await expect.poll(shown).toEqual([true, false]);
    await page.keyboard.press('PageDown');
    await expect.poll(shown).toEqual([true, true]);
    expect(await winner.locator('th').textContent()).toBe('k = 4');
  });

  test('a demonstration slide plays its simulation if there is no room', async () => {
    const page = await open();
    await openDeck(page, inject('deck'));
    await goTo(page, await slideCalled(page, 'Spread a rumor through this room'));
    await page.keyboard.press('PageDown');
    await page.locator('section.present .said', { hasText: 'tells two peers' }).waitFor();
  });

  test(
    'PageDown alone shows every caption and answer of the talk, however fast it is pressed',
    { tags: 'thorough' },
    async () => {
      const page = await open(undefined, { viewport: SIZES[1] });
      const runs = await page.evaluateHandle(() => [...document.querySelectorAll<GossipSim>('gossip-sim[stops]')]);
      const written = await runs.evaluate((sims) =>
        sims.map((sim) => [...new Set(sim.beats.map(({ words }) => words))]),
      );
      // Look at the moment of each press. A short run could end between an earlier look and the press.
      const seen = await runs.evaluateHandle((sims) => {
        const texts = { captions: sims.map((): string[] => []), answers: [] as string[] };
        function look(): void {
          for (const [index, sim] of sims.entries()) {
            const said = sim.closest('section.present') && sim.shadowRoot?.querySelector('.said');
            if (said?.checkVisibility({ visibilityProperty: true })) texts.captions[index]!.push(said.textContent);
          }
          const answer = document.querySelector('section.present.guess:has([data-moment=told]) .right');
          if (answer !== null) texts.answers.push(answer.textContent);
        }
        addEventListener('keydown', look, { capture: true });
        return texts;
      });
      for (let presses = 0; presses < 200 && (await title(page)) !== 'Credits'; presses++) {
        await page.keyboard.press('PageDown');
        await settled(page);
      }
      const { captions, answers } = await seen.jsonValue();
      expect(await title(page)).toBe('Credits');
      // The order is checked for each run. Of two runs side by side, the shorter may reach its caption a press earlier.
      const shown = captions.map((texts, index) =>
        [...new Set(texts)].filter((text) => written[index]!.includes(text)),
      );
      expect(shown).toEqual(written);
      expect(new Set(answers).size).toBe(await page.locator('section.guess').count());
    },
  );

  test('the talk mentions no workshop step, on a slide or in its notes', async () => {
    const page = await open();
    expect(await page.locator('.slides').textContent()).not.toMatch(/\bsteps?\s\d|your step/i);
  });

  test('a run that ends by itself needs no second press, and PageUp undoes a change', async () => {
    const page = await open(FANOUT);
    await page.keyboard.press('PageDown');
    await expect.poll(() => caption(page)).toContain('Fanout 1');
    await page.keyboard.press('PageDown');
    await expect.poll(() => caption(page)).toContain('Fanout 3');
    await page.keyboard.press('PageUp');
    expect(await run(page)).toEqual({ fanout: 1, position: 11, playing: false });
    expect(await caption(page)).toContain('Fanout 1');
    await page.keyboard.press('PageUp');
    expect(await run(page)).toEqual({ fanout: 1, position: 0, playing: false });
    await page.keyboard.press('PageUp');
    expect(await title(page)).not.toBe(FANOUT);
  });

  test('a reload right after a press keeps the place within the slide', async () => {
    const page = await open('Gossip is eventually consistent');
    for (let press = 0; press < 3; press++) await page.keyboard.press('ArrowRight');
    await page.reload();
    await page.waitForSelector('.reveal.ready');
    expect(await page.locator('section.present .fragment.visible').count()).toBe(3);
  });

  test('Enter confirms a jump that has already happened, and starts nothing', async () => {
    const page = await open();
    const number = await slideCalled(page, FANOUT);
    await page.keyboard.press('g');
    await page.keyboard.type(String(number));
    await expect.poll(() => title(page)).toBe(FANOUT);
    await page.keyboard.press('Enter');
    expect([await title(page), await run(page)]).toMatchObject([FANOUT, { position: 0, playing: false }]);
  });

  test('the speaker view follows a change of the timetable', async () => {
    const page = await open();
    const preview = await openSpeakerView(page);
    await preview.waitForSelector('.reveal.ready');
    await page.goto(`${inject('deck')}?path=half`);
    const frames = (): string[] =>
      preview
        .parentFrame()!
        .childFrames()
        .map((frame) => frame.url());
    await expect.poll(frames).toEqual([expect.stringContaining('path=half'), expect.stringContaining('path=half')]);
    await preview.waitForSelector('.reveal.ready');
    await page.waitForSelector('.reveal.ready');
    await goTo(page, 5);
    await expect.poll(() => title(preview as unknown as Page)).toBe(await title(page));
    const minutes = await page.evaluate(
      () => Number(document.querySelector<HTMLElement>('section.present')!.dataset['timing']) / 60,
    );
    const pace = preview.page().locator('.pacing');
    // The talk reaches the end of its sixth slide after 6 minutes, and the half day after 15.
    await expect.poll(() => pace.textContent()).toMatch(/^00:1[0-5]:/);
    await preview.page().clock.setFixedTime(Date.now());
    await pace.click();
    expect(await pace.textContent()).toBe(`00:0${minutes}:00`);
  });

  test.each([FANOUT, 'What happens if …?'])(
    'on "%s", keys in a field of the speaker view stay there',
    async (heading) => {
      const page = await open(undefined, { reducedMotion: 'reduce' });
      if (heading !== FANOUT) await openDeck(page, `${inject('deck')}?path=90`);
      await goTo(page, await slideCalled(page, heading));
      const preview = await openSpeakerView(page);
      const speaker = preview.page();
      const outside = speaker.locator('#speaker-controls');
      await expect.poll(() => title(preview as unknown as Page)).toBe(heading);
      const place = page.url();
      /** The projector takes keys in order, so it has had the others once it is black. */
      async function expectUnmoved(field: string): Promise<void> {
        await outside.press('.');
        await preview.locator('.reveal.paused').waitFor();
        await outside.press('.');
        await preview.locator('.reveal:not(.paused)').waitFor();
        expect([await title(page), page.url()], field).toEqual([heading, place]);
      }
      await speaker.locator('.speaker-layout-dropdown').press('ArrowDown');
      await speaker.locator('body[data-speaker-layout=wide]').waitFor();
      await expectUnmoved('layout');
      await outside.press('m');
      const fields = preview.locator('section.present').locator('input:visible, select:visible');
      await expect.poll(() => fields.count()).toBeGreaterThan(1);
      for (const field of await fields.all()) {
        await field.pressSequentially('pp');
        await expectUnmoved(await field.evaluate(({ outerHTML }) => outerHTML));
      }
      await outside.press('g');
      await preview.locator('.jump-to-slide-input:focus').waitFor();
      await speaker.keyboard.type('1');
      // Reveal previews the slide a moment after each key.
      await expect.poll(() => title(preview as unknown as Page)).not.toBe(heading);
      await expectUnmoved('jump');
      await expect.poll(() => title(preview as unknown as Page)).toBe(heading);
      await outside.press('g');
      await preview.locator('.jump-to-slide-input:focus').fill('1');
      await speaker.keyboard.press('Enter');
      await expect.poll(() => title(page)).toBe('Rumor Has It');
    },
  );

  test('the clicker goes on where Enter stopped, and a reload keeps the change', async () => {
    const page = await open(FANOUT);
    await page.keyboard.press('Enter');
    await expect.poll(() => caption(page)).toContain('Fanout 1');
    await page.keyboard.press('PageDown');
    await expect.poll(() => caption(page)).toContain('Fanout 3');
    await expect.poll(() => page.url()).toMatch(/\/3$/);
    await page.reload();
    await expect.poll(() => caption(page)).toContain('Fanout 3');
  });

  test.each([
    ['a slider that keeps its value', 'slider', 'Fanout'],
    ['the timeline', 'slider', 'Round'],
    ['a button', 'button', 'Reset'],
  ] as const)('after a click on %s, Enter, Space and the arrows still reach the deck', async (_, role, name) => {
    const page = await open(FANOUT);
    const control = page.locator('section.present').getByRole(role, { name });
    for (const key of ['Enter', 'Space', 'ArrowRight']) {
      await goTo(page, 1);
      await goTo(page, await slideCalled(page, FANOUT));
      await page.locator('section.present gossip-sim').evaluate((sim) => (sim as GossipSim).seek(0));
      await control.click({ position: { x: 4, y: 14 } });
      await page.keyboard.press(key);
      await expect.poll(async () => (await run(page)).position).toBeGreaterThan(0);
      expect((await run(page)).fanout, key).toBe(1);
    }
  });

  test('the transport bar is hidden until the pointer moves, and again once it rests', async () => {
    const page = await open(FANOUT);
    const opacity = () => page.locator('section.present .play').evaluate((play) => getComputedStyle(play).opacity);
    // A browser may report where the pointer is when the page opens.
    await expect.poll(opacity).toBe('0');
    await page.clock.install();
    await page.clock.pauseAt(Date.now() + 600_000);
    await page.mouse.move(600, 300);
    await expect.poll(opacity).toBe('1');
    await page.clock.runFor(5000);
    await expect.poll(opacity).toBe('0');
  });

  test('a listing is large, and its highlight follows the stops in both directions', async () => {
    const page = await open('Addition 2: a suspect returns, and refutes');
    const highlighted = () => page.locator('section.present .highlighted').last().textContent();
    for (const [key, line] of [
      ['PageDown', "if (stateOf(id) !== 'alive') {"],
      ['PageDown', "announce(id, 'alive');"],
      ['PageUp', "if (stateOf(id) !== 'alive') {"],
    ] as const) {
      await page.keyboard.press(key);
      await expect.poll(highlighted).toBe(line);
      await expect.poll(() => page.locator('section.present .beat.visible').count()).toSatisfy((n) => n % 2 === 0);
    }
    const slides = await page.$$eval('.slides > section', (all) =>
      all.flatMap((slide, i) => (slide.querySelector('.excerpt') ? [i + 1] : [])),
    );
    const sizes: number[] = [];
    for (const slide of slides) {
      await goTo(page, slide);
      sizes.push(
        ...(await page.$$eval('.present .excerpt code', (all) =>
          all.map((code) => parseFloat(getComputedStyle(code).fontSize)),
        )),
      );
    }
    expect(sizes.length).toBeGreaterThan(5);
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(28);
  });

  test('a long listing shrinks to fit its box', async () => {
    const page = await open('Addition 2: a suspect returns, and refutes');
    const overflow = await page.$eval('.present .excerpt', (box: HTMLElement) => {
      const code = box.querySelector('code')!;
      code.innerHTML = code.innerHTML.repeat(4);
      box.style.setProperty('--rows', String(4 * Number(box.style.getPropertyValue('--rows'))));
      const text = document.createRange();
      text.selectNodeContents(code);
      return text.getBoundingClientRect().height - box.getBoundingClientRect().height;
    });
    expect(overflow).toBeLessThanOrEqual(0);
  });

  test('a slide starts over after a rehearsal', async () => {
    const page = await open(FANOUT);
    for (let i = 0; i < 4; i++) await page.keyboard.press('PageDown');
    await page.keyboard.press('Home');
    await goTo(page, await slideCalled(page, FANOUT));
    expect(await run(page)).toEqual({ fanout: 1, position: 0, playing: false });
  });

  test('going back to a question that was skipped does not answer it', async () => {
    const page = await open(FANOUT);
    await page.keyboard.press('PageUp');
    expect(await run(page)).toMatchObject({ position: 0, playing: false });
    await page.keyboard.press('PageDown');
    await expect.poll(() => caption(page)).toContain('roughly doubles');
  });

  test('a clicker in the speaker view makes the change in both windows', async () => {
    const page = await open(FANOUT);
    const preview = await openSpeakerView(page);
    await preview.waitForSelector('section.present gossip-sim[data-moment]');
    for (const [text, shown, next] of [
      ['Fanout 1', 2, 'play to round 11'],
      ['Fanout 3', 4, 'restart with fanout 3, and play to round 5'],
    ] as const) {
      await expect.poll(() => preview.textContent('.next-press')).toBe(`Next press: ${next}`);
      await preview.page().keyboard.press('PageDown');
      for (const where of [page, preview]) {
        await expect.poll(() => caption(where)).toContain(text);
        await expect.poll(() => where.locator('section.present .beat.visible').count()).toBe(shown);
      }
    }
  });

  test("a clicker plays the playground's script, and the speaker view shares the projector's cluster", async () => {
    const page = await open(undefined, { reducedMotion: 'reduce' });
    await page.click('[data-paths] >> text=90 minutes');
    await page.waitForURL(/path=90/);
    await page.locator('.reveal.ready').waitFor();
    await goTo(page, await slideCalled(page, 'What happens if …?'));
    const preview = await openSpeakerView(page);
    const cutButton = (where: Page | Frame) => where.locator('section.present .cut');
    await expect.poll(() => preview.textContent('.next-press')).toBe('Next press: write two values');
    for (const [key, label] of [
      ['PageDown', 'Cut'],
      ['PageDown', 'Heal'],
      ['PageDown', 'Cut'],
      ['PageUp', 'Heal'],
    ] as const) {
      const before = await preview.textContent('.next-press');
      await preview.page().keyboard.press(key);
      await expect.poll(() => preview.textContent('.next-press')).not.toBe(before);
      for (const where of [page, preview]) await expect.poll(() => cutButton(where).textContent()).toBe(label);
    }
    await cutButton(preview).click();
    await expect.poll(() => cutButton(page).textContent()).toBe('Cut');
  });

  test.each([
    ['a walkthrough', 'Gossip is eventually consistent', '.row.current-fragment p'],
    ['a simulation with a listing', 'Addition 2: a suspect returns, and refutes', ':is(.said, .highlighted)'],
  ])('opening, reloading and reopening the speaker view does not rewind %s', async (_, heading, selector) => {
    const page = await open(heading);
    const presses = (where: Page | Frame) => where.locator('section.present .fragment.visible').count();
    const texts = (where: Page | Frame) => where.locator(`section.present ${selector}`).allTextContents();
    await page.evaluate(() => postMessage(JSON.stringify({ method: 'navigateFragment', args: [3] }), '*'));
    await expect.poll(() => presses(page)).toBe(4);
    await settled(page);
    const before = await texts(page);
    expect(before).not.toEqual([]);

    async function expectSamePlace(preview: Frame): Promise<void> {
      for (const where of [preview, page]) {
        await expect.poll(() => presses(where)).toBe(4);
        await expect.poll(() => texts(where)).toEqual(before);
      }
    }
    const preview = await openSpeakerView(page);
    await expectSamePlace(preview);
    await preview.evaluate(() => {
      document.querySelector('.reveal')!.classList.remove('ready');
      // Reveal writes the fragment into the address after a delay, so a reload may come without it.
      history.replaceState(null, '', location.hash.split('/').slice(0, 2).join('/'));
      location.reload();
    });
    await preview.waitForSelector('.reveal.ready');
    await expectSamePlace(preview);
    // Closed from outside, the window could still look open to Reveal at the next key press.
    await page.evaluate(() => window.open('', 'reveal.js - Notes')!.close());
    await expectSamePlace(await openSpeakerView(page));
  });

  test('a late state in the speaker view never moves the projector, but a slide picked there does', async () => {
    const page = await open('Gossip is eventually consistent');
    const preview = await openSpeakerView(page);
    const presses = (where: Page | Frame) => where.locator('section.present .fragment.visible').count();
    const slideOf = () => page.evaluate(() => Number(location.hash.split('/')[1]));
    await preview.waitForSelector('.next-press');
    for (let press = 0; press < 3; press++) await page.keyboard.press('PageDown');
    await expect.poll(() => presses(preview)).toBe(3);
    const slide = await slideOf();

    // A busy speaker view passes on the state of the first press only now.
    const late = JSON.stringify({ method: 'setState', args: [{ indexh: slide, indexv: 0, indexf: 0 }] });
    await preview.evaluate((message) => postMessage(message, '*'), late);
    await expect.poll(() => presses(preview)).toBe(1);
    await preview.page().keyboard.press('PageDown');
    for (const where of [page, preview]) await expect.poll(() => presses(where)).toBe(4);

    for (const key of ['o', 'ArrowRight', 'Enter']) await preview.page().keyboard.press(key);
    await expect.poll(slideOf).toBe(slide + 1);
  });

  test('on a phone, a swipe plays a run, and turning the phone keeps the diagrams', async () => {
    const page = await open(FANOUT, { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });
    const session = await page.context().newCDPSession(page);
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 300, y: 330 }] });
    for (const x of [260, 200, 140]) {
      await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x, y: 330 }] });
    }
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect.poll(() => caption(page)).toContain('Fanout 1');

    await page.setViewportSize({ width: 760, height: 360 });
    await goTo(page, await slideCalled(page, 'Gossip is eventually consistent'));
    expect(await page.locator('gossip-walkthrough [role=alert]').count()).toBe(0);
    expect(await page.locator('section.present .row:has(.scene[role=img])').count()).toBe(7);
  });
});
