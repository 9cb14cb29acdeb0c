/** A learner writes each step, presses only the next action, and chooses where asked. */
import { exec } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, inject, test } from 'vitest';
import { isDecision } from '../../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../../src/course/content/experiments.ts';
import { REQUIRED_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { takeawayOf } from '../../../../src/course/content/takeaways.ts';
import { alternativesOf } from '../../../../src/course/content/variants.ts';
import { isRequired } from '../../../../src/learner/model/flow.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { axeIn, faultsIn } from '../../../classroom/test/browser/axe.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { unzip } from '../../../../test/unit/support/unzip.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { installOffline } from '../../../library/export/offline-install.ts';

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
afterAll(() => browser.close());

/** Presses the result's primary action, once it has this label. */
function goOn(label: string): Promise<void> {
  return page.click(`#tests .success .primary:has-text("${label}")`);
}

async function decide(step: Step): Promise<void> {
  const experiments = experimentsOf(ROOT, step);
  const decisions = experiments.filter(isDecision);
  const ordered = [...new Set([...decisions.slice(0, 1), ...experiments])];
  for (const [index, experiment] of ordered.slice(0, ordered.findLastIndex(isRequired) + 1).entries()) {
    if (index > 0) await goOn(experiment.title);
    if (!isDecision(experiment)) {
      await page.click('#guide .answers button');
      await expectText(page, '#guide .conclusion', experiment.question.because);
      continue;
    }
    const { options, answer } = experiment;
    const rows = page.locator('#guide .decision tr:has(th[scope=row])');
    await rows.first().waitFor();
    expect(await page.locator('#tests .success .primary').count()).toBe(0);
    await rows.nth(options.findIndex(({ value }) => value === answer)).click();
    await expectText(page, '#guide .decision', 'This meets the goals');
  }
  if (decisions.length > 0) await goOn('See the takeaway');
}

test('the next action leads through every decision, the findings and an incident, to the library', async () => {
  await page.goto(`${inject('page')}#1`);
  for (const step of REQUIRED_STEPS) {
    await expectText(page, '#filename', step.folder);
    await replaceCode(page, alternativesOf(ROOT, step)[0]!.source!);
    await decide(step);
    await expectText(page, '#tests .takeaway', takeawayOf(ROOT, step)!.headline);
    expect(await page.innerText('main')).not.toMatch(/[Ss]tep (09|10)/);
    await goOn('');
    if (step.endsCore) await page.click('#guide .summary .primary');
  }
  await expectText(page, '#guide .bad-day', 'Gain: The update reached every node');
  await page.getByLabel('Nodes', { exact: true }).fill('20');
  await page.click('#guide button:text("Run again")');
  await expectText(page, '#guide .days [aria-current]', 'of 20');
  expect(await page.locator('#guide .days [scope=row] div').allInnerTexts()).toEqual([
    'Untuned',
    'Yours',
    'Untuned, 20 nodes',
    'Yours, 20 nodes',
  ]);
  await goOn('See your findings');
  await expectText(page, '#guide .findings', 'The fanout: fanout 3');
  await page.click('#guide .findings .primary');

  await page.selectOption('#lesson form select', '7');
  await page.locator('#lesson [name=choice]').nth(2).check();
  await page.click('#lesson form .primary');
  await page.click('#lesson .primary:text("Go on to your library")');
  await expectText(page, '#dialog .offers', 'step 10');
});

test("the download is a running library with the learner's code and settings", async () => {
  const [download] = await Promise.all([page.waitForEvent('download'), page.click('text=Download your library')]);
  const folder = temporaryFolder();
  unzip(await download.path(), folder);
  const library = join(folder, 'my-gossip');
  expect(readText(library, `steps/${fileOf(REQUIRED_STEPS[5]!)}`)).toBe(
    alternativesOf(ROOT, REQUIRED_STEPS[5]!)[0]!.source,
  );
  expect(readText(library, 'README.md')).toMatch(/I wrote the protocol[^]*^\| Tuned: fanout 3, k = 4/m);
  expect(await page.innerText('#dialog pre')).toBe('cd my-gossip\nnpm install\nnpm start');
  // This stands in for `npm install`, which needs a registry.
  expect(await installOffline(library)).toBe(true);
  const { stdout } = await promisify(exec)('npm start', { cwd: library });
  expect(readText(library, 'dist/settings.js')).toMatch(/fanout: 3,[^]*suspicionTimeout: 9000,/);
  expect(stdout).toMatch(/dead +dead +killed +dead +dead/);
  await page.keyboard.press('Escape');
});

test('a typo stops the download, and a failing step costs only itself', async () => {
  const source = alternativesOf(ROOT, REQUIRED_STEPS[0]!)[0]!.source!;
  await page.goto(`${inject('page')}#1`);
  await expectText(page, '#filename', REQUIRED_STEPS[0]!.folder);
  for (const [code, message] of [
    [`${source}const oops = ;`, 'step 01 has a syntax error'],
    ['export const selectPeers = () => [];', 'It has the reference solution for step 01.'],
  ] as const) {
    await replaceCode(page, code);
    await choose(page, '#steps :text("Export your library")');
    await page.click('text=Download your library');
    await expectText(page, '#dialog', message);
    await page.keyboard.press('Escape');
  }
  await replaceCode(page, source);
  await expectText(page, '#tests', 'Step 1 is done');
  // The last test needs to know again that step 02 passes.
  await page.goto(`${inject('page')}#2`);
  await expectText(page, '#tests', 'Step 2 is done');
});

test('the map has what the learner chose, and opens a decision over the page that they are on', async () => {
  await page.goto(`${inject('page')}#3`);
  await expectText(page, '#steps :has-text("Decide the fanout")', 'fanout 3');
  await expectText(page, '#steps :has-text("Incident 1")', 'diagnosed');
  await page.click('#menu');
  await axeIn(page);
  expect(await faultsIn(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await choose(page, '#steps :text("Decide the fanout")');
  await expectText(page, '#dialog .decision', 'This meets the goals');
  expect(new URL(page.url()).hash).toBe('#3');
});
