import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { SPARE } from '../../../src/runner/jobs/job.ts';
import { Supervisor, type Child } from '../../../src/runner/supervisor.ts';
import { temporaryFolder } from '../support/code-folder.ts';

/** Supervises a program that answers every message with the way it was started. */
function createSupervisor(): Supervisor {
  const entry = join(temporaryFolder(), 'program.mjs');
  writeFileSync(
    entry,
    `process.on('message', () => process.send(process.argv.includes('${SPARE}') ? 'spare' : 'new'));`,
  );
  const supervisor = new Supervisor({ entry });
  onTestFinished(() => supervisor.close());
  return supervisor;
}

function take(supervisor: Supervisor, isBackground = false): Child {
  const child = supervisor.take(isBackground);
  onTestFinished(() => child.kill());
  return child;
}

async function originOf(child: Child): Promise<unknown> {
  if (!child.isAlive) return 'dead';
  return new Promise((resolve) => {
    child.watch({ onMessage: resolve, onExit: () => resolve('dead') });
    child.send({});
  });
}

async function withDeadSpare(): Promise<Supervisor> {
  const supervisor = createSupervisor();
  const child = take(supervisor);
  supervisor.reuse(child);
  child.kill();
  await child.drained;
  return supervisor;
}

test('there is one spare, which background work leaves alone', async () => {
  const supervisor = createSupervisor();
  supervisor.prepare();
  supervisor.prepare();
  const children = [take(supervisor, true), take(supervisor), take(supervisor)];
  expect(await Promise.all(children.map(originOf))).toEqual(['new', 'spare', 'new']);
});

test('a spare that has died is not handed out', async () => {
  expect(await originOf(take(await withDeadSpare()))).toBe('new');
});

test('a spare that has died is replaced', async () => {
  const supervisor = await withDeadSpare();
  supervisor.prepare();
  expect(await originOf(take(supervisor))).toBe('spare');
});

test('closing ends the spares, and any process that is returned later', () => {
  const supervisor = createSupervisor();
  const [early, late] = [take(supervisor), take(supervisor)];
  supervisor.reuse(early);
  supervisor.close();
  expect([early.isAlive, late.isAlive]).toEqual([false, true]);
  supervisor.reuse(late);
  expect(late.isAlive).toBe(false);
});

test('no spare is started after closing', async () => {
  const supervisor = createSupervisor();
  supervisor.close();
  supervisor.prepare();
  expect(await originOf(take(supervisor))).toBe('new');
});
