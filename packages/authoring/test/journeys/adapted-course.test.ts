/** An instructor follows docs/adapting.md, and a class then takes that course. Each test continues the one before. */
import { exec, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { stepAt } from '../../../../src/course/content/course-steps.ts';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { truePath } from '../../../../src/platform/fs/true-path.js';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { copyAsDownload, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { killTree } from '../../../../test/unit/support/processes.ts';
import { HAS_TERMINAL, Workshop } from '../../../../test/journeys/workshop.ts';

const HAS_BROWSER =
  process.env.CI !== undefined || existsSync(join(ROOT, 'packages/classroom/test/browser/node_modules'));
const INSTRUCTION = /^<!-- (file|section|run):? ?(\S*) -->\n```\w*\n([^]*?)^```$/gm;
const OWN_FILE = '11-flooding/flooding.ts';
const EARLIER = [1, 2, 3, 4].map(stepAt);
const ANSWER = [
  'const effects: Effect<Push>[] = [];',
  'for (const to of setup.members) {',
  '  if (to === setup.id || news.length === 0) continue;',
  "  effects.push({ type: 'send', to, message: { type: 'push', updates: news } });",
  '}',
  'return effects;',
];

let instructor: Workshop;
let students: string;

beforeAll(() => {
  const folder = truePath(mkdtempSync(join(tmpdir(), 'rumor-')));
  copyAsDownload(join(folder, 'instructor'));
  instructor = new Workshop(join(folder, 'instructor')).withWebTools();
  students = join(folder, 'students');
  return () => removeFolder(folder);
});

/** For a command that may take longer than one wait is allowed to. Rejects if it fails. */
async function shell(command: string): Promise<string> {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('VITEST')));
  const options = { cwd: instructor.root, env: { ...env, NO_COLOR: '1' }, maxBuffer: Infinity };
  const { stdout } = await promisify(exec)(command, options).catch((error) => {
    throw new Error(`${command} failed:\n${error.stdout.slice(-4000)}${error.stderr.slice(-4000)}`);
  });
  return stdout;
}

async function succeed(workshop: Workshop, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await workshop.run(...args);
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}

async function openPage() {
  const { launch } = await import('../../../browser/test/browser/support.ts');
  const browser = await launch();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  return { page, errors };
}

const withGap = (lines: string[]) => fillGaps(instructor.read(`solutions/${OWN_FILE}`), () => lines);

test('the four changes of the page give a course that check accepts', async () => {
  instructor.git('init', '--quiet');
  for (const [, kind, file, text] of instructor.read('docs/adapting.md').matchAll(INSTRUCTION)) {
    if (kind === 'run') await shell(text!);
    else if (kind === 'file') instructor.write(file!, text!);
    else instructor.write(file!, instructor.read(file!).replace(/^## 1\.[^]*?(?=\n## )/m, text!));
  }
  expect(await succeed(instructor, 'hint', '3')).toContain('like our release numbers');
  const checked = await shell('node rumor check');
  expect(checked).toMatch(/rumor decay\n.*one screen\n +2:45 +13 min +step 11, flooding\n.*\n.*our company\n/);
  expect(checked).not.toMatch(/failure.detection|step 09/);
  instructor.git('add', '--', '.', ':(exclude)node_modules', ':(exclude)packages/browser/node_modules');
  instructor.git('commit', '--quiet', '--message', 'Adapt the course');
});

test('npm test passes on it', { tags: 'thorough' }, async () => {
  expect(await shell('npm test')).toMatch(/Test Files +\d+ passed/);
});

test('verify accepts it', { tags: 'thorough' }, async () => {
  expect(await shell('node rumor verify')).toMatch(/11  Flooding +ok[^]*All checks passed/);
});

test.runIf(HAS_BROWSER)('the served deck follows the order, plays the step, and follows its solution', async () => {
  const server = spawn(process.execPath, ['rumor.js', 'slides', '--port', '5341'], { cwd: instructor.root });
  onTestFinished(() => killTree(server));
  const url = /http\S+/.exec(String(await once(server.stdout, 'data')))![0];
  const { page, errors } = await openPage();
  await page.goto(url);
  await page.waitForSelector('.reveal.ready');
  const slides = await page.$$eval('.slides > section', (all) => all.map(({ dataset }) => dataset['section']));
  expect([...new Set(slides)].slice(5).join(' ')).toBe(
    'rumor-decay whole-protocol flooding in-the-wild our-company next',
  );
  const rowsOf = (heading: string) =>
    page.locator(`section:has(h2:has-text("${heading}")) td:first-child`).allTextContents();
  expect(await rowsOf('Recap')).toEqual(['Random push', 'Last-writer-wins', 'Rumor decay', 'Flooding']);
  expect((await rowsOf('Five steps')).at(-1)).toBe('11 Flooding');

  await page.goto(`${url}#/${slides.lastIndexOf('flooding')}`);
  const messagesInRound2 = () =>
    page
      .$eval('section.present gossip-sim', async (element) => {
        const sim = element as import('../../../classroom/player/element/gossip-sim.ts').GossipSim;
        await sim.ready;
        sim.seek(2);
        await new Promise(requestAnimationFrame);
        return sim.shadowRoot!.textContent;
      })
      // The page reloads after a save.
      .catch(() => '');
  await expect.poll(messagesInRound2).toContain('132 messages');
  const solution = instructor.read(`solutions/${OWN_FILE}`);
  instructor.write(`solutions/${OWN_FILE}`, solution.replace('member !== setup.id', 'member > setup.id'));
  onTestFinished(() => instructor.write(`solutions/${OWN_FILE}`, solution));
  await expect.poll(messagesInRound2).toContain('66 messages');
  expect(errors).toEqual([]);
});

test('no change of the order releases a solution', async () => {
  const solutionsIn = () =>
    [...EARLIER.map(fileOf), OWN_FILE].map((name) => existsSync(join(students, 'solutions', name)));
  expect(await shell(`node rumor publish "${students}" --solutions 4`)).toContain(
    'Released now: 01-peer-selection, 02-push, 03-merge, 04-rumor-decay.',
  );
  instructor.write('course-order.txt', '01-03 11 04\n');
  expect(await succeed(instructor, 'publish', students)).not.toContain('Released now');
  expect(solutionsIn()).toEqual([true, true, true, true, false]);
  expect(existsSync(join(students, 'docs/example-step'))).toBe(false);

  instructor.write('course-order.txt', '01-02 11 03\n');
  for (const command of ['list', 'test', 'grade']) {
    const refusal = 'course-order.txt: 11-flooding needs 03-merge, which comes after it. Put 03-merge first\n';
    expect(await instructor.run(command)).toMatchObject({ code: 2, stderr: refusal });
  }

  // In a repository, the starter of a step that is left out stays, because students may have worked on it.
  new Workshop(students).git('init', '--quiet');
  instructor.write('course-order.txt', '01-04\n');
  await succeed(instructor, 'publish', students);
  const files = [`steps/${OWN_FILE}`, 'steps/11-flooding/README.md', 'test/11-flooding.test.ts'];
  expect(files.map((name) => existsSync(join(students, name)))).toEqual([true, false, false]);
  instructor.write('course-order.txt', '01-04 11\n');
  await succeed(instructor, 'publish', students);
});

test.runIf(HAS_TERMINAL)("a student finishes it in the terminal, and the instructor's points count", async () => {
  const student = new Workshop(students);
  const leftOut = `steps/${fileOf(stepAt(5))}`;
  student.write(leftOut, `${student.read(leftOut)}// Half of my work\n`);
  student.write('.workshop/state.json', JSON.stringify({ version: 2, current: 5 }));
  for (const step of EARLIER) student.save(step, styledSolution(ROOT, step, 'unusual')!);

  const watch = student.terminal('start', '--no-open');
  await watch.shows(/Step 11 \(5 of 5\): Flooding.*0 of 1 written/);
  student.write(`steps/${OWN_FILE}`, withGap(['return [];']));
  await watch.shows('pushes the news to every other node');
  student.write(`steps/${OWN_FILE}`, withGap(ANSWER));
  await watch.shows(/all 3 pass[^]*round +\d+\/\d+/);
  watch.press('\r');
  await watch.shows(/About n² messages[^]*Press enter to finish the course/);
  watch.press('\r');
  await watch.shows(/The course is complete[^]*Flooding/);
  watch.press('l');
  expect(await watch.shows(/you are here/)).not.toMatch(/Failure detection|Incident|library/);
  watch.press('\x03');
  await watch.ended;

  for (const command of ['step 5', 'play 5', 'hunt 5', 'liar 5', 'incident', 'scorecard', 'cluster']) {
    const refused = await student.run(...command.split(' '));
    expect(refused, command).toMatchObject({ code: 2, stderr: expect.stringContaining('not part of this course') });
  }
  expect(await succeed(student, 'hand-in', 'ann')).toMatch(/Flooding.* done.*10 of 10 points/);
  const report = JSON.parse(await succeed(instructor, 'grade', join(students, 'ann.zip'), '--json'));
  expect(report.submissions[0].steps.map(({ step }: { step: number }) => step)).toEqual([1, 2, 3, 4, 11]);
  expect(report.submissions[0].total).toBe(50);

  const cheat = join(temporaryFolder(), 'bo');
  cpSync(join(students, 'steps'), join(cheat, 'steps'), { recursive: true });
  const bo = new Workshop(cheat);
  bo.write(`steps/${OWN_FILE}`, withGap(['return [];']));
  bo.write('steps/11-flooding/step.json', '{ "points": { "scored": ["sends nothing without news"] } }');
  expect(await succeed(instructor, 'grade', cheat, '--steps', '11')).toMatch(/^bo +0 /m);

  await succeed(student, 'reset', 'all');
  expect(student.read(leftOut)).toContain('Half of my work');
});

test.runIf(HAS_BROWSER)('a student finishes it in the browser', async () => {
  const { choose, replaceCode } = await import('../../../browser/test/browser/support.ts');
  await shell('node rumor web build');
  const { page, errors } = await openPage();
  const url = pathToFileURL(join(instructor.root, 'dist/workshop.html')).href;
  await page.goto(`${url}#5`);
  await expect
    .poll(() => page.locator('#step-cards .number').allTextContents())
    .toEqual(['01', '02', '03', '04', '11']);
  await page.goto(`${url}#11`);
  await page.click('#tests .waiting button:text("Catch up")');
  await page.click('#dialog .primary:text("Use the solutions")');
  await expect.poll(() => page.locator('#tests .waiting').count()).toBe(0);
  await replaceCode(page, withGap(ANSWER));
  await expect.poll(() => page.textContent('#tests .takeaway')).toContain('every node has the update');
  await page.click('#tests .success .primary:has-text("Finish the course")');
  await expect.poll(() => page.textContent('#guide')).toMatch(/You wrote 1 of its 5 steps[^]*Flooding/);
  await choose(page, '#download');
  await expect.poll(() => page.textContent('#dialog')).toMatch(/11 Flooding.*10 of 10/);
  expect(await page.textContent('#steps')).not.toMatch(/Failure detection|Incident|library/);
  expect(errors).toEqual([]);
});
