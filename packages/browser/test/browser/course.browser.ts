import { mkdtempSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { fillGaps, starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS, REQUIRED_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import {
  buildInto,
  choose,
  contentsOf,
  launch,
  seedStorage,
  withoutLanguageService,
  releasedThrough,
} from './support.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-web-'));
const built = await buildInto(folder, releasedThrough(2));
const url = withoutLanguageService(built);
const browser = await launch();
afterAll(async () => {
  await browser.close();
  removeFolder(folder);
});

const path = (step: number): string => `steps/${fileOf(ALL_STEPS[step - 1]!)}`;
const solution = (step: number): string => solutionOf(ROOT, ALL_STEPS[step - 1]!);
const ATTEMPT = fillGaps(solution(1), () => ['  return members.filter((id) => id !== self).slice(0, fanout);']);

async function openWith(stored: Record<string, unknown>): Promise<Page> {
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  onTestFinished(() => context.close());
  const page = await context.newPage();
  await seedStorage(page, url, stored);
  await page.goto(`${url}#1`);
  return page;
}

function savedSource(page: Page, step: number): Promise<string> {
  return page.evaluate((key) => JSON.parse(localStorage[`rumor-has-it:${key}`]).value.source, path(step));
}

test('the page is at most 10 MB with recordings in place of solutions', () => {
  expect(statSync(new URL(built)).size).toBeLessThanOrEqual(10e6);
});

test('the tour plays the recordings of withheld steps, and its playground a stand-in', async () => {
  const page = await openWith({});
  await page.goto(`${url}#6?watch=slow-7&choice=9000`);
  await expectText(page, '#tour-verdict', 'This meets the goals');
  await page.goto(`${url}#7?watch=takeaways-3`);
  await expectText(page, '#tour .legend', 'pizza');
  await page.goto(`${url}#7?watch=finale-2`);
  await expectText(page, '#tour-result', '97 of 97');
  await page.click('#tour-next');
  await page.click('#tour-write');
  await expectText(page, '#guide .waiting .primary', 'Go to step 1');
});

test("the editor's playground says that a stand-in runs in place of an unstarted, withheld step", async () => {
  const page = await openWith({});
  await page.goto(`${url}#5`);
  await expectText(page, '#filename', '05-failure');
  await page.click('[data-panel=playground]');
  await expectText(page, '#playground-code', 'A simpler protocol, until you start step 05');
  await page.click('#playground .cluster canvas');
  await expectText(page, '#playground .narration', 'spreads');
});

test('a correction of one operator reaches a begun step, and can be undone', async () => {
  const withBug = (code: string): string => code.replace(/^( +if \(.*)===/m, '$1!==');
  const starter = starterOf(solution(5), 5);
  const begin = (code: string): string => fillGaps(code, () => ['    return [];']);
  const source = begin(withBug(starter));
  const page = await openWith({ 'starters:5': [withBug(starter)], [path(5)]: { source, caughtUp: false } });
  await page.click('#update button');
  await expectText(page, 'dialog', 'Updated failure-detection.ts');
  expect(await savedSource(page, 5)).toBe(begin(starter));
  await page.reload();
  expect(await page.textContent('#update')).toBe('');
  await choose(page, '#undo');
  await page.click('.backups .row:has-text("Before update") button');
  expect(await savedSource(page, 5)).toBe(source);
});

test('a correction that would break the step is not applied', async () => {
  const withHelper = (code: string): string => `${code}\nexport const removedHelper = [1, 2, 3];\n`;
  const source = withHelper(fillGaps(solution(1), () => ['  return removedHelper;']));
  const page = await openWith({
    'starters:1': [withHelper(starterOf(solution(1), 1))],
    [path(1)]: { source, caughtUp: false },
  });
  await page.click('#update button');
  await expectText(page, 'dialog', 'select-peers.ts was not changed');
  expect(await savedSource(page, 1)).toBe(source);
});

test('no library is made while a withheld step does not pass', async () => {
  const page = await openWith({});
  await choose(page, '#steps :text("Export your library")');
  await page.click('text=Download your library');
  await expectText(page, '#dialog', 'not saved: step 03 does not pass, and its solution is not released');
});

test('Catch up names the withheld step that fails, not an earlier one that passes', async () => {
  const page = await openWith(Object.fromEntries([1, 2, 3].map((step) => [path(step), { source: solution(step) }])));
  await page.goto(`${url}#4`);
  await expectText(page, '#filename', 'rumor-decay');
  await choose(page, '#catch-up');
  await expectText(page, 'dialog', 'The solution to step 4 is not released');
});

test("Download previews the grader's points, and says which step is waiting", async () => {
  const page = await openWith({
    [path(1)]: { source: solution(1), caughtUp: true, attempt: ATTEMPT },
    [path(2)]: {
      source: fillGaps(solution(2), (_, gap) => (gap === 1 ? ['if (event) {'] : undefined)),
      caughtUp: false,
    },
    [path(3)]: { source: `${starterOf(solution(3), 3, 1)}function helper(`, caughtUp: false },
    [path(4)]: { source: solution(4), caughtUp: false },
  });
  await choose(page, '#download');
  await expectText(page, 'dialog', `Total: at least 13.8 of ${10 * REQUIRED_STEPS.length} points`);
  await expectText(page, 'dialog', 'isNewer is written; merge is unwritten (at least 6 of 10 points)');
  await expectText(page, 'dialog', 'push is correct; handle fails (5 of 10 points)');
  expect(await page.innerText('dialog')).toMatch(/01 .*attempt counts \(2.8 of[^]*04 .*waiting.* step 03 passes/);
});

test.each([
  [4, 'rumor-mongering.ts', 'function deliver(from: Node'],
  [7, 'reliable-gossip.ts', 'function expireSuspects('],
])('lesson %i opens %s only once it is released', async (step, name, code) => {
  const page = await openWith({});
  await page.goto(`${url}#${step}`);
  await page.click('[data-panel=lesson]');
  await page.getByText(`${name} (not released yet)`).waitFor();
  expect(contentsOf(built).includes(code)).toBe(false);
  expect(contentsOf(inject('page')).includes(code)).toBe(true);
  await page.goto(`${inject('lightPage')}#${step}`);
  await page.click('[data-panel=lesson]');
  await page.getByRole('button', { name }).click();
  expect(await page.textContent('dialog .source')).toContain(code);
});
