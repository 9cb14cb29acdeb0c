/** Step 08 on a learner's code, from its run to the findings, with a reload after each result. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, inject, test } from 'vitest';
import { CLUSTER_STEP } from '../../../../src/course/content/course-steps.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { axeIn, faultsIn } from '../../../classroom/test/browser/axe.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
afterAll(() => browser.close());
const SOURCE = `${styledSolution(ROOT, CLUSTER_STEP, 'plain') ?? solutionOf(ROOT, CLUSTER_STEP)}// Mine.\n`;

function press(label: string): Promise<void> {
  return page.click(`#tests button:text("${label}")`);
}

test('a wrong join leaves the newcomer outside, below its failing test', async () => {
  await page.goto(`${inject('lightPage')}#8`);
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await replaceCode(page, SOURCE.replace(/seeds\[.*?\]/, 'seeds[0]'));
  await expectText(page, '#guide .spread', 'Here, the first seed is down. Node 7 never joins.');
});

test('the decision and its price outlast a reload and an edit, and the lesson shows the same runs', async () => {
  await replaceCode(page, SOURCE);
  await press('Skip to the decision');
  await page.waitForSelector('#guide .decision tr:nth-child(2) b.missed');
  await page.click('#guide .decision tr:has-text("10 + retries")');
  await expectText(page, '#guide .decision', 'This meets the goals');
  await page.reload();
  await replaceCode(page, `${SOURCE}// Edited.\n`);
  await press('See your decision');
  await expectText(page, '#guide .decision', 'This meets the goals');
  await press('Add a field');
  await press('Deploy in two stages');
  await press('See the takeaway');
  await expectText(page, '#tests .takeaway', 'choosing 10-round retention and retries over unlimited retention');
  await page.click('[data-panel=lesson]');
  const table = page.locator('#lesson .decision').first();
  expect(await table.locator('tr[aria-current]').innerText()).toMatch(/^10 \+ retries\s+20\/20\s/);
});

test('the findings size a cluster, outlast a reload, and can be saved', async () => {
  async function openFindings(): Promise<void> {
    await page.reload();
    await choose(page, '#steps :text("Your findings")');
  }
  await openFindings();
  await expectText(page, '#dialog .findings', 'How long to remember the dead: 10-round retention and retries');
  await page.fill('.cluster-size input >> nth=0', '500');
  await page.click('.cluster-size button');
  await expectText(page, '.cluster-size', 'With 500 nodes and 5 writes per second');
  // Axe takes a link that is scrolled out of view for a skip link.
  await page.locator('#dialog .primary').scrollIntoViewIfNeeded();
  await axeIn(page);
  expect(await faultsIn(page)).toEqual([]);

  await openFindings();
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Save as a file')]);
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/--remember-dead 10 --rejoin-every 10[^]*With 500 nodes/);
});
