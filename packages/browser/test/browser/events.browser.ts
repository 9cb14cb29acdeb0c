import { afterAll, expect, inject, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { axeIn, contrastIn, faultsIn } from '../../../classroom/test/browser/axe.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';

const url = inject('lightPage');
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
const errors: string[] = [];
page.on('pageerror', ({ message }) => errors.push(message));
afterAll(async () => {
  await browser.close();
  expect(errors).toEqual([]);
});

const SOLUTION = solutionOf(ROOT, ALL_STEPS[3]!);
const NO_RESET = SOLUTION.replace('rumor.unnecessary = 0;', "console.log('<i>useful</i>');");
const CURRENT = '.dock:visible li[aria-current]';
const markedLines = async () => (await page.locator('.cm-executed').allTextContents()).join('\n');

test('a failure leads to the source of its test', async () => {
  await page.goto(`${url}#4`);
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await replaceCode(page, NO_RESET);
  await expectText(page, '.failure', 'resets the counter');
  await page.click('text=Read this test');
  const source = await page.innerText('dialog .current');
  expect(source.trim()).toMatch(/^test\('resets the counter[^]*receive\(2, useful\)[^]*toBe\(false\);\n\}\);$/);
  const { y, height } = (await page.locator('dialog .current').boundingBox())!;
  expect([y > 0, y + height < 650]).toEqual([true, true]);
  await page.keyboard.press('Escape');
});

test('a failing test opens at its last event, and the editor marks the lines that ran', async () => {
  expect(await page.innerText('#tests > pre')).toBe('<i>useful</i>');
  await page.click('text=Show events');
  await expectText(page, CURRENT, 'hot[color] removed');
  await expect.poll(markedLines).toContain('else if (this.losesInterest(rumor))');
  await expectText(page, '#failure-events .expected', 'Expected');
  await page.keyboard.press('ArrowUp');
  await expectText(page, '#failure-events ol', 'hot[color] removed');
  await expectText(page, CURRENT, 'printed: <i>useful</i>');
  expect(await markedLines()).toContain('if (feedback.news)');
  expect(await markedLines()).not.toContain('else if');
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
});

test('an edit keeps the event and the filter, and marks the events as old until the code runs', async () => {
  await page.selectOption('#failure-events select', 'message feedback');
  await replaceCode(page, `${NO_RESET}(`);
  await expectText(page, '#status', 'cannot run');
  expect(await page.isVisible('#failure-events.outdated')).toBe(true);
  await replaceCode(page, NO_RESET.replace('useful</i>', 'again</i>'));
  await expectText(page, CURRENT, 'printed: <i>again</i>');
  expect(await page.textContent('#failure-events ol')).not.toContain('created');
});

test('a counterexample has events too', async () => {
  await page.click('#tests .play:has-text("hunt")');
  await page.click('#lab-results >> text=Show events');
  await expectText(page, CURRENT, 'feedback from');
  await expect.poll(markedLines).toContain('feedback.news');
  await expectText(page, '#failure-events .expected:visible', 'Expected it stays hot');
  const violation = (await page.locator('.violation').boundingBox())!;
  expect(violation.y + violation.height).toBeLessThanOrEqual(650);
});

test('fixing a counterexample shows the pass', async () => {
  await replaceCode(page, SOLUTION);
  await expectText(page, '#tests:visible', 'Step 4 is done');
  await page.waitForSelector('#guide .run:not(.spread) .author.learner');
  expect(await page.isVisible('#events-tab')).toBe(false);
});

test('if a test still fails, fixing a counterexample shows the new search result', async () => {
  await replaceCode(page, NO_RESET.replace('else if (this.losesInterest(rumor))', 'if (rumor.update)'));
  await page.waitForSelector('.failure');
  await page.click('[data-panel=lab]');
  // So short a search finds the rumor that cools at once, but not the missing reset.
  await page.fill('#lab-command', 'hunt 4 --states 300');
  await page.keyboard.press('Enter');
  await page.click('#lab-results >> text=Show events');
  await expectText(page, CURRENT, 'feedback from');
  await replaceCode(page, NO_RESET);
  await expectText(page, '#lab-results:visible', 'No bug found');
  await page.waitForSelector('#events-tab', { state: 'hidden' });
  await page.click('[data-panel=tests]');
});

test('the inspector leaves the network and a whole gap in view, and follows a message', async () => {
  await page.goto(`${url}#4?play=4 --k 2 --node 22 --round 5`);
  await expectText(page, CURRENT, 'round starts');
  await page.click('#inspector [aria-label="Next event"]');
  await expectText(page, CURRENT, 'no fields changed');
  const [network, inspector, editor] = await Promise.all(
    ['#simulation .network', '#inspector', '#editor'].map(async (each) => (await page.locator(each).boundingBox())!),
  );
  expect(network!.y + network!.height).toBeLessThanOrEqual(inspector!.y);
  // Eleven lines of code, above a failure whose "given" lists six events.
  expect(editor!.height).toBeGreaterThan(230);
  await page.click('text=Go to sender');
  await expectText(page, '#node-title', 'Node 33');
  await expectText(page, CURRENT, 'push from 22');
  await page.click('#inspector :text-is("Return")');
  await expectText(page, '#node-title', 'Node 22');
  await page.click('#node-state :text-is("Why?")');
  await expectText(page, '#node-state .path', '0 → 22');
});

test('an edit keeps the node and the event, even through code that does not compile', async () => {
  await replaceCode(page, `${SOLUTION}(`);
  await page.waitForSelector('#inspector.outdated');
  await replaceCode(page, SOLUTION);
  await expectText(page, CURRENT, 'hot[rumor].unnecessary 1 → 0');
  await page.click('#deselect');
  expect(await markedLines()).toBe('');
});

test('an unwritten gap is not marked as run', async () => {
  const todo = "throw new Error('TODO step 04: handle feedback');";
  const source = fillGaps(SOLUTION, ({ lines }) => (lines.join().includes('feedback.news') ? [todo] : [...lines]));
  await replaceCode(page, source);
  await page.goto(`${url}#4?play=4 --k 2 --round 5 --node 22`);
  await expectText(page, '#simulation .author', 'open gaps');
  await page.selectOption('#inspector select', 'message feedback');
  await page.click('#inspector li:has-text("feedback from 33")');
  const ranges = await page.locator(`${CURRENT} [aria-label^="Show line"]`).allTextContents();
  const executed = ranges.flatMap((range) => {
    const [first, last = first] = range.split('–').map(Number);
    return source.split('\n').slice(first! - 1, last);
  });
  expect(executed.join()).toContain('this.judge(');
  expect(executed.join()).not.toContain('TODO');
});

test('reference code is never stopped by the clock', async () => {
  const slow = await browser.newPage({ reducedMotion: 'reduce' });
  // Once the reference runs, any time limit that the page sets expires at once, as on a very slow machine.
  await slow.addInitScript(`{
    const { setTimeout } = window;
    let isTrusted = false;
    window.Worker = class extends Worker {
      constructor(url) {
        super(url);
        this.addEventListener('message', ({ data: { kind } }) => {
          isTrusted = kind === 'trusted' || (isTrusted && kind === 'heartbeat');
        });
      }
    };
    window.setTimeout = (then, delay, ...rest) => setTimeout(then, isTrusted && delay === 1000 ? 0 : delay, ...rest);
  }`);
  await slow.goto(`${inject('lightPage')}#5?play=5 --round 3`);
  await expectText(slow, '#simulation .round', 'Round 3 of');
  await slow.close();
});
