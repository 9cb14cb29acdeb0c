/** What earlier releases of the page really stored opens whole. See test/stored/README.md. */
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { commitsOf, storedText } from '../../../../test/stored/archives.ts';
import {
  ANSWER,
  ATTEMPT,
  choiceIn,
  CLUSTER_NODES,
  FIRST_STEP,
  HALF_DONE,
  RUN_FLAGS,
  SECOND_STEP,
  THIRD_STEP,
} from '../../../../test/stored/work.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, seedStorage } from './support.ts';

const browser = await launch();
afterAll(() => browser.close());

const having = (name: string) => commitsOf('browser').filter((commit) => storedText('browser', commit, name));

async function newPage() {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  return page;
}

async function expectWork(page: Page, { hasTheme } = { hasTheme: true }) {
  const workOn = (file: string) => page.evaluate((key) => JSON.parse(localStorage[key]).value, `rumor-has-it:${file}`);
  await expectText(page, '.cm-content', HALF_DONE);
  await page.locator('#steps a.done[href="#1"]').waitFor({ state: 'attached' });
  expect(await page.locator('html.dark').count()).toBe(hasTheme ? 1 : 0);
  expect((await workOn(FIRST_STEP)).source).toContain(ANSWER);
  expect((await workOn(THIRD_STEP)).source).toContain(HALF_DONE);
  expect(await workOn(SECOND_STEP)).toMatchObject({ caughtUp: true, attempt: expect.stringContaining(ATTEMPT) });

  await choose(page, '#undo');
  await page.click('.backups .row:has-text("catch-up") button');
  await expect.poll(async () => (await workOn(SECOND_STEP)).source).toContain(ATTEMPT);
  expect(await page.textContent('#warning')).toBe('');
}

test.each(having('storage.json'))('the storage of %s has its work, results and backups', async (commit) => {
  const page = await newPage();
  await seedStorage(page, inject('lightPage'), {});
  const items = JSON.parse(storedText('browser', commit, 'storage.json')!);
  await page.evaluate((stored) => void Object.assign(localStorage, stored), items);
  await page.goto(`${inject('lightPage')}#3`);
  await expectWork(page);
});

/** A saved page carries its own program, so only its data can meet a later one. Returns the page's URL. */
function pageWith(json: string, name: string): string {
  const file = new URL(`${name}.html`, inject('lightPage'));
  const data = `<script type="application/json" id="saved-work">${json}</script>`;
  const html = readFileSync(new URL(inject('lightPage')), 'utf8');
  writeFileSync(
    file,
    html.replace('</head>', () => `${data}</head>`),
  );
  return file.href;
}

test.each(having('saved-work.json'))('the work in a page that %s saved is restored', async (commit) => {
  const json = storedText('browser', commit, 'saved-work.json')!;
  const page = await newPage();
  await page.goto(`${pageWith(json, `saved-${commit}`)}#3`);
  // Since 0.7.0, a saved page leaves the theme behind.
  await expectWork(page, { hasTheme: json.includes('"dark"') });
});

test.each(commitsOf('browser-findings').flatMap((commit) => ['storage', 'saved-work'].map((name) => [name, commit])))(
  'the %s of %s has its decision, estimate, incident and rows',
  async (name, commit) => {
    const page = await newPage();
    const json = storedText('browser-findings', commit, `${name}.json`)!;
    const url = name === 'storage' ? inject('lightPage') : pageWith(json, `findings-${commit}`);
    await seedStorage(page, url, {});
    if (name === 'storage') await page.evaluate((stored) => void Object.assign(localStorage, stored), JSON.parse(json));
    await page.goto(`${url}#home`);
    await expect.poll(() => page.locator('#demo tbody tr:not(.running)').count()).toBe(2);
    await page.goto(`${url}#8`);
    await choose(page, '#steps :text("Your findings")');
    await expectText(page, '#dialog .findings', `How long to remember the dead: ${choiceIn(commit)}`);
    await expectText(page, '.cluster-size', `With ${CLUSTER_NODES} nodes`);
    await page.goto(`${url}#incidents/1-bad-routes`);
    await expectText(page, '#lesson tr:has-text("c) Restart all")', 'fixed');
    expect(await page.textContent('#warning')).toBe('');
  },
);

const links = new Set(having('link.txt').map((commit) => storedText('browser', commit, 'link.txt')!));

test.each([...links])('the link %s opens its run', async (link) => {
  const page = await newPage();
  await page.goto(inject('lightPage') + link);
  await expect.poll(() => page.inputValue('#flags')).toBe(RUN_FLAGS);
  // Each of its 17 nodes picks 2 peers in each of 20 rounds.
  await expectText(page, '#run', '680 sent');
});
