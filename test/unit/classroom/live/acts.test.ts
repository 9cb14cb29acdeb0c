import { expect, test } from 'vitest';
import type { ReceivedReport, Snapshot } from '../../../../src/classroom/live/acts/act.ts';
import { ACTS, type ActName } from '../../../../src/classroom/live/acts/acts.ts';
import type { Dot } from '../../../../src/classroom/live/view-types.ts';

const NAMES = ['Ann', 'Ben', 'Cy', 'Dee', 'the projector'];
const [ANN, BEN, CY, DEE, PROJECTOR] = [0, 1, 2, 3, 4];
const BELIEFS: Record<string, Dot['belief']> = { a: 'alive', s: 'suspect', d: 'dead' };

/** One letter per member: alive, suspect or dead. */
const dotsOf = (beliefs: string): Dot[] =>
  beliefs.split('').map((letter, id) => ({ id, name: NAMES[id]!, belief: BELIEFS[letter]! }));

/** Returns a function for the status at a given second. Reports are listed by member. */
function begin(act: ActName) {
  const nameOf = (id: number) => NAMES[id]!;
  const getStatus = ACTS[act].begin({
    dots: dotsOf('aaaa'),
    projector: PROJECTOR,
    fault: { cut: CY },
    closed: undefined,
    nameOf,
  });
  return (
    seconds: number,
    beliefs: string,
    fields: Partial<ReceivedReport>[] = [],
    heard: Snapshot['heard'] = new Map(),
  ) => {
    const at = seconds * 1_000;
    const reports = new Map(fields.map((each, id) => [id, { run: 1, sentAt: at, now: at, at, ...each }]));
    return getStatus({ at, dots: dotsOf(beliefs), heard, reports });
  };
}

test('a part says "your code" only for own code, and "pushed" only for a push', () => {
  const heard = new Map([
    [ANN, { via: PROJECTOR, by: 'push' }],
    [BEN, { via: ANN, by: 'delta' }],
    [CY, { via: ANN }],
  ]);
  const rumor = { received: 2, pushed: 4 };
  const outcome = begin('rumor')(25, 'aaaa', [{ rumor, hasOwnPush: true }, { rumor }, {}, { rumor }], heard).conclude();
  expect([ANN, BEN, CY, DEE].map((id) => outcome.partOf!(id))).toEqual([
    [
      'The projector pushed it to you.',
      'Your node received it twice, and your code pushed it 4 times.',
      'You told Ben and Cy.',
    ],
    [
      'Your node got it by comparing its data with Ann.',
      'Your node received it twice, and pushed it 4 times.',
      '2 of 4, including you, told nobody new. Pushes that bring no news are the subject of step 04.',
    ],
    ['It came from Ann.', expect.stringContaining('told nobody new')],
    ['Your node received the rumor twice, but did not store it.'],
  ]);
  expect(outcome.right).toBe(1);
});

test('a replay names a missing report, and invents no arrow for it', () => {
  const heard = new Map([
    [ANN, { via: PROJECTOR }],
    [BEN, { via: ANN }],
    [CY, { via: DEE }],
  ]);
  const { replay, right } = begin('rumor')(25, 'aaaa', [], heard).conclude();
  expect(replay.map(({ say }) => say)).toEqual([
    'The projector tells Ann. That makes 1 of 4.',
    'Ann tells Ben. That makes 2 of 4.',
    expect.stringContaining('No report came from Dee. The reports do not show the whole path to Cy.'),
  ]);
  expect(replay.at(-1)!.arrows!.map(({ to }) => to)).toEqual([ANN, BEN]);
  expect(right).toBeUndefined();
});

test.each(['asaa', 'adaa'])("a bystander's hiccup (%s) settles nothing", (beliefs) => {
  const statusAt = begin('lid');
  statusAt(3, beliefs);
  statusAt(4, 'aaaa');
  expect(statusAt(30, 'aaaa')).toMatchObject({ isOver: false, say: expect.stringMatching(/^One volunteer/) });
});

test('the volunteer is the member that comes back, and not one that left earlier', () => {
  const statusAt = begin('lid');
  statusAt(5, 'daaa');
  expect(statusAt(10, 'daad').say).toBe('The projector has declared Ann and Dee dead. Ann: open your laptop now.');
  statusAt(20, 'daaa');
  expect(statusAt(25, 'daaa')).toMatchObject({ isOver: true, subject: DEE });
});

test('the first probe is found by its age, however the clocks differ', () => {
  const probed = (now: number, age: number) => ({
    subject: DEE,
    now,
    outage: { probe: { at: now - age, proxies: [CY] } },
  });
  const { replay } = begin('lid')(10, 'aaad', [probed(9_000, 7_000), probed(5_000_000, 8_000)]).conclude();
  expect(replay[0]!.say).toMatch(/^Ben pings Dee, and gets no ack/);
  expect(replay[1]!.say).toContain('No report confirms a ping by Cy.');
});

test('a plan is not called lost while a node with a wrong merge still holds it', () => {
  const statusAt = begin('cut');
  const holding = (...plans: string[]) => plans.map((lunch) => ({ lunch }));
  expect(statusAt(30, 'aadd', holding('sushi', 'sushi', 'pizza', 'pizza')).left).toBe(5);
  const healed = holding('sushi', 'pizza', 'pizza', 'pizza');
  expect(statusAt(40, 'aaaa', healed).isOver).toBe(false);
  const status = statusAt(70, 'aaaa', healed);
  expect(status.isOver).toBe(true);
  expect(status.conclude()).toMatchObject({
    right: 0,
    say: 'Lunch is pizza on 3 of 4 screens. It is still sushi for Ann.',
  });
});

test('a phone that locks itself is not taken for the volunteer', () => {
  const statusAt = begin('lid');
  expect(statusAt(15, 'daaa', [{ isPhone: true, at: 0 }]).subject).toBeUndefined();
  expect(statusAt(16, 'daaa', [{ at: 0 }]).subject).toBe(ANN);
});

test('a node that has forgotten the outage in a restart counts as a missing report', () => {
  const reports = [{ subject: DEE, hasRestarted: true }, { subject: DEE }, { subject: DEE }];
  expect(begin('lid')(10, 'aaad', reports).conclude().say).toContain('No report came from the projector and Ann.');
});

test('code that sent no push is not told about wasted pushes', () => {
  const heard = new Map([ANN, BEN].map((id) => [id, { via: PROJECTOR, by: 'push' }]));
  const rumor = { received: 3, pushed: 0 };
  const reports = [
    { rumor, hasOwnPush: true },
    { rumor, isPhone: true },
  ];
  const outcome = begin('rumor')(25, 'aaaa', reports, heard).conclude();
  expect(outcome.partOf!(ANN).join(' ')).toMatch(/your code never pushed it. Check .* steps 01 and 02.$/);
  expect(outcome.partOf!(BEN).join(' ')).toMatch(/3 times, but never pushed it.$/);
});

test('the count of a phone that locked early does not lower the average', () => {
  const heard = new Map([ANN, BEN, CY, DEE].map((id) => [id, { via: PROJECTOR }]));
  const locked = { rumor: { received: 1, pushed: 1 }, at: 1_000 };
  const reports = [{ rumor: { received: 4, pushed: 4 } }, locked, locked, locked];
  expect(begin('rumor')(25, 'aaaa', reports, heard).conclude().right).toBe(2);
});

test.each([
  ['stays locked', 'sushi', 20_000, undefined],
  ['is unlocked', 'pizza', 61_000, 0],
])('a partition waits for a side that %s', (_, lunch, reportedAt, right) => {
  const statusAt = begin('cut');
  const reports = (plan: string, at: number) => [
    { lunch: plan },
    { lunch: plan },
    { lunch: 'pizza', at },
    { lunch: 'pizza', at },
  ];
  statusAt(30, 'aaaa', reports('sushi', 20_000));
  expect(statusAt(40, 'aadd', reports('sushi', 20_000))).toMatchObject({
    isOver: false,
    say: expect.stringContaining('Cy and Dee: wake your screen.'),
  });
  const end = statusAt(right === undefined ? 100 : 61, 'aaaa', reports(lunch, reportedAt));
  expect([end.isOver, end.conclude().right]).toEqual([true, right]);
  if (right === 0) expect(end.conclude().replay[0]!.say).toContain('pizza for 2 of you, and sushi for 2');
});
