/** Does what follows the code in a release's two editions: decisions, the estimate, an incident and the playground. */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { strToU8 } from 'fflate';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { choose, launch, replaceCode } from '../../../browser/test/browser/support.ts';
import type { Files } from '../../../../test/stored/archives.ts';
import { CHOICE, CLUSTER_NODES, LAST_STEP } from '../../../../test/stored/work.ts';
import type { ReleaseCopy } from './release-copy.ts';
import { escapeRegExp } from '../../../../src/course/content/declared-tests.ts';

export async function recordFindings(copy: ReleaseCopy): Promise<Files> {
  copy.run('catch-up', '8');
  copyFileSync(join(copy.root, LAST_STEP.replace('steps', 'solutions')), join(copy.root, LAST_STEP));
  const watch = copy.terminal('start 8 --no-open');
  await watch.press('', /all \d+ pass/);
  await watch.choose('l', 'Decide how long to remember the dead', /> forever.*[◉✘ox]{20}/);
  for (const label of ['120 rounds', '30 rounds', '10 rounds', CHOICE.label]) {
    await watch.press('\x1b[B', new RegExp(`> ${escapeRegExp(label)}.*[◉✘ox]{20}`));
  }
  await watch.choose('l', 'Your findings', new RegExp(`remember the dead: ${CHOICE.phrase}`));
  await watch.choose('?', 'Size a cluster', /nodes.*:/i);
  await watch.press(`${CLUSTER_NODES}\r`, /writes.*:/i);
  await watch.press('5\r', /kB.*:/i);
  await watch.press('100\r', new RegExp(`With ${CLUSTER_NODES} nodes`));
  await watch.close();
  return copy.collect(LAST_STEP, '.workshop/state.json', '.workshop/record.json');
}

/** Call this once the page is built. */
export async function recordBrowserFindings(copy: ReleaseCopy): Promise<Files> {
  const url = pathToFileURL(join(copy.root, 'dist', 'workshop.html')).href;
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
    page.setDefaultTimeout(120_000);
    await playAndGuess(page, url);
    await decide(page, url, `${copy.read(LAST_STEP.replace('steps', 'solutions'))}// Mine.\n`);
    await investigate(page, url);
    const downloaded = page.waitForEvent('download');
    await choose(page, '#save-page');
    const html = readFileSync(await (await downloaded).path(), 'utf8');
    return {
      'storage.json': strToU8(await page.evaluate(() => JSON.stringify(localStorage))),
      'saved-work.json': strToU8(/<script[^>]* id="saved-work">(\{.*?)<\/script>/.exec(html)![1]!),
    };
  } finally {
    await browser.close();
  }
}

async function playAndGuess(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#home`);
  await page.waitForTimeout(15_000);
  await page.click('#demo .cluster canvas');
  await page.waitForSelector('#demo tbody tr:not(.running):not(:has-text("opening"))', { state: 'attached' });
  await page.click('#demo >> text=Show all controls');
  await page.goto(`${url}#2`);
  await page.click('[data-panel=lesson]');
  for (const group of [0, 1]) await page.check(`#lesson [role=radiogroup] >> nth=${group} >> input >> nth=1`);
  await page.goto(`${url}#1`);
  await page.click('[data-panel=hints]');
  await page.click('#hints button');
}

async function decide(page: Page, url: string, source: string): Promise<void> {
  await page.goto(`${url}#8`);
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await replaceCode(page, source);
  await page.click('#tests button:text("Skip to the decision")');
  await page.waitForSelector('#guide .decision tr:nth-child(2) b.missed');
  await page.click(`#guide .decision tr:has-text("${CHOICE.label}")`);
  await page.waitForSelector('#guide .decision >> text=This meets the goals');
  await page.reload();
  await choose(page, '#steps :text("Your findings")');
  await page.fill('.cluster-size input >> nth=0', String(CLUSTER_NODES));
  await page.click('.cluster-size button');
  await page.waitForSelector(`.cluster-size >> text=With ${CLUSTER_NODES} nodes`);
}

async function investigate(page: Page, url: string): Promise<void> {
  await page.goto(`${url}#incidents/1-bad-routes`);
  await page.check('#lesson :text("It corrupted an update")');
  await page.getByLabel('The faulty node').selectOption('7');
  await page.click('text=Commit to this diagnosis');
  await page.click('#lesson button:text("c) Restart all")');
  await page.waitForSelector('#lesson tr:has-text("c) Restart all"):has-text("fixed")');
}
