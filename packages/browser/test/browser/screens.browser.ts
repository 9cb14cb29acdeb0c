/** Visits every page and dialog that the course lists, at each common size, and checks that it can be read and used. */
import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { isDecision } from '../../../../src/course/claims/decision.ts';
import { COURSE_STEPS, REQUIRED_STEPS, stepAt } from '../../../../src/course/content/course-steps.ts';
import { decisionsOf, experimentsOf } from '../../../../src/course/content/experiments.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { parseTour, TOUR_FILE } from '../../../canvas/runs.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import {
  deadFields,
  hiddenMainButton,
  resize,
  SCREEN_SIZES,
  unreadableText,
  WIDE_FONT,
} from '../../../classroom/test/browser/readability.ts';
import { Handout } from '../../../publishing/handout/handout.ts';
import { articlesIn } from '../../build/content.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode, seedStorage } from './support.ts';

/** Code and tables of figures scroll sideways, and a bar shortens its title with an ellipsis. */
const SCROLLING = 'pre, .cm-editor, .figures, .prose table, .sequence, .bar, #panes, #skip, select';
/** A lesson is read from top to bottom, and the buttons of a figure are not the page's. */
const READING = '#lesson .prose:not(.investigation), .run';

const url = inject('lightPage');
const browser = await launch();
afterAll(() => browser.close());

/** The learner has written `solved`. */
async function open(hash: string, solved: readonly Step[] = []): Promise<Page> {
  const page = await browser.newPage({ viewport: SCREEN_SIZES.at(-1)!, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  const sourceOf = (step: Step) => `${styledSolution(ROOT, step, 'plain') ?? solutionOf(ROOT, step)}// Mine.\n`;
  const work = solved.map((step) => [`steps/${fileOf(step)}`, { source: sourceOf(step) }]);
  await seedStorage(page, url, Object.fromEntries(work));
  await page.goto(url + hash);
  await page.addStyleTag({ content: WIDE_FONT });
  return page;
}

/** Checks the open dialog, or else the whole window. It ends at the size that it began with. */
async function check(page: Page, screen: string): Promise<void> {
  const root = (await page.isVisible('#dialog')) ? '#dialog' : 'body';
  const faults = [];
  for (const size of SCREEN_SIZES) {
    await resize(page, size);
    const found = [
      ...(await page.evaluate(unreadableText, { root, exempt: SCROLLING })),
      ...(await page.evaluate(hiddenMainButton, { root, exempt: READING })),
    ];
    faults.push(...found.map((fault) => `${size.width}x${size.height}: ${fault}`));
  }
  expect.soft([...faults, ...(await deadFields(page, root))], screen).toEqual([]);
}

function skipToTask(page: Page): Promise<void> {
  return page
    .locator('#guide')
    .getByText(/^(Skip to the task|Your turn)$/)
    .first()
    .click();
}

async function checkDialog(page: Page, screen: string): Promise<void> {
  await page.waitForSelector('#dialog[open]:not(:has-text("To cancel, close this dialog"))');
  await check(page, screen);
  await page.click('#dialog form[method=dialog] button');
}

test('the first screen, as it opens and with every control in use', async () => {
  const page = await open('#home');
  await check(page, 'opening');
  await page.click('#demo >> text=Show all controls');
  await page.click('#demo [role=switch]');
  await page.click('#demo .cut');
  await page.click('#demo canvas');
  await expectText(page, '#demo tbody', 'a cut');
  await page.click('#demo .pause');
  await check(page, 'with repair and a cut');
});

test('every screen of the tour', async () => {
  const page = await open('#1?watch');
  for (const { chapter, name } of parseTour(readText(ROOT, TOUR_FILE), decisionsOf(ROOT))) {
    await page.goto(`${url}#${chapter.step}?watch=${name}`);
    await page.waitForSelector('#tour:not([data-state=loading])');
    await check(page, name);
  }
});

test.each(COURSE_STEPS)('step $number before it is begun, with each of its panels', async (step) => {
  const page = await open(`#${step.number}`, COURSE_STEPS.slice(0, COURSE_STEPS.indexOf(step)));
  await page.waitForSelector('#tests > *');
  await check(page, 'opening');
  await skipToTask(page);
  for (const tab of await page.locator('button[data-panel]:not([data-panel=tests]):visible').all()) {
    await tab.click();
    await page.waitForSelector('#simulation[aria-busy=true]', { state: 'hidden' });
    await check(page, await tab.innerText());
  }
});

test('a step whose code is wrong, throws, never returns or does not parse', async () => {
  const step = stepAt(3);
  const page = await open('#3', [1, 2].map(stepAt));
  await skipToTask(page);
  const mistakes = [
    ['return update.writer < current.writer;', 'returned false'],
    ['return update.writer.id.length > current.writer;', 'TypeError'],
    ['while (true) {}', 'infinite loop'],
    ['return (update.writer > current.writer;', 'does not compile'],
  ] as const;
  for (const [line, message] of mistakes) {
    await replaceCode(page, solutionOf(ROOT, step).replace('return update.writer > current.writer;', line));
    await expectText(page, '#tests', message);
    await check(page, line);
  }
});

test.each(REQUIRED_STEPS)('step $number once it passes, with each of its experiments', async (step) => {
  const page = await open(`#${step.number}`, COURSE_STEPS.slice(0, COURSE_STEPS.indexOf(step) + 1));
  const unvisited = new Set(experimentsOf(ROOT, step));
  await page.waitForSelector('#tests .success');
  await check(page, 'run');
  await page.locator('#tests .success').evaluate((pass) => pass.querySelector<HTMLElement>('button.link')?.click());
  while (true) {
    const heading = await page.locator('#guide :is(.decision, .experiment) > p > strong').allInnerTexts();
    const experiment = [...unvisited].find(({ title }) => heading.join().toLowerCase().includes(title.toLowerCase()));
    if (experiment !== undefined) {
      unvisited.delete(experiment);
      await check(page, experiment.title);
      if (isDecision(experiment)) {
        const index = experiment.options.findIndex(({ value }) => value === experiment.answer);
        await page.locator('#guide .decision tr:has(th[scope=row])').nth(index).click();
        await expectText(page, '#guide .decision', 'This meets the goals');
      } else {
        await page.click('#guide .answers button');
        await expectText(page, '#guide .conclusion', experiment.question.because);
      }
    }
    await check(page, experiment === undefined ? 'takeaway' : `${experiment.title}, answered`);
    const titles = [...unvisited].map(({ title }) => title);
    const onward = page.locator('#tests .success button', {
      hasText: new RegExp(['See the takeaway', ...titles].join('|'), 'i'),
    });
    if ((await onward.count()) === 0) break;
    await onward.first().click();
  }
  expect([...unvisited].map(({ title }) => title)).toEqual([]);
  if (!(await page.isVisible('#tests .success button.primary'))) return;
  await page.click('#tests .success button.primary');
  if (step === REQUIRED_STEPS.at(-1)) {
    await expectText(page, '#guide .bad-day', 'No comparison');
    await check(page, 'ending');
    await page.click('#tests .success button.primary');
  }
  await check(page, 'the page after the step');
});

test('the menus, and every dialog that they open', async () => {
  const page = await open('#1', COURSE_STEPS);
  await page.waitForSelector('#steps :text("Export your library")', { state: 'attached' });
  await expect.poll(() => page.textContent('#steps')).not.toContain('not tested');
  await page.click('#menu');
  await check(page, 'list of steps');
  await page.keyboard.press('Escape');
  for (const title of await page
    .locator('#steps > button')
    .evaluateAll((rows) => rows.map((row) => row.firstChild!.textContent))) {
    await choose(page, `#steps > button:has-text("${title}")`);
    await checkDialog(page, String(title));
  }
  await choose(page, '#reset');
  await page.click('#dialog .primary');
  // These three act at once, and Import opens the system's own dialog.
  const entries = '#actions button:not(#theme, #go-home, #save-page, #import)';
  for (const title of await page.locator(entries).allTextContents()) {
    await choose(page, `#actions button:text-is("${title}")`);
    await checkDialog(page, title);
  }
});

test.each(articlesIn(new Handout(ROOT)))('$id, from its evidence to a remedy', async ({ id, incident }) => {
  const page = await open(`#${id}`);
  await page.waitForSelector('#lesson form');
  await check(page, 'diagnosis');
  const { culprit = 'none', causes } = incident!.diagnosis!;
  await page.selectOption('#lesson form select', String(culprit));
  await page.getByLabel(causes.find(({ isRight }) => isRight)!.text).check();
  await page.click('#lesson form .primary');
  await page.waitForSelector('#lesson h3.good');
  // A follow-up question comes before the remedies. Its answers are tried in turn.
  for (let choice = 0; !(await page.isVisible('#lesson .figures')); choice++) {
    await check(page, 'follow-up');
    await page.locator('#lesson [name=choice]').nth(choice).check();
    await page.click('#lesson form .primary');
    await page.waitForSelector('#lesson .simulating', { state: 'detached' });
  }
  await page.locator('#lesson .figures tr:last-child button').click();
  await page.waitForSelector('#lesson >> text=Watch this run');
  await check(page, 'remedy');
});
