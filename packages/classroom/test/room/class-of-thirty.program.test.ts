import { once } from 'node:events';
import { chmodSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ChildProcess } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { browserFlags, findBrowser } from '../../deck/browser.ts';
import { withBrowser, type Ask } from '../../deck/devtools.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { openRoom, whyNotHere, type Room } from '../../../../test/unit/cluster/laptops.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';

/*
 * Thirty members on one machine take some minutes, so this runs only when it is asked for, as root:
 * RUMOR_THIRTY=1 npx vitest run --project programs packages/classroom/test/room/class-of-thirty.program.test.ts
 */
const skipReason =
  process.env['RUMOR_THIRTY'] !== '1'
    ? 'it takes some minutes; set RUMOR_THIRTY=1'
    : (whyNotHere() ?? (findBrowser() === undefined ? 'there is no Chromium' : undefined));
if (skipReason !== undefined) console.warn(`A class of thirty is skipped: ${skipReason}.`);

const [BY_UDP, BY_RELAY, PHONES] = [20, 5, 5];
const PROJECTOR = 0;

/** On a busy machine, a few members are suspected at any given time. */
const MIN_ALIVE = 26;

interface StartedProjector {
  readonly page: string;
  /** The arguments of the join command. */
  readonly line: readonly string[];
  readonly projector: ChildProcess;
}

async function startProjector(room: Room): Promise<StartedProjector> {
  const projector = room.enter(PROJECTOR, process.execPath, [join(ROOT, 'rumor.js'), 'room']);
  let output = '';
  projector.stdout!.on('data', (data: Buffer) => (output += data.toString()));
  projector.stderr!.on('data', (data: Buffer) => (output += data.toString()));
  for (;;) {
    const [, page, line] = /projector: (\S+)\nJoin with: node rumor (.*)\n/.exec(output) ?? [];
    if (page !== undefined && line !== undefined) return { page, line: line.split(' '), projector };
    if (projector.exitCode !== null) throw new Error(`the room exited: ${output}`);
    await once(projector.stdout!, 'data');
  }
}

function joinFrom(room: Room, laptop: number, line: readonly string[]): ChildProcess {
  const args = [...line, '--name', `Laptop ${laptop}`, '--code', 'solutions'];
  const child = room.enter(laptop, process.execPath, [join(ROOT, 'rumor.js'), ...args]);
  for (const stream of [child.stdout!, child.stderr!]) stream.resume();
  return child;
}

interface Page {
  evaluate(expression: string): Promise<unknown>;
  until(expression: string): Promise<void>;
}

/** Opens a page in its own browser context, to simulate a separate device. */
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

/** Reads the alive, suspected and dead counts from the projector's picture. */
const COUNTS = `['alive', 'suspect', 'dead'].map((state) => document.querySelectorAll('.name.' + state).length)`;
const press = (key: string): string => `dispatchEvent(new KeyboardEvent('keydown', { key: '${key}' })); true`;

test.skipIf(skipReason !== undefined)(
  'thirty members join by UDP, relay and phone, and run every demonstration',
  async () => {
    const room = await openRoom(1 + BY_UDP + BY_RELAY);
    onTestFinished(() => room.close());
    const { page, line, projector: program } = await startProjector(room);
    for (let laptop = 1; laptop <= BY_UDP + BY_RELAY; laptop++) {
      // Block outgoing UDP on these laptops.
      if (laptop > BY_UDP) await once(room.enter(laptop, 'ip', 'rule add ipproto udp blackhole'.split(' ')), 'close');
      joinFrom(room, laptop, line);
    }
    const folder = mkdtempSync(join(tmpdir(), 'room-'));
    onTestFinished(() => removeFolder(folder));
    const browser = join(folder, 'browser');
    writeFileSync(browser, `#!/bin/sh\nexec ${room.door(PROJECTOR).join(' ')} '${findBrowser()!}' "$@"\n`);
    chmodSync(browser, 0o755);
    await withBrowser(browser, [...browserFlags(), `--user-data-dir=${join(folder, 'profile')}`], async (ask) => {
      const projector = await openPage(ask, page);
      await projector.until(`document.getElementById('qr')?.title.startsWith('http') === true`);
      const address = String(await projector.evaluate(`document.getElementById('qr').title`));
      for (let i = 1; i <= PHONES; i++) {
        const phone = await openPage(ask, address);
        await phone.until(`document.getElementById('enter')?.hidden === false`);
        await phone.evaluate(`document.getElementById('name').value = 'Phone ${i}'`);
        await phone.evaluate(`document.querySelector('#enter button').click()`);
      }
      const alive = (min: number): string => `(([alive]) => alive >= ${min})(${COUNTS})`;
      await projector.until(`${COUNTS}.reduce((sum, count) => sum + count, 0) === 30`);
      // Names are gossiped too, so some arrive after the member has appeared.
      await projector.until(`!document.getElementById('ring').textContent.includes('anonymous')`);
      const names = String(await projector.evaluate(`document.getElementById('ring').textContent`));
      for (const name of ['Laptop 1', `Laptop ${BY_UDP + BY_RELAY}`, `Phone ${PHONES}`]) expect(names).toContain(name);

      /** The first key press asks the question, and the second starts the demonstration. */
      const play = async (key: string): Promise<void> => {
        await projector.evaluate(press(key));
        await projector.until(`document.getElementById('guesses').hidden === false`);
        await projector.evaluate(press(key));
      };
      await play('r');
      await projector.until(`document.querySelectorAll('.name.knows').length === 30`);

      await play('l');
      room.unplug(1);
      await projector.until(`[...document.querySelectorAll('.dead')].some((name) => name.textContent === 'Laptop 1')`);
      room.plug(1);
      await projector.until(`document.querySelector('.dead') === null`);
      await projector.until(alive(MIN_ALIVE));

      await play('c');
      await projector.until(`['.pizza', '.sushi'].every((plan) => document.querySelector(plan) !== null)`);
      await projector.until(`document.getElementById('say').textContent.includes('was lost')`);
      await projector.evaluate(press('Escape'));
      await projector.until(alive(MIN_ALIVE));

      await play('x');
      await projector.until(`document.getElementById('say').textContent.includes('The rumor has reached')`);

      program.kill('SIGTERM');
      await projector.until(`document.getElementById('say').textContent.startsWith('The room is not responding.')`);
    });
  },
);
