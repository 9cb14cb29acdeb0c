/** A learner starts in the browser in class, continues in the terminal at home, and comes back. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { afterAll, expect, inject, onTestFinished, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { decisionsOf } from '../../../../src/course/content/experiments.ts';
import { findingsOf } from '../../../../src/learner/model/findings.ts';
import { activityIn } from '../../../../src/learner/progress/folder-activity.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';

const browser = await launch();
afterAll(() => browser.close());

const own = (number: number) => styledSolution(ROOT, ALL_STEPS[number - 1]!, 'plain')!;
const broken = (number: number) => fillGaps(own(number), () => ['return [] as never;']);
const FANOUT = decisionsOf(ROOT)[2]!;
const WINNER = FANOUT.options.find(({ value }) => value === FANOUT.answer)!.label;
const CANVAS = '#demo .cluster canvas';

async function open(page: Page, number: number): Promise<void> {
  await page.goto(`${inject('lightPage')}#${number}`);
  await expectText(page, '#filename', ALL_STEPS[number - 1]!.file);
}

async function newPage(): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  return page;
}

async function download(page: Page, file: string): Promise<void> {
  await choose(page, '#download');
  await page.fill('dialog input', 'ann');
  const [zip] = await Promise.all([page.waitForEvent('download'), page.click('dialog >> text=Save zip')]);
  await zip.saveAs(file);
}

test('passing versions and decisions travel from the browser to the terminal and back', async () => {
  const page = await newPage();
  for (const number of [1, 2]) {
    await open(page, number);
    await replaceCode(page, own(number));
    await expectText(page, '#tests', `Step ${number} is done`);
  }
  await page.click('[data-panel=lesson]');
  await page.check('#lesson [role=radiogroup] >> nth=1 >> input >> nth=1');
  await page.click(`#lesson .decision tr:has-text("${WINNER}")`);
  await expectText(page, '#lesson .decision', 'This meets the goals');
  await replaceCode(page, broken(2));
  await page.locator('#steps a.open[href="#2"]').waitFor({ state: 'attached' });
  const home = Workshop.fresh();
  const fromClass = join(home.root, 'class.zip');
  await download(page, fromClass);
  const sent = unzipSync(readFileSync(fromClass));
  expect(JSON.parse(strFromU8(sent['learner-record.json']!))).toMatchObject({ guesses: {}, hints: {} });
  expect(JSON.parse(strFromU8(sent['steps/submission.json']!)).version).toBe(1);

  const outcome = () => findingsOf([FANOUT], activityIn(home.root).read(), lookAt(home.root, 'steps'))[0]!.outcome;
  expect(await home.run('update', '--from', fromClass)).toMatchObject({ code: 0, stderr: '' });
  expect(outcome()).toContain(`${WINNER} (out of date`);
  expect((await home.run('undo', '--list')).stdout).toContain('passed-02');
  await home.run('undo', 'passed-02');
  expect([home.read(`steps/${fileOf(ALL_STEPS[1]!)}`), outcome()]).toEqual([own(2), WINNER]);
  home.save(ALL_STEPS[2]!, own(3));
  await home.run('step', '3');
  expect((await home.run('hand-in', 'ann')).stdout).toContain('learner-record.json');

  // The broken step may be an experiment, so it stays until the learner chooses.
  await page.setInputFiles('#file', join(home.root, 'ann.zip'));
  await expectText(page, 'dialog', 'Imported merge.ts');
  await expectText(page, 'dialog', 'Kept push.ts');
  await page.click('text=Replace with the imported code');
  await expect.poll(() => page.locator('#steps .done').count()).toBe(3);
  await page.setInputFiles('#file', join(home.root, 'ann.zip'));
  await expectText(page, 'dialog', 'This browser already has that work');

  const other = await newPage();
  await open(other, 2);
  await other.setInputFiles('#file', join(home.root, 'ann.zip'));
  await expectText(other, 'dialog', 'Import complete');
  await other.keyboard.press('Escape');
  await other.click('[data-panel=lesson]');
  await expectText(other, '#lesson .decision tr[aria-current]', WINNER);
  await expectText(other, '#lesson .decision', 'This meets the goals');

  const gradeWith = async (record: string | undefined) => {
    const { 'learner-record.json': _sent, ...files } = sent;
    home.write('bo.zip', zipSync(record === undefined ? files : { ...files, 'learner-record.json': strToU8(record) }));
    const { submissions } = JSON.parse((await home.run('grade', 'bo.zip', '--steps', '1-2', '--json')).stdout);
    return submissions.map(({ total, note, problem }: Record<string, unknown>) => ({ total, note, problem }));
  };
  const without = await gradeWith(undefined);
  expect(without).toMatchObject([{ total: expect.any(Number), problem: undefined }]);
  for (const record of [strFromU8(sent['learner-record.json']!), own(2), '<script>'.repeat(600_000)]) {
    expect(await gradeWith(record)).toEqual(without);
  }
});

test('a reload keeps the row of a rumor, a second tab follows, and erasing asks first', async () => {
  const context = await browser.newContext({ viewport: { width: 1366, height: 650 } });
  onTestFinished(() => context.close());
  const [page, other] = [await context.newPage(), await context.newPage()];
  const rows = (tab: Page) => tab.locator('#demo tbody tr:not(.running):not(:has-text("opening"))').count();
  for (const tab of [other, page]) await tab.goto(`${inject('lightPage')}#home`);
  await page.click(CANVAS);
  await page.waitForSelector('#demo tbody tr.running', { state: 'attached' });
  await page.reload();
  await expect.poll(() => Promise.all([rows(page), rows(other)])).toEqual([1, 1]);

  await page.click('#demo >> text=Show all controls');
  await page.click('#demo >> text=Erase these results');
  await page.click('#demo button:text-is("Keep")');
  expect(await rows(page)).toBe(1);
  await page.click('#demo >> text=Erase these results');
  await page.click('#demo button:text-is("Erase")');
  await expect.poll(() => Promise.all([rows(page), rows(other)])).toEqual([0, 0]);
});

test('when storage is full, results make room for code, and both are saved once there is room', async () => {
  const page = await newPage();
  await open(page, 1);
  const stored = () => page.evaluate(() => Object.values(localStorage).join());
  await page.evaluate(() => {
    const runs = { 'fanout 2/a': { code: 'my runs', scenario: '', runs: [Array(20_000).fill(7)], time: 1 } };
    localStorage['rumor-has-it:record'] = JSON.stringify({ version: 2, runs });
    for (let size = 2 ** 22; size >= 1; size /= 2) {
      try {
        localStorage['filler'] = (localStorage['filler'] ?? '') + 'x'.repeat(size);
      } catch {
        // The next piece is smaller.
      }
    }
  });
  await replaceCode(page, `// My code.${' '.repeat(10_000)}`);
  await expectText(page, '#warning', 'full');
  const whileFull = await stored();
  expect([whileFull.includes('My code'), whileFull.includes('my runs')]).toEqual([true, false]);

  await page.evaluate(() => localStorage.removeItem('filler'));
  await expect.poll(() => page.textContent('#warning')).toBe('');
  expect((await stored()).includes('my runs')).toBe(true);
});
