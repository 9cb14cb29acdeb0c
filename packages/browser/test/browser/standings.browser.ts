import { afterAll, expect, inject, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { standingsOf } from '../../../../src/learner/model/standing.ts';
import { withSavedResults } from '../../../../src/learner/progress/listed-results.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import type { Page } from '../../../classroom/test/browser/driver.ts';
import { expectText } from './expect-text.ts';
import { choose, launch, replaceCode } from './support.ts';

const STEPS = ALL_STEPS.slice(0, 4);
const browser = await launch();
afterAll(() => browser.close());

const own = (number: number) => styledSolution(ROOT, ALL_STEPS[number - 1]!, 'plain')!;
const broken = (number: number) => fillGaps(own(number), () => ['return [] as never;']);

async function standingsIn(page: Page): Promise<string[]> {
  const names = await page.locator('#steps .step').evaluateAll((links) => links.map(({ classList }) => classList[0]!));
  return names.slice(0, STEPS.length).map((name) => name.replace('-', ' '));
}

test('the same edits and catch-ups give the same standings and files in both editions', async () => {
  const terminal = Workshop.fresh();
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  async function open(number: number) {
    await page.goto(`${inject('lightPage')}#${number}`);
    await expectText(page, '#filename', ALL_STEPS[number - 1]!.file);
  }
  async function edit(number: number, source: string) {
    terminal.save(ALL_STEPS[number - 1]!, source);
    await open(number);
    await replaceCode(page, source);
  }
  async function catchUp(from: number, to: number) {
    await terminal.run('catch-up', String(to), '--keep');
    await open(from);
    await choose(page, '#catch-up');
    await page.click('dialog .primary');
    await expectText(page, '#filename', ALL_STEPS[to - 1]!.file);
  }
  async function expectBoth(...expected: string[]) {
    await terminal.run('list');
    const files = lookAt(terminal.root, 'steps');
    expect(standingsOf(files, withSavedResults(terminal.root, files, {}), STEPS)).toEqual(expected);
    await expect.poll(() => standingsIn(page)).toEqual(expected);
  }

  for (const number of [1, 2]) await edit(number, own(number));
  await edit(3, broken(3));
  await expectBoth('done', 'done', 'open', 'open');
  await edit(1, broken(1));
  await expectBoth('open', 'open', 'open', 'open');
  await catchUp(3, 3);
  await expectBoth('caught up', 'done', 'open', 'open');
  await catchUp(3, 4);
  await expectBoth('caught up', 'done', 'caught up', 'open');
  await edit(1, own(1));
  await expectBoth('caught up', 'done', 'caught up', 'open');
  await terminal.run('reset', '1');
  await expectText(page, '#caught-up', 'earn no points');
  await page.click('text=Make it your own');
  await page.click('button:text-is("Restore the starter")');
  await edit(1, own(1));
  await expectBoth('done', 'done', 'caught up', 'open');

  for (const path of STEPS.slice(0, 3).map((step) => `steps/${fileOf(step)}`)) {
    const saved = await page.evaluate((key) => JSON.parse(localStorage[key]).value.source, `rumor-has-it:${path}`);
    expect(saved).toBe(terminal.read(path));
  }
  await choose(page, '#undo');
  await page.click('.backups .row:has-text("merge.ts"):has-text("Before catch-up") button');
  await expect.poll(() => standingsIn(page)).toEqual(['done', 'done', 'open', 'open']);
});

test.each([
  ['passes', own(1), ['done', 'done', 'open', 'open']],
  ['is broken', broken(1), ['unknown', 'unknown', 'open', 'open']],
])('results of earlier versions show before any test has run, if step 01 %s', async (_, first, expected) => {
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  const items = {
    [`steps/${fileOf(STEPS[0]!)}`]: { source: first, caughtUp: false },
    [`steps/${fileOf(STEPS[1]!)}`]: { source: own(2), caughtUp: false },
    'passed:1': first === own(1) ? first : '',
    'passed:2': own(2),
  };
  await page.addInitScript((stored) => {
    Worker.prototype.postMessage = () => {};
    for (const [key, value] of Object.entries(stored)) {
      localStorage[`rumor-has-it:${key}`] = JSON.stringify({ version: 1, value });
    }
  }, items);
  await page.goto(`${inject('lightPage')}#4`);
  await expect.poll(() => standingsIn(page)).toEqual(expected);
  await page.close();
});
