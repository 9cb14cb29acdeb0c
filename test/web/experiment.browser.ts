import { afterAll, expect, inject, test } from 'vitest';
import { ALL_STEPS } from '../../src/course/content/steps.ts';
import { styledSolution } from '../../src/course/content/variants.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import { axeIn, contrastIn, faultsIn } from '../slides/axe.ts';
import { expectText } from './expect-text.ts';
import { launch, replaceCode } from './support.ts';
import { fillGaps, starterOf } from '../../src/course/content/gaps.ts';

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
afterAll(() => browser.close());

test("a pass offers the lesson's experiment, which reports on the learner's code", async () => {
  const source = styledSolution(ROOT, ALL_STEPS[2]!, 'plain')!;
  await page.goto(`${inject('page')}#3`);
  await page.click('#catch-up');
  await page.click('text=Use the solutions');
  await replaceCode(page, source);
  await page.click('#tests button:has-text("Now break it")');
  expect(await page.innerText('#lesson')).not.toContain('That is a stale read');

  await page.click('.experiment button:has-text("b) reads on the other side")');
  await expectText(page, '.experiment .author', 'Your code');
  await page.click('text=Skip to the result');
  await expectText(page, '.experiment figcaption', '20 of 40 replicas still returned the old value');
  await expectText(page, '.experiment .round', 'Round 29 of');
  await expectText(page, '.experiment', 'You predicted b) reads on the other side. The answer is c) none.');
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);

  // A node that keeps its first value never converges, but the question asked only about the read.
  await replaceCode(page, source.replace('if (isNewer(update, known.get(update.key)))', 'if (!known.has(update.key))'));
  await expectText(page, '.experiment figcaption', '40 of 40 replicas');
  await expectText(page, '.experiment', 'The answer is c) none.');

  await page.click('.experiment figcaption button');
  await expect.poll(() => page.inputValue('#flags')).toContain('--partition 20@14-30');
});

test('a skip counts even before the run has been recorded', async () => {
  await page.goto(`${inject('page')}#2`);
  await expectText(page, '.experiment', 'drop packets');
  await page.locator('.experiment').evaluate((experiment) => {
    experiment.querySelector('button')!.click();
    experiment.querySelector<HTMLElement>('button.link')!.click();
  });
  await page.locator('.experiment .stage:not(.empty)').waitFor();
  expect(await page.innerText('.experiment .sentence')).toContain('All 40 live nodes know the rumor');
  await expectText(page, '.experiment figcaption', 'in 22 rounds. Without loss, it took 13.');
});

test("each of the lesson's questions has its own options", async () => {
  const groups = await page.locator('#lesson [role=radiogroup]').allInnerTexts();
  expect(groups).toEqual([expect.stringContaining('about 18 rounds'), expect.stringContaining('one peer short')]);
});

test('an open gap and a failure each have a close-up', async () => {
  const source = styledSolution(ROOT, ALL_STEPS[1]!, 'plain')!;
  await replaceCode(page, starterOf(source, 2));
  await expectText(page, '.close-up', 'An example of push at work');
  await replaceCode(
    page,
    fillGaps(source, (_, index) => (index === 1 ? ['return [];'] : undefined)),
  );
  await expectText(page, '.close-up', 'sent nothing');
});
