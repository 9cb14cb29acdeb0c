import { execFileSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS, CHALLENGE } from '../../../../src/course/content/course-steps.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { buildRunner } from '../../build/build.ts';
import { axeIn, contrastIn, faultsIn } from '../../../classroom/test/browser/axe.ts';
import { Handout } from '../../../publishing/handout/handout.ts';
import { limitsOf } from '../../../publishing/handout/limits.ts';
import { expectText } from './expect-text.ts';
import { buildInto, choose, contentsOf, launch, replaceCode } from './support.ts';

const folder = mkdtempSync(join(tmpdir(), 'rumor-journey-'));
const incident = '# Split brain\n\nTwo halves.\n\n```sh\nnode rumor play 2 --scenario incidents/split/run.json\n```\n';
const added: Record<string, string> = {
  'incidents/split/README.md': incident,
  'incidents/split/run.json': '{ "nodes": 7 }',
};

/** Has the incident above, as if an instructor had added it. */
class HandoutWithIncident extends Handout {
  override readonly names = [...new Handout(ROOT, this.limits).names, ...Object.keys(added)];

  override text(name: string) {
    return added[name] ?? super.text(name);
  }

  override fingerprint() {
    return new Handout(ROOT, this.limits).fingerprint();
  }
}

// Step 09 is withheld, as in a course that has not released it yet.
const handout = new HandoutWithIncident(ROOT, { ...limitsOf(ROOT), released: releasedUpTo(8) });
const url = await buildInto(folder, handout);
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });
const errors: string[] = [];
page.on('pageerror', ({ message }) => errors.push(message));
afterAll(async () => {
  await browser.close();
  removeFolder(folder);
  expect(errors).toEqual([]);
});

const solution = (number: number) => solutionOf(ROOT, ALL_STEPS[number - 1]!);

async function expectAccessible() {
  await axeIn(page);
  expect([...(await faultsIn(page)), ...(await contrastIn(page))]).toEqual([]);
}

async function expectCommand(args: string) {
  await expect.poll(() => page.inputValue('#flags')).toContain(args);
  await page.waitForSelector('#simulation[aria-busy=false]');
}

async function showMore() {
  if (await page.isHidden('#controls')) await page.click('#more');
}

async function run(args: string) {
  await showMore();
  await page.fill('#flags', args);
  await page.keyboard.press('Enter');
  await expectCommand(args);
}

test('a newcomer starts, and always knows whose code runs', async () => {
  await page.goto(url);
  await expectText(page, '#welcome', 'gossip protocol');
  await expectText(page, '#demo .legend', 'pizza');
  await expectAccessible();
  await page.click('#start');
  await page.click('[data-panel=lesson]');
  await expectText(page, 'figure.run .author', 'The reference solution');
  await page.click('[data-panel=simulation]');
  await expectText(page, '#simulation .author', 'The goal');
  await expectText(page, '#author [aria-pressed=true]', 'Reference');
  await page.click('[data-panel=lesson]');
  await page.click('figure.run figcaption button');
  await expectText(page, '#simulation .author', 'The reference solution');
  await replaceCode(page, 'export function selectPeers() { console.log("<b>seen"); return []; }');
  await expectText(page, '#simulation .author', 'Your code');
  await expectText(page, '#printed', '<b>seen');
  await replaceCode(
    page,
    'export function selectPeers() { const all = []; for (let i = 0; i < 2; ) all.push({ i }); }',
  );
  await expectText(page, '#simulation .notice', 'too many loop iterations');
  await page.locator('.cm-line span', { hasText: /^selectPeers$/ }).hover();
  await expectText(page, '.symbol', 'function selectPeers(): void');
});

test('a reload keeps the open panel, and does not bring back the reference after an edit', async () => {
  await showMore();
  await page.click('[data-code=solutions]');
  await expectCommand('--code solutions');
  await page.click('[data-panel=tests]');
  await replaceCode(page, 'export const selectPeers = () => [];');
  await page.reload();
  await page.waitForSelector('#tests .failure');
  await page.click('[data-panel=simulation]');
  await expectText(page, '#simulation .author', 'Your code');
});

test('direct manipulation edits a command that the terminal and a link reproduce', async () => {
  await choose(page, 'nav [href="#6"]');
  await choose(page, '#catch-up');
  await page.click('text=Use the solutions');
  await choose(page, 'nav [href="#5"]');
  await page.click('[data-panel=lesson]');
  await page.click('#lesson .walkthrough .next');
  await expectText(page, '#lesson .walkthrough', '2 of 16');
  await page.click('[data-panel=simulation]');
  await run('5 --round 2');
  await page.click('#more');
  const { x, y, width, height } = (await page.locator('#simulation .network canvas').boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2 - Math.min(width, height) / 2 + 16);
  await expectText(page, '#node-title', 'Node 0 after round 2');
  await showMore();
  await page.press('#node-actions :text("Crash")', 'Enter');
  await expectCommand('--kill 17@5 --kill 0@3');
  await page.fill('#simulation [aria-label=Round]', '9');
  await page.press('#partition', 'Enter');
  await expectCommand('--partition 20@10');
  await page.fill('#simulation [aria-label=Round]', '12');
  await expectText(page, '#simulation .conditions', 'Partition: 0–19 ↔ 20–39');
  await page.press('#partition', 'Enter');
  await expectCommand('--partition 20@10-13');
  await page.fill('[data-knob=proxies] input', '1');
  await expectCommand('--proxies 1');
  await page.locator('[data-knob=nodes] input').press('Home');
  await expectText(page, '#simulation .notice', 'Not changed');
  await page.click('#scenario :text-is("Run")');
  await expectCommand('--proxies 1');

  const args = ['rumor.js', 'play', ...(await page.inputValue('#flags')).split(' '), '--code', 'solutions', '--plain'];
  const printed = execFileSync(process.execPath, args, { cwd: ROOT, encoding: 'utf8' });
  const [, falsePositives] = /(Live nodes declared dead during the run: [^.]*)/.exec(printed)!;
  await expectText(page, '#simulation .caption', falsePositives!);

  await page.fill('#simulation [aria-label=Round]', '8');
  await page.fill('#node', '3');
  await page.click('[aria-label="Next message"]');
  await expectText(page, '#simulation .caption', 'sent at');
  await expectAccessible();
  await page.click('#node-diagram');
  await expectText(page, 'dialog', 'How does it know that');
  await expectAccessible();
  await page.keyboard.press('Escape');

  // No flag can express this partition, so it travels as a scenario file.
  await page.click('#more');
  await page.click('#deselect');
  await page.locator('#simulation .network').scrollIntoViewIfNeeded();
  await page.mouse.move(x + 2, y + height / 3);
  await page.mouse.down();
  await page.mouse.move(x + width - 2, y + height / 3);
  await page.mouse.up();
  await expectCommand('--scenario scenario.json');
  await page.fill('#simulation [aria-label=Round]', '12');
  const conditions = (await page.textContent('#simulation .conditions'))!;
  expect(conditions).toContain('Partition');
  await showMore();
  await page.fill('#node', '3');
  await page.click('#share');
  const link = await page.inputValue('dialog input');
  await page.goto('about:blank');
  await page.goto(link);
  await expectText(page, '#node-title', 'Node 3 after round 12');
  await expectText(page, '#simulation .conditions', conditions);
});

test('Back and a new visit return to the same place', async () => {
  await page.click('[data-panel=lesson]');
  await page.locator('#lesson').evaluate((lesson) => (lesson.scrollTop = 900));
  await page.waitForFunction(() => localStorage['rumor-has-it:scroll:5']?.includes('900'));
  await choose(page, 'nav [href="#2"]');
  await page.goBack();
  await expectText(page, '#filename', 'failure-detection');
  await page.goto(url);
  await expectText(page, '#filename', 'failure-detection');
  await page.click('[data-panel=lesson]');
  expect(await page.locator('#lesson').evaluate((lesson) => lesson.scrollTop)).toBe(900);
});

test('lab, hunt, and a warning about the step that was broken on purpose', async () => {
  await choose(page, 'nav [href="#4"]');
  await page.click('[data-panel=lesson]');
  await page.click('#lesson .quote .play');
  await page.click('#lab-cancel');
  await expectText(page, '#lab-status', 'Cancelled');
  await page.fill('#lab-command', 'lab --trials 1 --decay feedback-counter');
  await page.keyboard.press('Enter');
  await expectText(page, '#lab-status', 'Finished');
  expect(await page.locator('.plot g.expected').count()).toBe(3);
  await expectAccessible();

  await choose(page, 'nav [href="#2"]');
  await expectText(page, '#tests', 'Step 2 was caught up');
  await replaceCode(
    page,
    fillGaps(solution(2), () => ['return [];']),
  );
  await page.click('#tests :text("hunt 2")');
  await page.waitForSelector('#lab .sequence');
  await choose(page, '#download');
  await expectText(page, 'dialog', 'Step 2 used to pass');
  await page.click('text=Restore the passing version');
  await page.keyboard.press('Escape');
  await expectText(page, '#tests', 'Step 2 was caught up');
});

test('step 09 works without its solution, which the page does not contain', async () => {
  expect(await buildRunner(handout)).not.toContain(`solutions/${fileOf(CHALLENGE)}`);
  const longest = solution(9)
    .split('\n')
    .filter((line) => !/['"`\\*]/.test(line))
    .sort((a, b) => b.length - a.length);
  expect(contentsOf(url)).not.toContain(longest[0]);
  await choose(page, 'nav [href="#9"]');
  await page.click('[data-panel=simulation]');
  await expectText(page, '#simulation .notice', 'The solution to step 09 is not released');
  const buffer = Buffer.from(solution(9));
  await page.setInputFiles('#file', { name: CHALLENGE.file, mimeType: 'text/plain', buffer });
  await expectText(page, 'dialog', 'Imported own-protocol.ts');
  await page.keyboard.press('Escape');
  await expectText(page, '#tests', 'Step 9 is done');
  await run('9 --level 2');
  await expectText(page, '#simulation .caption', '16 of 16');
  await page.click('[data-panel=lesson]');
  await page.click('#lesson button:text-is("▶ scorecard")');
  await expectText(page, '#lab-results', 'Levels passed5 of 5');
});

test('an incident and the cluster lesson draw their runs', async () => {
  await page.click('h1 a');
  await page.click('text=Split brain');
  await page.waitForSelector('#simulation [aria-label^="The network of 7 nodes"]');
  await choose(page, 'nav [href="#8"]');
  await page.click('[data-panel=lesson]');
  await page.locator('#lesson figure.run').first().scrollIntoViewIfNeeded();
  await page.waitForSelector('figure.run [aria-label="The network of 8 nodes in round 30"]');
});

test("the cluster lesson's links keep the faults that the learner has added", async () => {
  await page.click('#lesson .link:text-is("Crash")');
  await page.click('#node-actions :text("Crash")');
  await expectCommand('--kill 0@');
  await page.click('[data-panel=lesson]');
  await page.click('#lesson .link:text-is("Restart")');
  expect(await page.inputValue('#flags')).toContain('--kill 0@');
});

test("a lesson has a link wherever it names a terminal's key", async () => {
  for (const { number, title } of ALL_STEPS) {
    await choose(page, `nav [href="#${number}"]`);
    await page.click('[data-panel=lesson]');
    await expectText(page, '#lesson', title);
    expect(await page.innerHTML('#lesson'), title).not.toMatch(/(press|it with) <code>.<\/code>/i);
  }
});
