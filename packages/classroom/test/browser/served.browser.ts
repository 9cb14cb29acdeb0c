import { spawn, type ChildProcess } from 'node:child_process';
import { cp, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, inject, test } from 'vitest';
import type { GossipSim } from '../../player/element/gossip-sim.ts';
import { goTo, openBrowser, openDeck, SKIP, slideCalled, watch } from './open.ts';
import { copyPackages } from '../../../../test/unit/support/code-folder.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { uncaughtErrors } from './uncaught-errors.ts';

const COPIED = ['course-order.txt', 'generated', 'slides', 'src', 'solutions', 'steps', 'test/mistakes', 'rumor.js', 'package.json', 'package-lock.json', 'tsconfig.json'];

/** A presenter's own copy of the repository, so that saving a step disturbs nobody. */
async function copyInto(folder: string): Promise<void> {
  for (const name of COPIED) await cp(join(ROOT, name), join(folder, name), { recursive: true });
  await cp(join(ROOT, 'solutions'), join(folder, 'steps'), { recursive: true, filter: (from) => !/(tsconfig\.json|\.md)$/.test(from) });
  copyPackages(folder);
  await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
}

let warnings = '';

/** Starts `rumor slides` and answers the address it prints. */
function start(folder: string): Promise<{ url: string; child: ChildProcess }> {
  const child = spawn(process.execPath, ['rumor.js', 'slides', '--port', '5310'], { cwd: folder, stdio: 'pipe' });
  child.stderr.setEncoding('utf8').on('data', (text: string) => (warnings += text));
  let printed = '';
  return new Promise((resolve, reject) => {
    child.once('exit', (code) => reject(new Error(`slides ended with ${code}: ${printed}${warnings}`)));
    child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      printed += text;
      const url = /Slides\s+(http\S+)/.exec(printed)?.[1];
      if (url !== undefined) resolve({ url, child });
    });
  });
}

interface Served {
  readonly page: Page;
  readonly strangers: readonly string[];
  /** The presenter's file of step 02, and what is in it. */
  readonly file: string;
  readonly right: string;
}

describe.skipIf(SKIP)('the served deck', () => {
  let browser: Browser;
  let folder: string;
  let url: string;
  let child: ChildProcess | undefined;
  let file: string;
  let right: string;

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'rumor-slides-'));
    await copyInto(folder);
    file = join(folder, 'steps/02-push/push.ts');
    right = await readFile(file, 'utf8');
    ({ url, child } = await start(folder));
    browser = await openBrowser(inject('browser'));
  });
  afterAll(async () => {
    await browser?.close();
    if (child !== undefined) {
      const ended = new Promise((done) => child!.once('exit', done));
      child.kill('SIGTERM');
      await ended;
    }
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  const open = async (prepare?: (page: Page) => Promise<void>): Promise<Pick<Served, 'page' | 'strangers'>> => {
    const page = await browser.newPage();
    const { strangers } = watch(page, url);
    await prepare?.(page);
    await openDeck(page, `${url}?code=steps`);
    await goTo(page, await slideCalled(page, 'Push gossip never stops'));
    return { page, strangers };
  };
  /** To open it takes seconds, so tests share one that need nothing of their own. */
  let shared: ReturnType<typeof open> | undefined;

  /** A deck with the presenter's own steps, where step 02 runs. `prepare` gets a page of its own before it is opened. */
  const withServed = async (use: (served: Served) => Promise<void>, prepare?: (page: Page) => Promise<void>): Promise<void> => {
    await writeFile(file, right);
    const { page, strangers } = await (prepare === undefined ? (shared ??= open()) : open(prepare));
    // The save of the test before may still be on its way.
    await expect.poll(() => faultInPlay(page)).toBe('');
    await use({ page, strangers, file, right });
  };

  // This comes before the shared page is opened, because each of its saves reloads every page.
  test('shows the results of a decision as its lesson and its solution are saved, or why there are none', async () => {
    const page = await browser.newPage();
    const [lesson, solution] = [join(folder, 'steps/04-rumor-decay/README.md'), join(folder, 'solutions/04-rumor-decay/rumor-decay.ts')];
    const [text, code] = [await readFile(lesson, 'utf8'), await readFile(solution, 'utf8')];
    const decision = page.locator('gossip-decision[step="4"]');
    const winner = decision.locator('.winner th');
    const shows = (part: Locator, hasText: string): Promise<void> => part.filter({ hasText }).waitFor({ state: 'attached' });
    await openDeck(page, url);
    await shows(winner, 'k = 4');

    // An author who has copied a decision may not have changed its ID yet.
    const copiedId = /<!-- id: decide-.*/.exec(await readFile(join(folder, 'steps/02-push/README.md'), 'utf8'))![0];
    await writeFile(lesson, text.replace(/<!-- id: decide-.*/, copiedId).replace('4: k = 4 | 5: k = 5', '5: five | 4: four'));
    await shows(winner, 'four');
    await writeFile(lesson, text.replace('5: k = 5', 'many: k = many'));
    await shows(decision.locator('[role=alert]'), '--k');
    await writeFile(lesson, text);
    await shows(winner, 'k = 4');

    await writeFile(solution, code.replace('>= this.setup.k', '> this.setup.k'));
    await shows(winner, 'k = 3');
    await writeFile(solution, code.replace('this.setup = setup;', "throw new Error('half-way there');"));
    await shows(decision.locator('[role=alert]'), 'half-way there');
    await writeFile(solution, code);
    await shows(winner, 'k = 4');
    await page.close();
  });

  test('runs the presenter’s own step, runs it again on save, explains what is wrong, and asks nobody else', async () => {
    await withServed(async ({ page, strangers, file, right }) => {
      expect(await page.locator('section.present .note').textContent()).toContain('Your own code');
      await play(page, 10);
      expect(await knowing(page)).toBeGreaterThan(30);

      await writeFile(file, throwing(right, 'half-way there'));
      await expect.poll(() => faultInPlay(page)).toContain('half-way there');

      await writeFile(file, right.replace('if (updates.length === 0)', 'if (((('));
      await expect.poll(() => fault(page)).toContain('steps/02-push/push.ts could not be loaded');

      await writeFile(file, right);
      await expect.poll(() => fault(page)).toBe('');
      await play(page, 10);
      expect(await knowing(page)).toBeGreaterThan(30);
      expect(strangers).toEqual([]);
    });
  });

  test('runs the step and not its helper, and says why a file cannot be run', async () => {
    await withServed(async ({ page, file, right }) => {
      await writeFile(join(file, '../helper.ts'), 'export {};');
      await writeFile(file, throwing(right, 'beside a helper'));
      await expect.poll(() => faultInPlay(page)).toContain('beside a helper');
      await writeFile(file, `\uFEFF${right}`, 'utf16le');
      await expect.poll(() => fault(page)).toContain('is encoded as UTF-16');
      await rename(file, `${file}.txt`);
      await expect.poll(() => fault(page)).toContain('push.ts.txt instead, so rename that file');
      await rm(`${file}.txt`);
    });
  });

  test('names a section that is saved with a wrong ending while it runs', async () => {
    await writeFile(join(folder, 'slides/content/late.md.txt'), '<!-- minutes=4 -->\n## Late\n');
    await expect.poll(() => warnings).toContain('late.md.txt was skipped');
  });

  test('shows the second of two saves in quick succession', async () => {
    await withServed(async ({ page, file, right }) => {
      // As far apart as a watcher needs that tells the first of them, and then is deaf for a while.
      for (const gap of [15, 40]) {
        await writeFile(file, throwing(right, `first, ${gap}`));
        await sleep(gap);
        await writeFile(file, throwing(right, `second, ${gap}`));
        await expect.poll(() => faultInPlay(page)).toContain(`second, ${gap}`);
      }
    });
  });

  test('goes on hearing of a step that an editor replaces instead of writing into it', async () => {
    await withServed(async ({ page, file, right }) => {
      const replace = async (text: string): Promise<void> => {
        await writeFile(`${file}.new`, text);
        await rename(`${file}.new`, file);
      };
      for (const gap of [1, 4]) {
        await replace(throwing(right, `first, ${gap}`));
        await sleep(gap);
        await replace(throwing(right, `second, ${gap}`));
        await expect.poll(() => faultInPlay(page)).toContain(`second, ${gap}`);
      }
    });
  });

  test('keeps the newer code when an older save is loaded late', async () => {
    await withServed(async ({ page, file, right }) => {
      let seen = 0;
      let held: { url: string; release: () => Promise<void> } | undefined;
      await page.route(/02-push\/push\.ts\?t=/, async (route) => {
        if (++seen > 1) return route.continue();
        const response = await route.fetch();
        held = { url: route.request().url(), release: () => route.fulfill({ response }) };
      });
      await writeFile(file, throwing(right, 'older'));
      await expect.poll(() => held).toBeDefined();
      await writeFile(file, throwing(right, 'newer'));
      await expect.poll(() => faultInPlay(page)).toContain('newer');

      await held!.release();
      // The deck has waited for the older module for longer than this does. A text, for Vitest would rewrite the import.
      await page.evaluate(`import(${JSON.stringify(held!.url)}).then(() => new Promise(requestAnimationFrame))`);
      expect(await faultInPlay(page)).toContain('newer');
      await page.unrouteAll();
    });
  });

  test('explains what is wrong, also when the reason comes after the failure', async () => {
    const held: (() => void)[] = [];
    await withServed(async ({ page, file, right }) => {
      await writeFile(file, right.replace('if (updates.length === 0)', 'if (((('));
      await expect.poll(() => fault(page)).toContain('steps/02-push/push.ts could not be loaded');
      expect(await fault(page)).not.toContain('if ((((');
      await expect.poll(() => held.length).toBeGreaterThan(0);

      for (const release of held) release();
      await expect.poll(() => fault(page)).toContain('if ((((');
    }, (page) => page.routeWebSocket(/.*/, (socket) => {
      const server = socket.connectToServer();
      server.onMessage((message) => {
        if (String(message).startsWith('{"type":"error"')) held.push(() => socket.send(message));
        else socket.send(message);
      });
    }));
  });

  test('serves a saved question of a lesson, and says on the page what is wrong with a new section', async () => {
    await withServed(async ({ page }) => {
      await writeFile(join(folder, 'slides/content/ours.md'), '<!-- minutes=four -->\n## Ours\n');
      await expect.poll(() => page.textContent('body')).toContain('ours, slide 1: the first line');
      // One save at a time: a page that is reloading cannot hear of the next one.
      const lesson = join(folder, 'steps/02-push/README.md');
      await writeFile(lesson, (await readFile(lesson, 'utf8')).replaceAll('b) ', 'b) just saved '));
      const course = async (): Promise<string> => (await fetch(`${url}@id/__x00__virtual:course`)).text();
      await expect.poll(course).toContain('just saved');
    });
    // The deck shows this error, and throws it to stop its script.
    expect(uncaughtErrors.splice(0).filter((error) => !error.includes('ours, slide 1'))).toEqual([]);
  });
});

/** The step with an error in its first line. */
function throwing(right: string, message: string): string {
  return right.replace('if (updates.length === 0) return [];', `throw new Error('${message}');`);
}

async function faultInPlay(page: Page): Promise<string> {
  await play(page, 2);
  return fault(page);
}

async function play(page: Page, round: number): Promise<void> {
  await page.locator('section.present gossip-sim').evaluate((sim, to) => (sim as GossipSim).seek(to), round);
}

function knowing(page: Page): Promise<number> {
  return page.locator('section.present gossip-sim').evaluate((sim) => (sim as GossipSim).film!.frames.at(-1)!.knowing);
}

async function fault(page: Page): Promise<string> {
  return (await page.locator('section.present .fault').textContent()) ?? '';
}
