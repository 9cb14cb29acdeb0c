import type { Update } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { defineScenario, type Write } from '../../src/sim/scenario.ts';
import { Simulation } from '../../src/sim/simulate.ts';
import { createNode, isNewer, merge } from '../../steps/03-merge/merge.ts';
import { batchesOf } from '../support/batches.ts';
import { replayOf } from '../support/run.ts';
import { LARGE_ID, manyUpdates } from '../support/large-values.ts';
import { seed } from '../support/seed.ts';
import { lostInAnObject, snapshot } from '../support/show.ts';
import { deferInputChanges, guardInput, reportInputChanges } from '../support/guard-inputs.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure } from '../support/step-test.ts';
import { NO_EVENT } from '../support/test-input.ts';
import { isUpdate, updatesText, updateText } from '../../src/host/node/notation.ts';
import { traced } from '../support/traced.ts';

deferInputChanges();

/** Key, version and writer identify an update. Values are unique, and unrelated to the updates' order. */
function color(version: number, writer = 4, key = 'color'): Update {
  const name = ['white', 'gold', 'pink', 'blue', 'green', 'red'][(5 * version + 7 * writer + key.length) % 6]!;
  return { key, value: `${name} ${version}.${writer}`, version, writer };
}

/** Compares by value, in order. */
const same = (a: readonly Update[], b: readonly Update[]): boolean =>
  a.length === b.length && a.every((one, i) => isSame(one, b[i]));

const isSame = (a: Update | undefined, b: Update | undefined): boolean =>
  a?.key === b?.key && a?.value === b?.value && a?.version === b?.version && a?.writer === b?.writer;

const copies = (updates: readonly Update[]): Update[] => updates.map((one) => ({ ...one }));

const knownFrom = (...updates: Update[]): Map<string, Update> => new Map(updates.map((one) => [one.key, one]));

const { isNewer: judged, merge: recordedMerge } = traced({ isNewer, merge });

/** `newer` must replace `older`, and not the other way round. A failure's event is the call with the wrong answer. */
function ensureOrdered(older: Update, newer: Update, rule: string): void {
  const [forward, backward] = [judged({ ...newer }, { ...older }), judged({ ...older }, { ...newer })];
  ensure(forward === true && backward === false, () => {
    if (forward !== true) judged({ ...newer }, { ...older });
    return {
      given: `isNewer(${updateText(newer)}, ${updateText(older)})`,
      did: `returned ${brief(forward)}, and ${brief(backward)} with the arguments swapped`,
      expected: 'true, and false with the arguments swapped',
      because:
        forward === backward ? `${rule}. Here, ${forward ? 'each' : 'neither'} of the two replaces the other` : rule,
      rule,
    };
  });
}

exercises('isNewer');

check('prefers any update to none', () => {
  const answer = judged(color(1, 0), undefined);
  ensure(answer === true, {
    did: `returned ${brief(answer)}`,
    expected: 'true',
    because: 'a replica with no value for a key must accept the first update it receives',
  });
});

check('prefers the higher version, regardless of writer', () => {
  for (const [older, newer] of [
    [1, 2],
    [2, 3],
    [1, 8],
  ] as const) {
    for (const [first, second] of [
      [4, 4],
      [0, 9],
      [9, 0],
      [5000, 3],
      [2 ** 40, 0],
      [2 * LARGE_ID - 1, 0],
    ] as const) {
      const because = 'the higher version wins, and the writer only breaks a tie';
      ensureOrdered(color(older, first), color(newer, second), because);
    }
  }
});

check('compares versions as numbers: 10 is greater than 9', () => {
  for (const [older, newer] of [
    [9, 10],
    [2, 10],
    [99, 100],
    [9, 40_000],
  ] as const) {
    ensureOrdered(color(older), color(newer), 'versions are numbers of any size; as strings, "10" comes before "9"');
  }
});

check('breaks ties the same way in either argument order', () => {
  for (const [lesser, greater] of [
    [0, 1],
    [4, 6],
    [9, 10],
    [3, 20],
    [70, 5000],
    [0, LARGE_ID],
    [LARGE_ID, LARGE_ID + 1],
  ] as const) {
    for (const version of [1, 2, 10, 40_000]) {
      const because =
        'if the versions are equal, the higher writer ID wins, so that every replica picks the same update';
      ensureOrdered(color(version, lesser), color(version, greater), because);
    }
  }
});

check('says an update is not newer than itself', () => {
  for (const known of [color(3), color(3, 0)]) {
    const cases = [
      ['the same object', known],
      ['a copy of it', { ...known }],
      ['a copy with another value', { ...known, value: '' }],
    ] as const;
    for (const [what, again] of cases) {
      const answer = judged(known, again);
      ensure(answer === false, {
        given: `isNewer(${updateText(known)}, ${what})`,
        did: `returned ${brief(answer)}`,
        expected: 'false',
        because: 'the same version by the same writer is the same update. It arrives many times, and is new only once',
      });
    }
  }
});

check('compares version and writer, never the value', () => {
  for (const [was, is] of [
    ['a', 'a'],
    ['', 'a'],
    ['a', ''],
  ] as const) {
    const older = { ...color(1), value: was };
    for (const newer of [
      { ...color(2), value: is },
      { ...color(1, 9), value: is },
    ]) {
      ensureOrdered(
        older,
        newer,
        'a value can be empty, or the same as before: it says nothing about which update is newer',
      );
    }
  }
});

/** Calls `merge`, and fails unless it returns an array of updates. */
function merged(known: Map<string, Update>, incoming: readonly Update[]): Update[] {
  const news: unknown = guardInput('the stored updates', [...known.values()], () =>
    guardInput('incoming', incoming, () => recordedMerge(known, incoming)),
  );
  ensure(Array.isArray(news) && news.every((one) => typeof one?.key === 'string'), () => ({
    did: `returned ${brief(news)}`,
    general: ['expected'],
    expected: 'an array of the updates it stored, empty if there were none',
    because: 'step 04 loops over that array and spreads each update',
  }));
  return news as Update[];
}

exercises('merge', 'isNewer');

// This comes first, because code that mutates updates fails the other tests in confusing ways.
check('does not modify any update or the incoming array', () => {
  const known = [color(1, 4, 'held'), color(3, 4, 'other')];
  const incoming = [color(5, 6, 'held'), color(2, 9, 'other'), color(1, 1, 'third'), color(2, 0, 'held')];
  const [objects, list] = [[...known, ...incoming], [...incoming]];
  const before = objects.map(snapshot);
  const texts = objects.map(updateText);
  merged(knownFrom(...known), list);
  ensure(list.length === incoming.length && list.every((one, i) => one === incoming[i]), {
    given: `it received ${updatesText(incoming)}`,
    did: `changed that array to hold ${updatesText(list)}`,
    about: NO_EVENT,
    expected: 'the array unchanged',
    because: 'other code may still read that message',
  });
  const changed = objects.findIndex((one, i) => snapshot(one) !== before[i]);
  const whose = changed < known.length ? 'was already stored' : 'arrived';
  ensure(changed === -1, () => ({
    given: `an update that ${whose}: ${texts[changed]}`,
    did:
      'modified that object, to ' +
      (isUpdate(objects[changed]) && updateText(objects[changed]) !== texts[changed]
        ? updateText(objects[changed])
        : snapshot(objects[changed]!)),
    about: NO_EVENT,
    expected: 'the object unchanged: replace the entry in the map instead',
    because: 'other code may still hold that update: a message in flight, or a rumor in step 04',
  }));
  reportInputChanges();
});

check('stores a newer update and returns it', () => {
  const known = new Map<string, Update>();
  const lists: (readonly Update[])[] = [];
  const sameValue = { ...color(11, 1), value: color(10, 1).value };
  for (const next of [color(1, 4), color(2, 0), color(2, 6), color(10, 1), sameValue]) {
    const knew = updatesText([...known.values()]);
    const incoming = [{ ...next }];
    const news = merged(known, incoming);
    const now = known.get('color');
    ensure(isSame(now, next) && same(news, [next]), () => ({
      given: `it held ${knew}, and received ${updateText(next)}`,
      did: `then held ${updateText(now)}, and returned ${updatesText(news)}`,
      expected: `to hold and return ${updateText(next)}`,
      because: 'a newer update belongs in the map, unchanged, and in the result, so that the caller knows it is new',
    }));
    lists.push(incoming);
    ensure(!lists.includes(news), {
      did: `returned the same array it ${news === incoming ? 'was given' : 'had returned before'}`,
      about: NO_EVENT,
      expected: 'a new array each time, even if every update was new',
      because: 'the caller may still read or reuse that array',
    });
    lists.push(news);
  }
  for (const odd of [{ ...color(1, 4, 'empty'), value: '' }, color(1, 4, 'Color'), color(1, 4, 'constructor')]) {
    const news = merged(known, [{ ...odd }]);
    ensure(isSame(known.get(odd.key), odd) && same(news, [odd]), () => ({
      given: `it received ${updateText(odd)}, a new key`,
      did: `then held ${updateText(known.get(odd.key))}, and returned ${updatesText(news)}`,
      expected: 'to store and return that update',
      because:
        news.length > 1
          ? 'return only what this call stored, because step 04 spreads all of it as news'
          : (lostInAnObject([odd.key]) ?? 'keys and values can be any string. Do you treat this one specially?'),
    }));
  }
  known.clear();
  const again = merged(known, [color(10, 1)]);
  ensure(same(again, [color(10, 1)]), () => ({
    given: ['the map was cleared', `it received ${updateText(color(10, 1))} a second time`],
    did: `returned ${updatesText(again)}`,
    expected: updateText(color(10, 1)),
    because: "the map is the replica's only state: after a restart it is empty, and every update is new again",
  }));
});

check('ignores stale and duplicate updates', () => {
  const best = color(10, 4);
  for (const next of [color(9, 4), color(9, 20), color(10, 0), { ...best }, best]) {
    const known = knownFrom(best);
    const news = merged(known, [next]);
    const now = updatesText([...known.values()]);
    ensure(isSame(known.get('color'), best) && news.length === 0, () => ({
      given: `it held ${updateText(best)}, and received ${updateText(next)}`,
      did: `then held ${now}, and returned ${updatesText(news)}`,
      expected: `to keep ${updateText(best)} and return no updates`,
      because: 'updates often arrive late or twice, and must not be spread again as new',
    }));
  }
});

check('returns exactly the new updates, in arrival order', () => {
  const known = knownFrom(color(5, 4, 'a'), color(5, 4, 'c'), color(5, 4, 'e'), color(9, 4, 'f'));
  // All these updates have the same writer, so the message omits it, and their values.
  const versions = (updates: readonly Update[]): string =>
    updates.map(({ key, version }) => `${key} v${version}`).join(', ') || 'nothing';
  const knew = versions([...known.values()]);
  const incoming = [color(4, 4, 'a'), color(2, 4, 'b'), color(5, 4, 'c'), color(6, 4, 'e'), color(1, 4, 'd')];
  const right = [incoming[1]!, incoming[3]!, incoming[4]!];
  const news = merged(known, copies(incoming));
  const given = `it held ${knew}, and received ${versions(incoming)}, all by one writer`;
  const isReordered = news.length === right.length && right.every((one) => news.some((other) => isSame(one, other)));
  ensure(same(news, right), () => ({
    given,
    did: `returned ${versions(news)}`,
    about: NO_EVENT,
    expected: versions(right),
    because: isReordered
      ? 'step 04 spreads updates in this order: first in, first out'
      : 'each incoming update is judged on its own, and the result lists exactly the new ones',
  }));
  const newest = [color(5, 4, 'a'), color(5, 4, 'c'), color(9, 4, 'f'), ...right];
  ensure(known.size === newest.length && newest.every((one) => isSame(known.get(one.key), one)), () => ({
    given,
    did: `then held ${versions([...known.values()])}`,
    about: NO_EVENT,
    expected: versions(newest),
    because: 'each key has its own version, and keys missing from the message are kept',
  }));
  const many = manyUpdates();
  const replica = knownFrom();
  const stored = merged(replica, copies(many));
  ensure(replica.size === many.length && same(stored, many), {
    given: `it received ${many.length} new keys at once`,
    did: `stored ${replica.size} and returned ${stored.length}`,
    about: NO_EVENT,
    expected: 'all of them, in arrival order',
    because: 'a node that joins late receives the whole state in one message',
  });
});

check('keeps the newest of several updates in one array, in any order', () => {
  const [one, two, three, other] = [color(1), color(2), color(2, 7), color(1, 4, 'other')];
  const cases = [
    [
      [one, two],
      [one, two],
    ],
    [[two, one], [two]],
    [
      [one, other, two],
      [one, other, two],
    ],
    [[three, two, one], [three]],
    [
      [two, three, one],
      [two, three],
    ],
    [[one, { ...one }], [one]],
  ] as const;
  for (const [incoming, right] of cases) {
    const known = new Map<string, Update>();
    const news = merged(known, copies(incoming));
    const newest = right.at(-1)!;
    // An update that is superseded later in the same batch may be omitted.
    const stayed = right.filter((next) => next === newest || next === other);
    ensure(isSame(known.get('color'), newest) && (same(news, right) || same(news, stayed)), () => ({
      given: `it received ${updatesText(incoming)}`,
      did: `then held ${updatesText([...known.values()])}, and returned ${updatesText(news)}`,
      expected: `to hold ${updateText(newest)} and return ${updatesText(right)}`,
      because: 'an update must be newer than all that came before it, including those in the same array',
    }));
  }
  for (const { updates, newest, text } of batchesOf('color')) {
    const known = new Map<string, Update>();
    const news = merged(known, copies(updates));
    const isRising = news.every((next, i) => i === 0 || isNewer(next, news[i - 1]));
    ensure(isSame(known.get('color'), newest) && isSame(news.at(-1), newest) && isRising, () => ({
      given: `it received ${text}`,
      did: `then held ${updateText(known.get('color'))}, and returned ${updatesText(news)}`,
      expected: `to hold ${updateText(newest)}, and to return no update that came after a newer one`,
      because: 'compare each update with the newest one so far, wherever that came in the array',
    }));
  }
});

/** Covers a tie, a higher version from a lower writer ID, and a second key. */
const ANY = [color(1, 4), color(1, 9), color(2, 0), color(1, 4, 'other')];

/** The state after merging these batches in order. */
function after(...lists: readonly (readonly Update[])[]): Update[] {
  const known = new Map<string, Update>();
  for (const list of lists) merged(known, copies(list));
  return [...known.values()].sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** One way to deliver three messages. Returns the resulting state. */
type Delivery = readonly [how: string, hear: (a: Update[], b: Update[], c: Update[]) => Update[]];

/** Checks that both deliveries give the same state for every combination of three updates. */
function ensureEquivalent([how, hear]: Delivery, [otherHow, otherHear]: Delivery, because: string): void {
  for (const a of ANY)
    for (const b of ANY)
      for (const c of ANY) {
        const [one, other] = [hear([a], [b], [c]), otherHear([a], [b], [c])];
        ensure(same(one, other), () => ({
          given: `A is ${updateText(a)}, B is ${updateText(b)}, and C is ${updateText(c)}`,
          did: `held ${updatesText(one)} ${how}, but ${updatesText(other)} ${otherHow}`,
          about: NO_EVENT,
          expected: 'the same state either way',
          because,
        }));
      }
}

check('commutative: the order in which messages arrive does not matter', () => {
  ensureEquivalent(
    ['after A, then B, then C', (a, b, c) => after(a, b, c)],
    ['after C, then A, then B', (a, b, c) => after(c, a, b)],
    'replicas receive messages in different orders, and must still converge',
  );
});

check('associative: how updates are grouped does not matter', () => {
  ensureEquivalent(
    ['after A and B merged, then C', (a, b, c) => after(after(a, b), c)],
    ['after A, then B and C merged', (a, b, c) => after(a, after(b, c))],
    'an update may come straight from its writer, or merged with others on the way',
  );
});

check('idempotent: receiving an update again changes nothing', () => {
  ensureEquivalent(
    ['after A, B and C once', (a, b, c) => after(a, b, c)],
    ['after A, B and C twice', (a, b, c) => after(a, b, c, a, b, c)],
    'gossip delivers each update many times: that is how it survives message loss',
  );
});

const write = (node: number, value: string): Write => ({ round: 1, node, key: 'rumor', value, version: 1 });

/**
 * Runs 40 nodes until they all hold `winner`. Once half of them do, a node hears from none of those in a round with
 * probability below e^(−1/2), and in the last 100 of 150 rounds with probability below e^(−50).
 */
function ensureConverges(winner: string, writes: readonly Write[]): void {
  const scenario = defineScenario({ nodes: 40, rounds: 150, seed: seed(1), writes });
  const simulation = new Simulation(scenario, createNode);
  const holding = (value: string): number =>
    simulation.nodes.filter((node) => node.read('rumor')?.value === value).length;
  simulation.run(() => holding(winner) === 40);
  ensure(holding(winner) === 40, () => ({
    given: `two concurrent writes, and ${simulation.round} rounds`,
    did: `left "a" on ${holding('a')} nodes, and "b" on ${holding('b')}`,
    expected: `"${winner}" on all 40`,
    because: 'two writers used the same version: the higher writer ID must win on every replica',
    replay: () => replayOf(3, scenario, { round: simulation.round }),
  }));
}

check('all replicas converge after two concurrent writes', () => {
  ensureConverges('b', [write(0, 'a'), write(20, 'b')]);
  ensureConverges('a', [write(0, 'b'), write(20, 'a')]);
});

// ---- An instructor's tests without an example go below. These names are kept for them.
export { further, test };
export const update = (version: number, writer = 4, key = 'rumor'): Update => color(version, writer, key);
