import { afterAll, expect, inject, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { Handout } from '../../../publishing/handout/handout.ts';
import { articlesIn } from '../../build/content.ts';
import { expectText } from './expect-text.ts';
import { launch, replaceCode } from './support.ts';

const LAPTOP = { width: 1366, height: 650 };
/** At 200% zoom, the same window has half as many CSS pixels each way. */
const ZOOMED = { width: 683, height: 325 };
const PHONE = { width: 390, height: 664 };
const url = inject('page');
const browser = await launch();
const page = await browser.newPage({ viewport: LAPTOP, reducedMotion: 'reduce' });
afterAll(() => browser.close());

async function resize(size: typeof LAPTOP): Promise<void> {
  await page.setViewportSize(size);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
}

/** Runs in the page. Lists parts that overlap a sibling, or whose content does not fit and cannot be scrolled to. */
function layoutFaults(): string[] {
  const faults: string[] = [];
  const groups = 'body, header, #run, #run :is(.stage, .key, .legend, .transport, .dock, .events, .row, .content)';
  for (const group of document.querySelectorAll(groups)) {
    const parts = [...group.children].filter((part) => part.checkVisibility());
    for (const [index, part] of parts.entries()) {
      const name = part.id || part.className || part.tagName;
      const box = part.getBoundingClientRect();
      const scrolls = getComputedStyle(part).overflowY === 'auto';
      const isTooWide = part.scrollWidth > part.clientWidth + 1 && !(scrolls && part.matches('#evidence *'));
      const spills = isTooWide || (!scrolls && part.scrollHeight > part.clientHeight + 1);
      // The nodes' numbers are in the network's margin.
      if ((spills && name !== 'network') || box.right > innerWidth + 1) faults.push(`${name} is clipped`);
      for (const other of parts.slice(index + 1)) {
        const { left, right, top, bottom } = other.getBoundingClientRect();
        const width = Math.min(right, box.right) - Math.max(left, box.left);
        const height = Math.min(bottom, box.bottom) - Math.max(top, box.top);
        if (width > 1 && height > 1) faults.push(`${name} overlaps ${other.id || other.className}`);
      }
    }
  }
  return faults;
}

/** Runs in the page. Lists what hides the network or its chart. */
function pictureFaults(): string[] {
  const faults: string[] = [];
  const network = document.querySelector('#simulation .network')!.getBoundingClientRect();
  const panel = document.getElementById('simulation')!.getBoundingClientRect();
  const visible = Math.min(network.width, Math.min(network.bottom, panel.bottom) - network.top);
  if (visible < 0.38 * innerHeight) faults.push(`only ${visible} pixels of the network are visible`);
  const chart = document.querySelector('#simulation .chart')!.getBoundingClientRect();
  const hasInspector = document.getElementById('inspector')!.checkVisibility();
  for (const [name, { top, bottom }] of Object.entries(hasInspector ? { network, chart } : {})) {
    if (top < panel.bottom && bottom > panel.bottom + 1) faults.push(`the inspector cuts the ${name}`);
  }
  return faults;
}

/** Runs in the page. Lists what keeps the learner from reading the failure and editing the code, without scrolling. */
function failureFaults(): string[] {
  const box = (selector: string): DOMRect => document.querySelector(selector)!.getBoundingClientRect();
  const hidden = box('.failure :is(dl, .details)').bottom - Math.min(innerHeight, box('#tests').bottom);
  return [
    ...(hidden > 0 ? [`${hidden} pixels of the failure are below the fold`] : []),
    ...(box('#editor').height < 100 ? [`the editor has only ${box('#editor').height} pixels`] : []),
  ];
}

const pages = [
  ...ALL_STEPS.map(({ number, title }) => ({ id: String(number), title, query: '' })),
  // An incident opens on its evidence, but a link to its run opens the picture.
  ...articlesIn(new Handout(ROOT)).map(({ id, title, incident }) => ({
    id,
    title,
    query: `?${new URLSearchParams({ play: `${incident!.run.join(' ')} --code solutions` })}`,
  })),
];

test.each(pages)('nothing overlaps or is clipped in $id', { tags: 'thorough' }, async ({ id, title, query }) => {
  await page.setViewportSize(ZOOMED);
  await page.goto(`${url}#${id}${query}`);
  await expectText(page, '#page-title', title);
  await page.click('button[data-pane=simulation]');
  await page.waitForSelector('#simulation[aria-busy=false] .stage:not(.empty)');
  for (const node of ['', '1']) {
    await page.locator('#node').evaluate((field: HTMLInputElement, value) => {
      field.value = value;
      field.dispatchEvent(new Event('input'));
    }, node);
    if (node !== '') await page.waitForSelector('#inspector li[aria-current]');
    for (const size of [LAPTOP, ZOOMED]) {
      await resize(size);
      const faults = [...(await page.evaluate(layoutFaults)), ...(await page.evaluate(pictureFaults))];
      expect.soft(faults, `node "${node}" at ${size.width}`).toEqual([]);
    }
  }
});

test.each(articlesIn(new Handout(ROOT)))(
  'the evidence of $id fits, and several of its lines are in view',
  { tags: 'thorough' },
  async ({ id, title }) => {
    await page.setViewportSize(ZOOMED);
    await page.goto(`${url}#${id}`);
    await expectText(page, '#page-title', title);
    await page.click('button[data-pane=simulation]');
    for (const view of ['Counters', 'Logs', 'Keys']) {
      await page.click(`#evidence button:text-is("${view}")`);
      for (const size of [LAPTOP, PHONE, ZOOMED]) {
        await resize(size);
        const place = `${view} at ${size.width}`;
        expect.soft(await page.evaluate(layoutFaults), place).toEqual([]);
        const { y, height } = (await page.locator('#evidence :is(pre, .figures)').boundingBox())!;
        expect.soft(y + height, place).toBeLessThanOrEqual(size.height);
        expect.soft(size.height - y, place).toBeGreaterThan(100);
      }
    }
  },
);

test.each([
  ['no-preference', 'Pause'],
  ['reduce', 'Play'],
] as const)('a pass shows its run, and moves no code, with motion set to %s', async (reducedMotion, toggle) => {
  const fresh = await browser.newPage({ viewport: LAPTOP, reducedMotion });
  await fresh.goto(`${url}#1`);
  const layout = async () => Promise.all(['#editor', '#guide'].map((part) => fresh.locator(part).boundingBox()));
  await fresh.waitForSelector('#tests .primary');
  const before = await layout();
  await replaceCode(fresh, mistakesOf(ROOT, ALL_STEPS[0]!)[0]!.source!);
  await fresh.waitForSelector('.failure');
  // The wrong code's run has the same label and button, and stays for a moment after the pass.
  await fresh.waitForSelector('#guide .spread .author.learner');
  expect(await layout()).toEqual(before);
  await replaceCode(fresh, solutionOf(ROOT, ALL_STEPS[0]!));
  expect(await fresh.textContent('#guide .run:not(.spread):has(.author.learner) .toggle')).toBe(toggle);
  expect(await fresh.isVisible('.cm-content:focus')).toBe(true);
  expect(await layout()).toEqual(before);
  await fresh.close();
});

test.each([1, 2, 3, 4])('the task of step %i fits together with its example', async (number) => {
  const fresh = await browser.newPage({ viewport: LAPTOP, reducedMotion: 'reduce' });
  await fresh.goto(inject('lightPage'));
  const solved = ALL_STEPS.slice(0, number - 1).map((each) => [
    `rumor-has-it:steps/${fileOf(each)}`,
    JSON.stringify({ version: 1, value: { source: solutionOf(ROOT, each) } }),
  ]);
  await fresh.evaluate((items) => void Object.assign(localStorage, items), Object.fromEntries(solved));
  await fresh.goto(`${inject('lightPage')}#${number}?task`);
  await fresh.waitForSelector('#guide .example .scene svg');
  const { y, height } = (await fresh.locator('#guide .example figcaption').boundingBox())!;
  expect(y + height).toBeLessThanOrEqual(LAPTOP.height);
  await fresh.close();
});

test.each(ALL_STEPS)(
  'the longest known failure of step $number is readable whole beside every panel',
  { tags: 'thorough' },
  async (step) => {
    const [longest] = mistakesOf(ROOT, step).sort((a, b) => b.reads!.lines.length - a.reads!.lines.length);
    await page.setViewportSize(LAPTOP);
    await page.goto(`${url}#${pages.at(-1)!.id}`);
    await expectText(page, '#page-title', pages.at(-1)!.title);
    await page.evaluate(
      (items) => void Object.assign(localStorage, items),
      Object.fromEntries(
        ALL_STEPS.slice(0, step.number).map((each) => {
          const source = each === step ? longest!.source : solutionOf(ROOT, each);
          return [`rumor-has-it:steps/${fileOf(each)}`, JSON.stringify({ version: 1, value: { source } })];
        }),
      ),
    );
    await page.goto(`${url}#${step.number}`);
    if (/^level [45]/.test(longest!.reads!.lines[0]!)) {
      // The run may already have ended by itself.
      await page.locator('#tests .success').evaluate((pass) => pass.querySelector<HTMLElement>('button.link')?.click());
      await page.click('#tests button:has-text("Go on to level")');
    }
    await expectText(page, '.failure', longest!.reads!.lines[0]!);
    for (const panel of ['guide', 'lesson', 'simulation']) {
      await page.click(`[data-panel=${panel}]`);
      expect.soft(await page.evaluate(failureFaults), panel).toEqual([]);
    }
  },
);
