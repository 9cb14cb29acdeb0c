import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, inject, test } from 'vitest';
import type { GossipSim } from '../../player/element/gossip-sim.ts';
import { goTo, openBrowser, openDeck, SIZES, SKIP, slideCalled } from './open.ts';

const url = inject('deck');
let browser: Browser;
let page: Page;
let sim: Locator;

const ask = <T>(question: (element: GossipSim) => T): Promise<T> => sim.evaluate(question as (element: Element) => T);
const press = async (name: string): Promise<void> => {
  await sim.getByRole('button', { name, exact: true }).click();
};

/** Opens the deck at this address. Its tests get the picture as it was written, and all its controls. */
function at(query: string): void {
  beforeAll(async () => {
    browser = await openBrowser(inject('browser'));
    page = await browser.newPage({ viewport: SIZES[0] });
    await openDeck(page, `${url}${query}`);
    sim = page.locator('section.present gossip-sim');
  });
  beforeEach(() => page.evaluate(resetAll));
  afterAll(() => browser?.close());
}

describe.skipIf(SKIP)('a picture between other slides', () => {
  at('');
  const slideNumber = (): Promise<number> => page.evaluate(() => [...document.querySelectorAll('.slides > section')].findIndex((one) => one.classList.contains('present')));
  const show = async (): Promise<number> => {
    await goTo(page, await slideCalled(page, 'Push gossip never stops'));
    return slideNumber();
  };

  test('plays and pauses with Space on its button, and with Enter when nothing has the focus; the slide stays', async () => {
    const before = await show();
    await sim.getByRole('button', { name: 'Play' }).focus();
    await page.keyboard.press('Space');
    await expect.poll(() => ask((one) => one.position)).toBeGreaterThan(0.2);
    await page.keyboard.press('Space');
    expect(await ask((one) => one.playing)).toBe(false);
    await page.keyboard.press('Escape');
    for (const playing of [true, false]) {
      await page.keyboard.press('Enter');
      expect(await ask((one) => one.playing)).toBe(playing);
    }
    expect(await slideNumber()).toBe(before);
  });

  test('leaves Space, arrows and a presenter’s PageDown to the deck, also after a mouse moved its slider', async () => {
    await show();
    const shown = () => page.locator('section.present .beat.visible').count();
    await page.keyboard.press('Space');
    await page.keyboard.press('ArrowRight');
    expect([await shown(), await ask((one) => one.position)]).toEqual([2, 13]);
    await page.keyboard.press('PageUp');
    expect([await shown(), await ask((one) => one.position)]).toEqual([0, 0]);
    await sim.getByRole('slider', { name: 'Round' }).focus();
    await page.keyboard.press('PageDown');
    expect(await shown()).toBe(1);
    await page.keyboard.press('PageUp');
    const box = (await sim.getByRole('slider', { name: 'Round' }).boundingBox())!;
    await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
    expect(await ask((one) => one.position)).toBeGreaterThan(5);
    await page.keyboard.press('ArrowRight');
    expect(await shown()).toBe(1);
    await page.keyboard.press('PageUp');
  });

  test('stops its loop when its slide is left, and draws nothing more', async () => {
    await show();
    await page.keyboard.press('Enter');
    await page.evaluate(() => {
      const original = requestAnimationFrame;
      Object.assign(window, { frames: 0, original });
      window.requestAnimationFrame = (callback) => {
        (window as unknown as { frames: number }).frames++;
        return original(callback);
      };
    });
    await goTo(page, (await slideNumber()) + 2);
    const frames = () => page.evaluate(() => (window as unknown as { frames: number }).frames);
    // The slide takes a while to leave, the longer the busier the machine is; then there is silence.
    await expect.poll(async () => {
      const before = await frames();
      await page.waitForTimeout(300);
      return (await frames()) - before;
    }).toBe(0);
    expect(await page.evaluate(() => [...document.querySelectorAll<GossipSim>('gossip-sim')].filter((one) => one.playing).length)).toBe(0);
    await page.evaluate(() => Object.assign(window, { requestAnimationFrame: (window as unknown as { original: typeof requestAnimationFrame }).original }));
  });

  test('plays together with the one beside it, by a click or Enter', async () => {
    await goTo(page, await slideCalled(page, 'What does faster gossip cost?'));
    const playing = () => sim.evaluateAll((both) => both.map((one) => (one as GossipSim).playing));
    await sim.first().click();
    expect(await playing()).toEqual([true, true]);
    await page.keyboard.press('Enter');
    expect(await playing()).toEqual([false, false]);
  });

  test('stops by itself where there is something to see, says it, and goes on', async () => {
    await show();
    await ask((one) => one.seek(12));
    await page.keyboard.press('Enter');
    await expect.poll(() => sim.locator('.said').textContent()).toBe('After 319 messages, every node has the update.');
    expect(await ask((one) => [one.position, one.playing])).toEqual([13, false]);
    await page.keyboard.press('Enter');
    await expect.poll(() => ask((one) => one.position)).toBeGreaterThan(13);
  });
});

describe.skipIf(SKIP)('a run that an address names', () => {
  at('?step=4&seed=2&rounds=30');
  beforeAll(() => page.keyboard.press('m'));

  test('has the seed, the knobs and the faults of the address, and says how to get it elsewhere', async () => {
    expect(await ask((one) => [one.scenario!.seed, one.scenario!.k, one.scenario!.rounds])).toEqual([2, 2, 30]);
    await sim.getByRole('textbox', { name: 'Node' }).fill('5');
    await press('Kill or revive');
    expect(await sim.locator('.more code').textContent()).toBe('node rumor play 4 --rounds 30 --seed 2 --kill 5@1');
    expect(await sim.getByRole('link').getAttribute('href')).toBe('?step=4&rounds=30&seed=2&kill=5@1');
  });

  test('goes on and back by rounds with the keyboard, on the slider too', async () => {
    await sim.getByRole('button', { name: '+1: next round' }).focus();
    for (let i = 0; i < 5; i++) await page.keyboard.press('Enter');
    expect(await sim.locator('.unseen').textContent()).toMatch(/^Round 5: \d+ not reached, \d+ hot, \d+ cooled\.$/);
    await sim.getByRole('button', { name: '−1: previous round' }).focus();
    await page.keyboard.press('Space');
    expect(await ask((one) => one.position)).toBe(4);
    await sim.getByRole('slider', { name: 'Round' }).focus();
    await page.keyboard.press('ArrowRight');
    expect(await ask((one) => one.position)).toBe(5);
    await page.keyboard.press('Home');
    expect(await ask((one) => one.position)).toBe(0);
  });

  test('turns each of its knobs by keyboard', async () => {
    for (const knob of ['fanout', 'k', 'loss'] as const) {
      const value = () => sim.evaluate((one, name) => (one as GossipSim).scenario![name], knob);
      const before = await value();
      await sim.locator(`[data-knob=${knob}] input`).focus();
      await page.keyboard.press('ArrowRight');
      await expect.poll(value, { message: knob }).toBeGreaterThan(before);
    }
  });

  test('tells a rumor to the node that was clicked', async () => {
    await clickNode(page, sim, 10);
    expect(await ask((one) => one.scenario!.writes.map(({ node }) => node))).toContain(10);
  });

  test('answers for the message that was clicked, on its way and where it went, and by keyboard', async () => {
    const first = await ask((one) => (one.seek(1), one.film!.frames[1]!.motion!.flights.findIndex(({ message }) => message.type === 'push')));
    const { from, to } = await sim.evaluate((one, index) => {
      const flight = (one as GossipSim).film!.frames[1]!.motion!.flights[index]!;
      return { from: flight.from, to: flight.to };
    }, first);
    const [start, end] = [await placeOf(sim, from), await placeOf(sim, to)];
    await page.mouse.click(start.x + 0.4 * (end.x - start.x), start.y + 0.4 * (end.y - start.y));
    const words = new RegExp(`^push \\{"a" v1 by 0\\} from ${from} to ${to}, sent at 0 ms, arrived at 50 ms: new update`);
    expect(await sim.locator('.panel .message').textContent()).toMatch(words);
    await press('Close');
    await sim.getByRole('textbox', { name: 'Node' }).fill(String(to));
    await press('Inspect');
    const list = sim.getByRole('combobox', { name: 'Messages in this round' });
    await list.focus();
    await page.keyboard.press('ArrowDown');
    await expect.poll(() => sim.locator('.panel .message').textContent()).toMatch(words);
  });

  test('says in sight what it refuses, and goes on', async () => {
    const complaints: string[] = [];
    const hear = ({ message }: Error): unknown => complaints.push(message);
    page.on('pageerror', hear);
    const said = sim.locator('.said');
    await sim.getByLabel('Seed').fill('1e20');
    await page.keyboard.press('Enter');
    expect(await said.textContent()).toBe('seed is 100000000000000000000; expected an integer of at least 0. The setting was not changed.');
    expect(await sim.getByLabel('Seed').inputValue()).toBe('2');
    await sim.getByRole('textbox', { name: 'Node' }).fill('40');
    await press('Start rumor');
    expect(await said.textContent()).toBe('Enter a node ID from 0 to 39.');
    expect(await said.isVisible()).toBe(true);
    expect(complaints).toEqual([]);
    expect(await ask((one) => (one.seek(3), one.position))).toBe(3);
    page.off('pageerror', hear);
  });

  test('tells a screen reader the figures of the moment on screen', async () => {
    await sim.getByLabel('Speed').selectOption('3.2');
    await ask((one) => one.play());
    await expect.poll(() => ask((one) => one.position), { interval: 20 }).toBeGreaterThan(3);
    await ask((one) => one.pause());
    const [status, legend] = await ask((one) => [one.shadowRoot!.querySelector('.unseen')!.textContent!, one.shadowRoot!.querySelector('.legend')!.textContent!]);
    const counts = (text: string): string[] => text.replace(/^.*?:/, '').match(/\d+/g)!;
    expect(counts(status!)).toEqual(legend!.match(/\d+/g));
    const labels = await ask((one) => [...one.shadowRoot!.querySelectorAll('canvas')].map((canvas) => canvas.getAttribute('aria-label')!));
    expect(labels[0]).toContain(`${counts(status!)[0]} not reached`);
    expect(labels[1]).toMatch(/^Chart up to round \d+: reached \d+%, hot \d+%$/);
    expect(await sim.getByRole('slider', { name: 'Round' }).getAttribute('aria-valuetext')).toMatch(/^round \d+ of 30$/);
  });

  test('is cut by a dragged line and healed by its button', async () => {
    const box = (await sim.locator('.network canvas').boundingBox())!;
    await page.mouse.move(box.x + box.width / 2 + 20, box.y + 5);
    await page.mouse.down();
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2, { steps: 4 });
    await page.mouse.move(box.x + box.width / 2 - 20, box.y + box.height - 5, { steps: 4 });
    await page.mouse.up();
    const fault = (await ask((one) => one.scenario!.faults[0]))!;
    expect(fault).toMatchObject({ type: 'link', loss: 1, at: 1 });
    await ask((one) => one.seek(15));
    const reasons = await ask((one) => {
      const cut = one.scenario!.faults[0];
      const side = new Set(cut?.type === 'link' && cut.from !== 'all' ? cut.from : []);
      return one.film!.frames.flatMap((frame) => frame.motion!.flights).filter(({ from, to, outcome }) => side.has(from) !== side.has(to) && outcome !== 'lost').length;
    });
    expect(reasons, 'messages that crossed the cut').toBe(0);
    await sim.getByRole('button', { name: 'Heal partition' }).click();
    expect(await ask((one) => one.scenario!.faults[0])).toMatchObject({ at: 1, until: expect.any(Number) as number });
    expect(await sim.getByRole('button', { name: 'Partition', exact: true }).isVisible()).toBe(true);
  });

  test('stands still within a round when the system asks for reduced motion', async () => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await sim.getByLabel('Speed').selectOption('3.2');
    await page.keyboard.press('Enter');
    const pictures = new Map<string, Set<string>>();
    await expect.poll(async () => {
      const [round, picture] = await ask((one) => [one.shadowRoot!.querySelector('.round')!.textContent!, one.shadowRoot!.querySelector('canvas')!.toDataURL()]);
      pictures.set(round!, (pictures.get(round!) ?? new Set()).add(picture!));
      return pictures.size;
    }, { interval: 100 }).toBeGreaterThan(3);
    for (const [round, drawn] of pictures) expect(drawn.size, round).toBe(1);
    await page.emulateMedia({ reducedMotion: null });
  });

  test('draws in a frame what moves, and nothing that has not changed', async () => {
    // The page's clock goes on by a sixtieth of a second a frame, however busy the machine is.
    const count = await ask(async (one) => {
      one.seek(5);
      let frame: FrameRequestCallback | undefined;
      let now = performance.now();
      window.requestAnimationFrame = (callback) => {
        frame = callback;
        return 1;
      };
      performance.now = () => now;
      const next = (): void => frame?.((now += 1000 / 60));
      one.play();
      next();
      const drawn = { texts: 0, lines: 0, measured: 0, changed: 0 };
      const { fillText, stroke } = CanvasRenderingContext2D.prototype;
      const { getBoundingClientRect } = Element.prototype;
      CanvasRenderingContext2D.prototype.fillText = function (...args) {
        drawn.texts++;
        fillText.apply(this, args);
      };
      CanvasRenderingContext2D.prototype.stroke = function (this: CanvasRenderingContext2D) {
        drawn.lines++;
        (stroke as () => void).call(this);
      } as typeof stroke;
      Element.prototype.getBoundingClientRect = function () {
        drawn.measured++;
        return getBoundingClientRect.call(this);
      };
      const observer = new MutationObserver((records) => (drawn.changed += records.length));
      observer.observe(one.shadowRoot!, { subtree: true, childList: true, attributes: true, characterData: true });
      for (let i = 0; i < 8; i++) next();
      await Promise.resolve();
      return { ...drawn, moving: one.film!.frames[6]!.motion!.flights.filter(({ depart }) => depart === 0).length };
    });
    expect(count).toEqual({ texts: 0, lines: expect.any(Number) as number, measured: 0, changed: 0, moving: expect.any(Number) as number });
    // The lines of the messages under way, and the chart where the playhead has come to another column.
    expect(count.lines).toBeLessThanOrEqual(8 * (count.moving + 3));
  });

  test('does not grow: twenty runs leave no more memory in use than five', async () => {
    const session = await page.context().newCDPSession(page);
    const inUse = async (): Promise<number> => {
      await session.send('HeapProfiler.collectGarbage');
      return (await session.send('Runtime.getHeapUsage')).usedSize;
    };
    const runs = (count: number) => sim.evaluate((one, times) => {
      const seed = one.shadowRoot!.querySelector<HTMLInputElement>('.more input[inputmode]')!;
      for (let i = 0; i < times; i++) {
        seed.value = String(Number(seed.value) + 1);
        seed.dispatchEvent(new Event('change', { bubbles: true }));
        (one as GossipSim).seek(20);
      }
    }, count);
    await runs(5);
    const early = await inUse();
    await runs(20);
    expect((await inUse()) - early).toBeLessThan(1_000_000);
    await session.detach();
  });

  test('shows where the focus is, and is no application', async () => {
    // From now on the focus is moved by keys, as far as the browser knows.
    await page.keyboard.press('Tab');
    const outlines = await ask((one) => [...one.shadowRoot!.querySelectorAll<HTMLElement>('button, select, input')].filter((control) => control.checkVisibility()).map((control) => {
      control.focus();
      return `${String(control.matches(':focus-visible'))} ${getComputedStyle(control).outlineStyle}`;
    }));
    expect(outlines.length).toBeGreaterThanOrEqual(15);
    expect(new Set(outlines)).toEqual(new Set(['true solid']));
    expect(await page.evaluate(() => document.querySelectorAll('[role=application]').length)).toBe(0);
    expect(await sim.locator('[role=application]').count()).toBe(0);
  });
});

describe.skipIf(SKIP)('a picture of who is believed dead', () => {
  at('?step=5&nodes=24&seed=2&kill=17@3');
  beforeAll(() => page.keyboard.press('m'));

  test('kills the node that was clicked, in the next round, and revives it by keyboard', async () => {
    await sim.getByLabel('On click').selectOption('kill');
    await ask((one) => one.seek(6));
    await clickNode(page, sim, 4);
    expect(await ask((one) => one.scenario!.faults.at(-1))).toEqual({ type: 'crash', node: 4, at: 7 });
    await ask((one) => one.seek(9));
    await press('Kill or revive');
    expect(await ask((one) => one.scenario!.faults.at(-1))).toEqual({ type: 'recover', node: 4, at: 10 });
  });

  test('draws the ring around a chosen node whole, wherever it stands', async () => {
    for (const node of [0, 6, 12, 18]) {
      await sim.getByRole('textbox', { name: 'Node' }).fill(String(node));
      const edge = await ask((one) => {
        const { width, height } = one.shadowRoot!.querySelector('canvas')!;
        const { data } = one.shadowRoot!.querySelector('canvas')!.getContext('2d')!.getImageData(0, 0, width, height);
        const drawn = (x: number, y: number): boolean => data[4 * (y * width + x) + 3]! > 0;
        return [...Array(width).keys()].some((x) => drawn(x, 0) || drawn(x, height - 1)) || [...Array(height).keys()].some((y) => drawn(0, y) || drawn(width - 1, y));
      });
      expect(edge, `node ${node}`).toBe(false);
    }
  });
});

/** Brings all pictures back that were used, and takes the focus from whatever has it. Runs in the page. */
async function resetAll(): Promise<void> {
  for (const one of document.querySelectorAll<GossipSim>('gossip-sim:not([bare])')) {
    if (one.state?.touched !== true) continue;
    one.pause();
    [...one.shadowRoot!.querySelectorAll('button')].find(({ textContent }) => textContent === 'Reset')!.click();
    await one.ready;
    (one.shadowRoot!.activeElement as HTMLElement | null)?.blur();
  }
}

/** Clicks where a node of a ring is drawn. */
async function clickNode(page: Page, sim: Locator, node: number): Promise<void> {
  const { x, y } = await placeOf(sim, node);
  await page.mouse.click(x, y);
}

async function placeOf(sim: Locator, node: number): Promise<{ x: number; y: number }> {
  const box = (await sim.locator('.network canvas').boundingBox())!;
  const nodes = await sim.evaluate((one) => (one as GossipSim).scenario!.nodes);
  const angle = (node / nodes) * 2 * Math.PI - Math.PI / 2;
  const radius = Math.min(box.width, box.height) / 2 - 24;
  return { x: box.x + box.width / 2 + Math.cos(angle) * radius, y: box.y + box.height / 2 + Math.sin(angle) * radius };
}
