import { expect, test } from 'vitest';
import { isEstranged, marksOf, sidesOf } from '../../playground/beliefs.ts';
import { PLACES } from '../../playground/cluster.ts';
import { sentenceOf } from '../../playground/sentence.ts';
import type { PlaygroundState } from '../../playground/state.ts';
import { codeOf, describeCode } from '../../playground/step-code.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { FEATURES, nodesWith, spreadWith, stateWith, write } from './states.ts';

const [pizza, sushi] = [write('pizza', 1, 4), write('sushi', 1, 9)];
const say = (changes: Partial<PlaygroundState>) => sentenceOf(stateWith(changes));
const allHave = { nodes: nodesWith(() => pizza), spread: spreadWith({ contenders: [pizza] }) };

test('the invitation names the tool that is selected', () => {
  expect(say({ topic: 'tool', tool: 'tell' })).toContain('to tell it');
  expect(say({ topic: 'tool', tool: 'crash' })).toContain('to crash it');
});

test('a spread credits repair with the nodes that it reached', () => {
  expect(say(allHave)).toBe('All 64 working nodes know “pizza” after 6 rounds.');
  expect(say({ ...allHave, down: [1], spread: spreadWith({ contenders: [pizza], repaired: 20 }) })).toBe(
    'All 63 working nodes know “pizza” after 6 rounds. Repair reached 20 of them.',
  );
});

test('a crashed node is not missed, until it is revived', () => {
  const state = { ...allHave, nodes: nodesWith((node) => (node === 7 ? undefined : pizza)) };
  expect(say({ ...state, down: [7] })).toContain('All 63 working nodes');
  expect(say({ ...state, topic: 'revive' })).toBe(
    '“pizza” reached 63 of 64 nodes before they all stopped spreading it. It missed 1 node.',
  );
});

test('two values race until the spread is over', () => {
  const nodes = nodesWith((node) => (node < 24 ? pizza : sushi));
  const contenders = [sushi, pizza];
  expect(say({ nodes, spread: spreadWith({ contenders, isOver: false }) })).toBe(
    '“pizza” and “sushi” race each other.',
  );
  expect(say({ nodes, spread: spreadWith({ contenders }) })).toContain(
    '24 nodes hold “pizza”, and 40 nodes hold “sushi”.',
  );
});

test.each([
  ['a higher version', write('sushi', 2, 1), false, '“sushi” is version 2, which beats version 1.'],
  ['a higher writer', sushi, false, 'node 9’s “sushi” beats node 4’s, because the higher node ID breaks the tie.'],
  [
    'a lower writer',
    write('sushi', 1, 2),
    false,
    'node 2’s “sushi” beats node 4’s, because the lower node ID breaks the tie.',
  ],
  ["the stand-in's rule", sushi, true, '“sushi” wins by coming later in the alphabet.'],
])('a value that won by %s says so', (_, winner, isStandIn, reason) => {
  const spread = spreadWith({ contenders: [pizza, winner], switches: [[pizza, winner]] });
  const sentence = say({ nodes: nodesWith(() => winner), spread, code: { features: FEATURES, isStandIn } });
  expect(sentence).toMatch(/^“pizza” is lost/);
  expect(sentence).toContain(reason);
});

test('no rule is claimed for code whose nodes switch in both directions', () => {
  const switches = [[pizza, sushi] as const, [sushi, pizza] as const];
  const spread = spreadWith({ contenders: [pizza, sushi], switches });
  expect(say({ nodes: nodesWith(() => sushi), spread })).toContain('lost by chance');
});

test('a write dies with its holders, whether or not its round has been played', () => {
  const lastWrite = { node: 4, value: 'pizza' };
  const nodes = nodesWith((node) => (node === 4 || node === 5 ? pizza : undefined));
  const played = { lastWrite, nodes, spread: allHave.spread, topic: 'crash' } as const;
  expect(say({ lastWrite, writes: [lastWrite], down: [4], topic: 'crash' })).toContain('the only node that had it');
  expect(say({ lastWrite, writes: [{ ...lastWrite, isSent: true }], down: [4], topic: 'crash' })).not.toContain('lost');
  expect(say({ ...played, down: [4] })).toBe('Node 4 has crashed, but no working node considers it down yet.');
  expect(say({ ...played, down: [4, 5] })).toBe('“pizza” is lost: all 2 nodes that had it have crashed.');
  expect(say({ ...played, down: [4, 5, 6] })).toContain('Node 6 has crashed');
});

test('the news of a crash is counted among working nodes, and marks those that believe it', () => {
  const believing = (count: number) =>
    stateWith({
      topic: 'crash',
      down: [0, 63],
      nodes: nodesWith(
        () => undefined,
        (node, member) => (member !== 63 ? undefined : node < count ? 'dead' : 'suspect'),
      ),
    });
  expect(sentenceOf(believing(0))).toContain('suspect it');
  expect(sentenceOf(believing(3))).toContain('only 2 of 62');
  expect(marksOf(believing(3)).slice(0, 4)).toEqual([undefined, 'dead', 'dead', 'suspect']);
  expect(marksOf({ ...believing(3), topic: 'spread' })).not.toContain('dead');
  expect(sentenceOf(believing(63))).toBe('All 62 working nodes know that node 63 is down.');
});

const cut = [
  { x: -1, y: 0 },
  { x: 1, y: 0.001 },
] as const;
const isTop = (node: number) => PLACES[node]!.y < 0.0005;
const top = PLACES.filter((_, node) => isTop(node)).length;
const estranged = nodesWith(
  () => pizza,
  (node, member) => (isTop(node) === isTop(member) ? undefined : 'dead'),
);

test('each side of a cut has its own belief', () => {
  const nodes = estranged.map((node, id) => (isTop(id) ? node : { ...node, beliefs: [] }));
  expect(sidesOf(stateWith({ cut, lastCut: cut, nodes }))).toEqual([
    { name: 'top', size: top, givenUp: 64 - top },
    { name: 'bottom', size: 64 - top, givenUp: 0 },
  ]);
  expect(say({ cut, lastCut: cut, nodes, topic: 'cut' })).not.toContain('Each side');
});

test('the sides are estranged once each has given up that share of the other', () => {
  // Each side gives up the odd nodes of the other, which are about half of it.
  const nodes = nodesWith(
    () => pizza,
    (node, member) => (isTop(node) !== isTop(member) && member % 2 === 1 ? 'dead' : undefined),
  );
  const state = stateWith({ lastCut: cut, nodes });
  expect([isEstranged(state, 0.3), isEstranged(state, 0.7)]).toEqual([true, false]);
  expect(sidesOf({ ...state, down: [...PLACES.keys()].filter(isTop) })).toBeUndefined();
});

const oneMistake = nodesWith(
  () => pizza,
  (node, member) => (node === 1 && member === 2 ? 'dead' : undefined),
);

test('a mistaken node is marked during a spread only if the network has been cut', () => {
  const markOf = (changes: Partial<PlaygroundState>) => marksOf(stateWith({ nodes: oneMistake, ...changes }))[1];
  expect([markOf({}), markOf({ lastCut: cut }), markOf({ topic: 'loss' })]).toEqual([undefined, 'dead', 'dead']);
});

test.each([
  [{ topic: 'loss' }, 'No message is lost.'],
  [
    { topic: 'loss', loss: 0.3, nodes: oneMistake },
    'The network loses 30% of all messages. Now 1 node thinks that a working node is down.',
  ],
  [{ topic: 'heal' }, 'The network is whole, and no working node is thought to be down.'],
  [
    { topic: 'heal', nodes: oneMistake },
    'The network is whole, but 1 node thinks that a working node is down. If that lasts, turn on Repair.',
  ],
  [
    { topic: 'repair', hasRepair: true },
    'Repair is on: every other round, each node compares notes with a random one.',
  ],
] as const)('state %# says "$1"', (changes, sentence) => {
  expect(say(changes)).toBe(sentence);
});

test('repair is suggested after a heal, unless finding it is the dare', () => {
  const apart = { lastCut: cut, nodes: estranged, topic: 'heal' } as const;
  expect(say(apart)).toContain('Only repair');
  expect(say({ ...apart, dares: ['reunited'] })).not.toContain('repair');
  expect(say({ ...apart, hasRepair: true })).not.toContain('stay apart');
});

test('a cut is told from its first moment to the reunion, and never by an earlier spread', () => {
  const split = { ...allHave, cut, lastCut: cut, topic: 'cut' } as const;
  const healed = { ...split, cut: undefined, wasEstranged: true };
  expect(say(split)).toBe(`The network is cut into ${top} and ${64 - top} nodes. No message can cross.`);
  expect(say({ ...split, nodes: estranged })).toContain('each side considers the other down');
  expect(say({ ...healed, nodes: estranged, topic: 'heal' })).toContain('the sides stay apart');
  expect(say({ ...healed, nodes: estranged, topic: 'repair', hasRepair: true })).toContain(
    'answer that they are alive',
  );
  expect(say({ ...healed, topic: 'repair', hasRepair: true })).toContain('reunited');
});

test.each([
  [[], 'Node 1 thinks that 2 nodes are down. It is wrong about all of them.'],
  [[5], 'Node 1 thinks that 2 nodes are down. It is wrong about 1 of them.'],
  [[5, 6], 'Node 1 thinks that 2 nodes are down, which is right.'],
  [[5, 6, 7], 'Node 1 thinks that 2 nodes are down. It has not heard of 1 crash.'],
])("a node's view is compared with the truth, in which %j have crashed", (down, sentence) => {
  const nodes = nodesWith(
    () => undefined,
    (node, member) => (node === 1 && (member === 5 || member === 6) ? 'dead' : undefined),
  );
  expect(say({ nodes, down, viewer: 1 })).toBe(sentence);
});

test.each([
  [3, 'learner', [], 'Your step 03'],
  [5, 'mixed', [1, 2, 3, 4], 'Your step 05, with the reference in its open gaps, and in steps 01 to 04'],
  [5, 'learner', [1, 3], 'Your step 05, with the reference in steps 01 and 03'],
  [5, 'learner', [1, 2, 4], 'Your step 05, with the reference in steps 01, 02 and 04'],
  [2, 'learner', [1, 2], 'The reference solution for step 02, from your catch-up'],
  [4, 'goal', [], 'The reference solution, until you start step 04'],
  [10, 'stand-in', [], 'Step 10 uses the nodes of step 07. A simpler protocol, until you start step 07'],
] as const)("the editor's label for step %i says whose code runs (%s)", (number, author, caughtUp, label) => {
  expect(describeCode(ALL_STEPS[number - 1]!, author, caughtUp)).toBe(label);
});

test('no fanout is claimed for a protocol of step 09', () => {
  const nodes = nodesWith((node) => (node < 9 ? pizza : undefined)).map((node) => ({ ...node, isHot: true }));
  const state = { nodes, spread: spreadWith({ contenders: [pizza], isOver: false }) };
  expect(say(state)).toContain('tells 2 others');
  expect(say({ ...state, code: codeOf(ALL_STEPS[8]!) })).toBe('“pizza” is spreading.');
});
