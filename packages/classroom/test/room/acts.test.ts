import { describe, expect, test } from 'vitest';
import type { ReceivedReport, Snapshot } from '../../room/acts/act.ts';
import { ACTS, type ActName } from '../../room/acts/acts.ts';
import { concludeOutage } from '../../room/acts/outage-replay.ts';
import type { Dot, Frame } from '../../room/view-types.ts';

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

/** Such as `Ann source | Ben knows; Ann > Ben`. An arrow from an earlier frame is in parentheses. */
function drawn({ columns, arrows = [] }: Frame): string {
  const marks = columns
    .filter(({ length }) => length > 0)
    .map((column) => column.map(({ id, state }) => `${NAMES[id]} ${state}`).join(', '));
  const links = arrows.map(
    ({ from, to, isOld }) => `${isOld ? '(' : ''}${NAMES[from]} > ${NAMES[to]}${isOld ? ')' : ''}`,
  );
  return `${marks.join(' | ')}; ${links.join(', ')}`.replaceAll('the projector', 'P');
}

describe('a rumor that reaches Ann, and through her Ben and Cy,', () => {
  const heard = new Map([
    [ANN, { via: PROJECTOR, by: 'push' }],
    [BEN, { via: ANN, by: 'push' }],
    [CY, { via: ANN, by: 'delta' }],
  ]);
  const reports = [1, 3, 3, undefined].map((received) => (received ? { rumor: { received, pushed: 1 } } : {}));

  test('is replayed one generation at a time', () => {
    const { say, right, replay, partOf } = begin('rumor')(25, 'aaaa', reports, heard).conclude();
    expect([say, right]).toEqual(['The rumor has reached 3 of 4. The average node received it 2.3 times.', 1]);
    expect(replay.map(drawn)).toEqual([
      'P source | Ann knows | Ben unreached, Cy unreached | Dee unreached; P > Ann',
      'P source | Ann knows | Ben knows, Cy knows | Dee unreached; (P > Ann), Ann > Ben, Ann > Cy',
      'P source | Ann told | Ben redundant, Cy redundant | Dee unreached; (P > Ann), (Ann > Ben), (Ann > Cy)',
    ]);
    expect(replay.map(({ counts }) => counts)).toEqual([
      ['', '1', ''],
      ['', '1', '3'],
      ['', '1', '3'],
    ]);
    expect(replay[1]!.arrows!.map(({ kind }) => kind)).toEqual(['rumor', 'rumor', 'sync']);
    expect(replay[1]!.say).toBe(
      'Ann tells Ben and Cy. It reaches Cy when two nodes compare their data (dashed). That makes 3 of 4.',
    );
    expect(partOf!(DEE)).toEqual(['The rumor had not reached your node by the end.']);
  });

  test.each([
    ['aaaa', [false, false, false]],
    ['aaad', [false, false, true]],
  ])('with the beliefs %s, is over after 3 quiet seconds unless a live node lacks it', (beliefs, expected) => {
    const statusAt = begin('rumor');
    expect([4, 6, 7].map((second) => statusAt(second, beliefs, reports, heard).isOver)).toEqual(expected);
  });

  test('under packet loss, counts the running nodes that were doubted', () => {
    const statusAt = begin('loss');
    const locked = [...reports.slice(0, 3), { at: 0 }];
    expect(statusAt(2, 'aaaa', reports)).toMatchObject({ say: expect.stringContaining('about to drop'), left: 3 });
    expect(statusAt(10, 'aaaa', reports, heard).say).toMatch(/3 of 4 have heard the rumor. Is anyone suspected\?$/);
    expect(statusAt(11, 'aaaa', reports, heard).conclude().right).toBeUndefined();
    const status = statusAt(20, 'ssad', locked, heard);
    expect(status).toMatchObject({
      say: expect.stringContaining('That includes 2 suspected'),
      left: 15,
      isOver: false,
    });
    expect([ANN, CY].map((id) => status.stateOf!(id))).toEqual([undefined, 'knows']);
    expect(statusAt(35, 'daaa', reports, heard).conclude()).toMatchObject({
      say: expect.stringContaining('the projector suspected 2 of the running nodes, and declared 1 dead.'),
      right: 1,
    });
  });
});

describe('a partition', () => {
  const holding = (...plans: (string | undefined)[]) => plans.map((lunch) => ({ lunch }));
  const SPLIT = holding('sushi', 'sushi', 'pizza', 'pizza');

  test('gives pizza to one side, and then sushi to the other', () => {
    const statusAt = begin('cut');
    const none = holding(undefined, undefined, undefined, undefined);
    expect(statusAt(4, 'aaaa', none)).toMatchObject({
      say: 'The network is about to be partitioned.',
      write: undefined,
    });
    expect([10, 12].map((second) => statusAt(second, 'aaaa', none).write)).toEqual(
      [DEE, CY].map((by) => ({ by, plan: 'pizza' })),
    );
    const status = statusAt(20, 'aaaa', holding(undefined, undefined, 'pizza'));
    expect(status.write).toEqual({ by: ANN, plan: 'sushi' });
    expect([ANN, CY, DEE].map((id) => status.stateOf!(id))).toEqual(['unreached', 'pizza', 'silent']);
    expect([ANN, CY].map((id) => status.partOf!(id)[0])).toEqual([
      expect.stringMatching(/^No lunch/),
      expect.stringMatching(/^The network is/),
    ]);
    expect(status.conclude().say).toMatch(/^The two sides did not both report a plan/);
  });

  test.each([
    ['pizza', 'The later write, sushi, was lost', 0, 'After it heals, the higher writer ID wins the tie', ANN],
    ['sushi', 'The earlier write, pizza, was lost', 1, 'Lunch is sushi on 4 of 4 screens.', CY],
  ])('that ends on %s says: %s', (plan, sentence, answer, caption, loser) => {
    const statusAt = begin('cut');
    statusAt(30, 'aaaa', SPLIT);
    const status = statusAt(36, 'aaaa', holding(plan, plan, plan, plan));
    const { say, right, replay, partOf } = status.conclude();
    expect([status.isOver, say, right]).toEqual([true, expect.stringContaining(sentence), answer]);
    expect(replay.map(({ isSplit }) => isSplit)).toEqual([true, false]);
    expect(replay.map(drawn)).toEqual([
      'Ann sushi, Ben sushi | Cy pizza, Dee pizza; ',
      `Ann ${plan}, Ben ${plan} | Cy ${plan}, Dee ${plan}; `,
    ]);
    expect(replay[1]!.say).toContain(caption);
    expect([loser, 3 - loser].map((id) => partOf!(id)[0])).toEqual([
      expect.stringMatching(/^Your node held/),
      expect.stringMatching(/^The other side's/),
    ]);
  });

  test('whose sides never sync ends a minute after it heals', () => {
    const statusAt = begin('cut');
    expect([30, 94, 95].map((second) => statusAt(second, 'aaaa', SPLIT).isOver)).toEqual([false, false, true]);
    expect(statusAt(95, 'aaaa', SPLIT).conclude()).toMatchObject({ say: 'The two sides still disagree.', right: 2 });
  });
});

describe("the replay of Dee's closed laptop", () => {
  const at = (second: number, via?: number) => ({ at: 1_000 * second, via });
  const outages = [
    { probe: { at: 2_000, proxies: [BEN] }, suspect: at(3), dead: at(8), alive: at(15, DEE) },
    { relayedFor: [ANN], suspect: at(4, ANN), dead: at(9.5) },
    {},
    { alive: { ...at(14, ANN), by: 'delta' } },
  ];
  function conclude(closedAt?: number) {
    const reports = new Map(
      outages.map((outage, id) => [id, { run: 1, sentAt: 0, now: 20_000, at: 20_000, subject: DEE, outage }]),
    );
    const initial = {
      dots: dotsOf('aaaa'),
      projector: PROJECTOR,
      fault: undefined,
      closed: DEE,
      nameOf: (id: number) => NAMES[id]!,
    };
    return concludeOutage(initial, { at: 20_000, dots: initial.dots, heard: new Map(), reports }, DEE, closedAt);
  }

  test.each([
    [5_000, 'about 3 seconds after going silent', 0],
    [undefined, 'about 6 seconds after the first ping without an ack', 1],
    [-8_000, 'about 16 seconds after going silent', 2],
    [9_000, 'was declared dead.', undefined],
  ])('closed at %s ms says %j', (closedAt, text, right) => {
    expect(conclude(closedAt)).toMatchObject({ say: expect.stringContaining(text), right });
  });

  test('goes from the first ping to the refutation', () => {
    const { replay } = conclude();
    expect(replay.map(drawn)).toEqual([
      'Ann alive | Ben alive | Dee closed; Ann > Dee',
      'Ann alive | Ben alive | Dee closed; (Ann > Dee), Ann > Ben, Ben > Dee',
      'Ann suspects | Ben alive | Dee closed; (Ann > Dee), (Ann > Ben), (Ben > Dee)',
      'Ann suspects | Ben suspects | P silent, Cy alive; Ann > Ben',
      'Ann declares | Ben suspects | P silent, Cy alive; (Ann > Ben)',
      'Ann declares | Ben declares | P silent, Cy alive; (Ann > Ben)',
      'Dee reopened | Ann convinced | P silent, Ben declares, Cy alive; Dee > Ann',
    ]);
    expect([3, 6].map((index) => replay[index]!.arrows![0]!.kind)).toEqual(['suspicion', 'refutation']);
    expect([1, 2, 3, 5, 6].map((index) => replay[index]!.say)).toEqual([
      'Ann asks Ben to ping Dee too. No ack comes back.',
      'Ann suspects Dee, who has 4.5 seconds to refute that.',
      '2 of 4 peers suspect Dee: 1 from their own probe, and 1 through gossip. No report came from the projector.',
      'Each node waits out its own timer. 1.5 seconds later, 2 of 4 peers have declared Dee dead.',
      'Dee learns by comparing data with Ann that it was declared dead, and refutes that. ' +
        '1 of 4 peers see Dee alive again.',
    ]);
  });

  test('tells each member its own part', () => {
    expect([ANN, BEN, CY, DEE].map((id) => conclude().partOf!(id))).toEqual([
      ['Your probe of Dee got no ack.', 'Your node declared Dee dead.', 'The refutation came from Dee.'],
      ['Ann told you that Dee was suspected.', 'Your node declared Dee dead.'],
      [],
      [
        'While you were away, 2 of 4 peers reported you dead.',
        'The first ping that you missed came from Ann.',
        'Your node found out by comparing data with Ann, and refuted it.',
      ],
    ]);
  });
});
