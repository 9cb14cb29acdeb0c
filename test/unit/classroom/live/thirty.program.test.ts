import { once } from 'node:events';
import { chmodSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ChildProcess } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { browserFlags, findBrowser } from '../../../../src/classroom/deck/browser.ts';
import { withBrowser, type Ask } from '../../../../src/classroom/deck/devtools.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { openRoom, whyNotHere, type Room } from '../../cluster/laptops.ts';
import { ROOT } from '../../support/cli.ts';

/*
 * Thirty members on one machine take some minutes, so this runs only when it is asked for, as root:
 * RUMOR_THIRTY=1 npx vitest run --project programs test/unit/classroom/live/thirty.program.test.ts
 */
const notHere =
  process.env['RUMOR_THIRTY'] !== '1'
    ? 'it takes some minutes; set RUMOR_THIRTY=1'
    : (whyNotHere() ?? (findBrowser() === undefined ? 'there is no Chromium' : undefined));
if (notHere !== undefined) console.warn(`A class of thirty is not tried here: ${notHere}.`);

const [BY_UDP, BY_RELAY, PHONES] = [20, 5, 5];
const WALL = 0;

/** On a busy machine one or another is suspected at any time. */
const MOST = 26;

interface Opened {
  readonly page: string;
  /** What others type. */
  readonly line: readonly string[];
  readonly wall: ChildProcess;
}

async function startWall(room: Room): Promise<Opened> {
  const wall = room.enter(WALL, process.execPath, [join(ROOT, 'rumor.js'), 'room']);
  let said = '';
  wall.stdout!.on('data', (data: Buffer) => (said += data.toString()));
  wall.stderr!.on('data', (data: Buffer) => (said += data.toString()));
  for (;;) {
    const [, page, line] = /projector: (\S+)\nJoin with: node rumor (.*)\n/.exec(said) ?? [];
    if (page !== undefined && line !== undefined) return { page, line: line.split(' '), wall };
    if (wall.exitCode !== null) throw new Error(`the wall ended: ${said}`);
    await once(wall.stdout!, 'data');
  }
}

function joinFrom(room: Room, laptop: number, line: readonly string[]): ChildProcess {
  const typed = [...line, '--name', `Laptop ${laptop}`, '--code', 'solutions'];
  const child = room.enter(laptop, process.execPath, [join(ROOT, 'rumor.js'), ...typed]);
  for (const stream of [child.stdout!, child.stderr!]) stream.resume();
  return child;
}

interface Page {
  evaluate(expression: string): Promise<unknown>;
  until(expression: string): Promise<void>;
}

/** Opens a page in a context of its own, as on a device of its own. */
async function openPage(ask: Ask, url: string): Promise<Page> {
  const { browserContextId } = await ask('Target.createBrowserContext');
  const { targetId } = await ask('Target.createTarget', { url, browserContextId });
  const { sessionId } = (await ask('Target.attachToTarget', { targetId, flatten: true })) as { sessionId: string };
  const evaluate = async (expression: string): Promise<unknown> => {
    const { result } = (await ask('Runtime.evaluate', { expression }, sessionId)) as { result: { value?: unknown } };
    return result.value;
  };
  return {
    evaluate,
    async until(expression) {
      while ((await evaluate(expression)) !== true) await new Promise((next) => setTimeout(next, 200));
    },
  };
}

/** So many are suspected and believed dead on the wall. */
const COUNTS = `[...document.querySelectorAll('.legend b')].map((count) => Number(count.textContent))`;
const press = (key: string): string => `dispatchEvent(new KeyboardEvent('keydown', { key: '${key}' })); true`;

test.skipIf(notHere !== undefined)('thirty join by UDP, relay and phone, and play all acts', async () => {
  const room = await openRoom(1 + BY_UDP + BY_RELAY);
  onTestFinished(() => room.close());
  const { page, line, wall: program } = await startWall(room);
  for (let laptop = 1; laptop <= BY_UDP + BY_RELAY; laptop++) {
    // Nothing leaves these over UDP.
    if (laptop > BY_UDP) await once(room.enter(laptop, 'ip', 'rule add ipproto udp blackhole'.split(' ')), 'close');
    joinFrom(room, laptop, line);
  }
  const folder = mkdtempSync(join(tmpdir(), 'room-'));
  onTestFinished(() => removeFolder(folder));
  const browser = join(folder, 'browser');
  writeFileSync(browser, `#!/bin/sh\nexec ${room.door(WALL).join(' ')} '${findBrowser()!}' "$@"\n`);
  chmodSync(browser, 0o755);
  await withBrowser(browser, [...browserFlags(), `--user-data-dir=${join(folder, 'profile')}`], async (ask) => {
    const wall = await openPage(ask, page);
    await wall.until(`document.getElementById('qr')?.title.startsWith('http') === true`);
    const address = String(await wall.evaluate(`document.getElementById('qr').title`));
    for (let i = 1; i <= PHONES; i++) {
      const phone = await openPage(ask, address);
      await phone.until(`document.querySelector('form button')?.disabled === false`);
      await phone.evaluate(`document.getElementById('name').value = 'Phone ${i}'`);
      await phone.evaluate(`document.querySelector('form button').click()`);
    }
    const alive = (least: number, most = 30): string =>
      `(([alive]) => alive >= ${least} && alive <= ${most})(${COUNTS})`;
    await wall.until(`${COUNTS}.reduce((sum, count) => sum + count, 0) === 30`);
    // Names travel as updates, too, and some come later than their owners.
    await wall.until(`!document.getElementById('ring').textContent.includes('anonymous')`);
    const names = String(await wall.evaluate(`document.getElementById('ring').textContent`));
    for (const name of ['Laptop 1', `Laptop ${BY_UDP + BY_RELAY}`, `Phone ${PHONES}`]) expect(names).toContain(name);

    /** The first press asks, the second begins. */
    const play = async (key: string): Promise<void> => {
      await wall.evaluate(press(key));
      await wall.until(`document.getElementById('guesses').hidden === false`);
      await wall.evaluate(press(key));
    };
    await play('r');
    await wall.until(`document.getElementById('curve').dataset.heard === '30'`);

    await play('l');
    room.unplug(1);
    await wall.until(`document.querySelector('.dead')?.textContent.startsWith('Laptop 1 ') === true`);
    room.plug(1);
    await wall.until(`document.querySelector('.dead') === null`);
    await wall.until(alive(MOST));

    await play('c');
    await wall.until(alive(0, 20));
    await wall.until(alive(MOST));

    await play('x');
    await wall.until(`document.getElementById('say').textContent.includes('30%')`);
    await wall.until(alive(MOST));

    program.kill('SIGTERM');
    await wall.until(`document.getElementById('say').textContent === 'The classroom session has ended.'`);
  });
});
