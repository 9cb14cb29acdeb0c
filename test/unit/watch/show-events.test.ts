import { expect, test, vi } from 'vitest';
import { FakeWorld } from '../terminal-viewer/fakes.ts';
import { BROKEN, FAILURE, found, GREEN, openSession, RED, tested } from './fake-session.ts';

const input = { printed: ['mine'], printedCount: 1, inspect: 'which nodes' };
const outcome = { ...RED, printed: 'of another test\nmine\n', tests: [{ ...FAILURE, input }] };

test('a failure shows only its own output, and e records its events', async () => {
  const driver = openSession().after(tested(outcome));
  expect(driver.screen()).toContain('| mine');
  expect(driver.screen()).not.toContain('another test');
  expect(driver.screen()).toContain('e events');
  const histories = [{ node: 0, events: [], notes: [] }];
  driver.host.inspectTest.mockResolvedValue({ ...outcome, tests: [{ ...FAILURE, input: { ...input, histories } }] });
  driver.after('e');
  await expect.poll(() => driver.host.takeTerminal).toHaveBeenCalledOnce();
  expect(driver.host.inspectTest.mock.calls[0]![0]).toBe('which nodes');
});

test('without events, e says where to find some', () => {
  const driver = openSession().after(tested(RED), 'e');
  expect(driver.words()).toContain('press v, select a node, and press e');
  expect(driver.host.takeTerminal).not.toHaveBeenCalled();
});

test('ten rows show the start of a printed object, however long the failure is', () => {
  const printed = ['{', '  first: 1,', '  second: 2,', '  third: 3', '}'];
  const message = FAILURE.message!.replace('returned', 'and so on '.repeat(60));
  const tests = [{ ...FAILURE, explanation: undefined, message, input: { printed, printedCount: printed.length } }];
  const driver = openSession().resize(81, 10);
  expect(driver.after(tested({ ...outcome, tests })).screen()).toMatch(/expected[^]*printed.*\{ first: 1, second/);
});

function historiesOf(version: string) {
  const event = (round: number) => ({
    round,
    offset: 0,
    title: `${version} ${round}`,
    details: [],
    state: '',
    lines: {},
  });
  return [{ node: 0, events: [0, 1, 2].map(event), notes: [] }];
}

async function expectDrawn(world: FakeWorld, pattern: RegExp): Promise<void> {
  await vi.waitFor(() => expect(world.stdout.text).toMatch(pattern), { timeout: 180_000, interval: 1 });
  world.stdout.text = '';
}

test.each(['step', 'own'])('the events of a failing %s test follow each save, and close on a pass', async (kind) => {
  const world = new FakeWorld();
  world.env = { NO_COLOR: '1' };
  const driver = openSession();
  const closed = new Promise((resolve) =>
    driver.host.takeTerminal.mockImplementation((show) => resolve(show(world.io))),
  );
  const ownTests = { printed: '', tests: [] };
  function fail(version: string): void {
    const histories = historiesOf(version);
    const own = { id: '1', title: 'mine', state: 'failed', run: { seed: 1, histories } } as const;
    driver.host.inspectTest.mockResolvedValue({ ...outcome, tests: [{ ...FAILURE, input: { ...input, histories } }] });
    if (kind === 'step') driver.after(tested(outcome));
    else driver.after(tested(GREEN), found({ ownTests: { ...ownTests, tests: [own] } }));
  }
  fail('old');
  driver.after('e');
  await expectDrawn(world, /expected (others only|by your test: mine)[^]*> r2 old/);
  await world.press('[');
  await expectDrawn(world, /> r1 old/);
  driver.save().after(tested(BROKEN));
  await expectDrawn(world, /OLD CODE.*Syntax error/);
  driver.save();
  fail('new');
  await expectDrawn(world, /> r1 new/);
  driver.save().after(tested(GREEN), found({ ownTests }));
  expect(await closed).toEqual({ interrupted: false });
});
