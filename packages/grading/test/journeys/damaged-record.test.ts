import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { HAS_TERMINAL, Workshop } from '../../../../test/journeys/workshop.ts';

const RECORD = '.workshop/record.json';
const DECIDED = JSON.stringify({ version: 2, choices: { 'decide-the-fanout': { value: '3', time: 1 } } });

/** A copy whose record was whole when a command last read it. */
async function workshopWithRecord() {
  const workshop = Workshop.fresh();
  workshop.write(RECORD, DECIDED);
  await workshop.run('hint', '1');
  return workshop;
}

function damage(workshop: Workshop): string {
  const text = workshop.read(RECORD).slice(0, -20);
  workshop.write(RECORD, text);
  return text;
}

test('a damaged record is set aside, restored and reported, each time', async () => {
  const workshop = await workshopWithRecord();
  const first = damage(workshop);
  const { stderr } = await workshop.run('hand-in', 'ann', '--steps', '1');
  expect(stderr).toMatch(/record.json was damaged, so its last good copy is used.* may be missing/);
  const sent = unzipSync(readFileSync(join(workshop.root, 'ann.zip')))['learner-record.json'];
  expect(new TextDecoder().decode(sent)).toContain('decide-the-fanout');
  expect(await workshop.run('hint', '1')).toMatchObject({ stderr: '', stdout: expect.stringContaining('Hint 2') });

  const second = damage(workshop);
  expect((await workshop.run('hint', '1')).stderr).toContain(`${RECORD}.unreadable-2`);
  expect([workshop.read(`${RECORD}.unreadable`), workshop.read(`${RECORD}.unreadable-2`)]).toEqual([first, second]);
});

test('without a good copy, a command says what is missing', async () => {
  const workshop = Workshop.fresh();
  workshop.write(RECORD, DECIDED.slice(0, -20));
  expect((await workshop.run('hint', '1')).stderr).toMatch(/has no good copy.*decisions.*record.json.unreadable/);
});

test("a later release's record is left alone, and every command that goes on without it says so", async () => {
  const workshop = await workshopWithRecord();
  workshop.write(RECORD, '{"version":3}');
  for (const command of ['hint 1', 'hand-in ann --steps 1', 'undo --list']) {
    expect((await workshop.run(...command.split(' '))).stderr, command).toContain('from a newer version');
  }
  expect(workshop.read(RECORD)).toBe('{"version":3}');
});

test('an import takes the last good copy, and changes nothing in the other folder', async () => {
  const [other, workshop] = [await workshopWithRecord(), Workshop.fresh()];
  const damaged = damage(other);
  const { stdout, stderr } = await workshop.run('update', '--from', other.root);
  expect(stdout + stderr).toContain('its last good copy was imported');
  expect([other.read(RECORD), workshop.read(RECORD)]).toEqual([damaged, expect.stringContaining('decide-the-fanout')]);
});

test.runIf(HAS_TERMINAL)('watch mode says so on its screen', async () => {
  const workshop = await workshopWithRecord();
  damage(workshop);
  await workshop.terminal('start', '1', '--no-open').shows('record.json was damaged');
  expect(workshop.read(RECORD)).toContain('decide-the-fanout');
});
