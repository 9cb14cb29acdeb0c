import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { test, type TestContext } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { join, type Gossip } from './index.ts';

/** Ten rounds a second, so that the tests are quick. */
const round = 100;

/** A member that leaves when the test is over. */
async function start(t: TestContext, name: string, seeds: string[] = []): Promise<Gossip> {
  const member = await join({ name, seeds, secret: 'for tests', round });
  t.after(() => member.leave());
  return member;
}

/** Polls until the condition holds, and fails after two minutes. */
async function until(condition: () => boolean): Promise<void> {
  for (let i = 0; i < 2400 && !condition(); i++) await sleep(50);
  assert.ok(condition(), 'timed out after two minutes');
}

const stateOf = (member: Gossip, name: string) => member.members().find((peer) => peer.name === name)?.state;

await test('a value reaches every member, and the last writer wins', async (t) => {
  const anna = await start(t, 'anna');
  const [ben, cleo] = [await start(t, 'ben', [anna.address]), await start(t, 'cleo', [anna.address])];
  ben.set('color', 'red');
  await until(() => anna.get('color') === 'red' && cleo.get('color') === 'red');
  cleo.set('color', 'blue');
  await until(() => anna.get('color') === 'blue' && ben.get('color') === 'blue');
});

await test('a killed member is reported as dead, and a graceful leave as left', async (t) => {
  const anna = await start(t, 'anna');
  const options = JSON.stringify({ name: 'dan', seeds: [anna.address], secret: 'for tests', round });
  const program = `import { join } from ${JSON.stringify(import.meta.resolve('./index.js'))}; await join(${options})`;
  const dan = spawn(process.execPath, ['--input-type=module', '--eval', program]);
  t.after(() => dan.kill());
  const eva = await start(t, 'eva', [anna.address]);
  await until(() => stateOf(anna, 'dan') === 'alive' && stateOf(eva, 'dan') === 'alive');
  dan.kill('SIGKILL');
  await eva.leave();
  await until(() => stateOf(anna, 'dan') === 'dead' && stateOf(anna, 'eva') === 'left');
});
