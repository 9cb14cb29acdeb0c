/** The rules by which step 10 is judged. A correct application plays each history, and then gives a chosen answer. */
import { describe, expect, test } from 'vitest';
import { createCart, createCounter, createProfile } from '../../../solutions/10-applications/applications.ts';
import type { Store } from '../../../src/sim/clients/applications.ts';
import { Cluster } from '../../../src/sim/histories/cluster.ts';
import { Violation, type History, type Move, type Rules } from '../../../src/sim/histories/history.ts';
import {
  add,
  cartRules,
  counterRules,
  edit,
  like,
  profileRules,
  remove,
  view,
} from '../../../src/sim/histories/rules.ts';

const all = (from: number, at: number): Move => ({ type: 'delivery', from, at });
const oneKey = (from: number, at: number, index: number): Move => ({
  type: 'delivery',
  from,
  at,
  subset: (keys) => keys.slice(index, index + 1),
});

function clusterAfter<App, Change>(rules: Rules<App, Change>, moves: Move[], settings: Partial<History> = {}) {
  const history = { replicas: 2, events: [], ...settings };
  const cluster = new Cluster(rules.judge(history), history);
  cluster.start();
  for (const move of moves) cluster.play(move);
  return cluster;
}

function violationIn(action: () => unknown): string | undefined {
  try {
    action();
    return undefined;
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    return Object.values(error.explanation).join('; ');
  }
}

describe("replica 1's count", () => {
  function violationFor(count: number, moves: Move[]) {
    const cluster = clusterAfter(counterRules(createCounter), moves);
    cluster.replicas[1]!.app.count = () => count;
    return violationIn(() => cluster.inspect(1, false));
  }

  test('includes every like that it has received, once', () => {
    const moves = [like(0), like(1), all(0, 1), like(0)];
    expect([0, 1, 2, 3].map((count) => violationFor(count, moves))).toEqual([
      expect.stringContaining('counts 0, so 2 likes are lost; 2;'),
      expect.stringContaining('counts 1, so one like is lost; 2;'),
      undefined,
      expect.stringContaining('counts 3; at most 2;'),
    ]);
  });
});

describe("replica 1's cart", () => {
  function violationFor(items: string[], moves: Move[], settings?: Partial<History>) {
    const cluster = clusterAfter(cartRules(createCart), moves, settings);
    cluster.replicas[1]!.app.items = () => items;
    return violationIn(() => cluster.inspect(1, false));
  }

  const both = [add(0, 'milk'), add(0, 'tea')];
  const removeAndSync = [remove(1, 'milk'), remove(0, 'tea'), all(0, 1)];

  test.each<[string, string, Move[], Partial<History>?]>([
    ['must not', 'before the add arrives', [add(0, 'milk')]],
    ['must', 'once the add has arrived', [add(0, 'milk'), all(0, 1)]],
    ['must not', 'after a remove that saw the add', [add(0, 'milk'), all(0, 1), remove(1, 'milk')]],
    ['must', 'after a remove that did not see it', [add(0, 'milk'), remove(1, 'milk'), all(0, 1)]],
    ['may', 'after a partial delivery', [...both, oneKey(0, 1, 0)]],
    ['must not', 'if it showed it before removing it', [...both, oneKey(0, 1, 0), ...removeAndSync]],
    ['must', 'if only the tea had arrived by then', [...both, oneKey(0, 1, 1), ...removeAndSync]],
    ['may', 'if nobody looked', [...both, oneKey(0, 1, 0), ...removeAndSync], { isUnobserved: true }],
  ])('%s show milk %s', (rule, _, moves, settings) => {
    const isAllowed = [['milk'], []].map((items) => violationFor(items, moves, settings) === undefined);
    expect(isAllowed).toEqual([rule !== 'must not', rule !== 'must']);
  });

  test('is told why an item is wrong', () => {
    const moves = [add(1, 'milk'), add(0, 'tea'), remove(1, 'milk')];
    expect(violationFor(['milk'], moves)).toContain('a removed item stays removed');
    expect(violationFor(['tea'], moves)).toContain('it was never added');
    expect(violationFor([], [add(1, 'milk')])).toContain('replica 1 added "milk", and no user removed it');
  });
});

describe("replica 1's page", () => {
  const ANSWERS = ['', 'in Oslo', 'in Lima', 'refused'];

  function isAllowed(answer: string, user: 'owner' | 'friend', moves: Move[]): boolean {
    const cluster = clusterAfter(profileRules(createProfile), moves);
    cluster.replicas[1]!.app.view = () => (answer === 'refused' ? answer : { text: answer, token: '' });
    return violationIn(() => cluster.play(view(1, user))) === undefined;
  }

  test.each<['owner' | 'friend', string, Move[], string[]]>([
    ['friend', 'before the edit arrives', [edit(0)], ['']],
    ['owner', 'before the edit arrives', [edit(0)], ['in Oslo', 'refused']],
    ['owner', 'once it has arrived', [edit(0), all(0, 1)], ['in Oslo']],
    ['friend', 'while the second edit is missing', [edit(0), all(0, 1), edit(0)], ['in Oslo']],
    ['friend', 'who saw that edit elsewhere', [edit(0), all(0, 1), edit(0), view(0, 'friend')], ['in Lima', 'refused']],
  ])('for the %s, %s', (user, _, moves, answers) => {
    expect(ANSWERS.filter((answer) => isAllowed(answer, user, moves))).toEqual(answers);
  });

  test('is told with its users', () => {
    const stranger = { ...view(1, 'friend'), argument: 'another' };
    const { story } = clusterAfter(profileRules(createProfile), [edit(0), view(0, 'friend'), stranger]);
    expect(story.map(({ sentence }) => sentence)).toEqual([
      'the owner sends "in Oslo" to replica 0',
      'the friend views replica 0',
      'friend 2 views replica 1',
    ]);
  });
});

describe('the story', () => {
  /** Each like writes these keys, with the name of its process as the value. */
  function storyOf(keys: string[], moves: Move[], settings: Partial<History> = {}): string[] {
    const create = (store: Store) => ({
      like: () => keys.forEach((key) => store.set(key, store.process)),
      count: () => 0,
    });
    const cluster = clusterAfter(counterRules(create), moves, { isUnobserved: true, ...settings });
    return cluster.storyWithConflict().map(({ sentence }) => sentence);
  }

  const restart: Move = { type: 'restart', at: 0 };

  test.each<[string, string[], Move[], Partial<History>?]>([
    ['replica 1 receives only the key b from replica 0', ['a', 'b', 'c'], [like(0), oneKey(0, 1, 1)]],
    ['replica 1 wins a tie by its higher ID', ['a'], [like(0), like(1), all(1, 0)]],
    ["replica 0 wins on a by the store's own version, 2 to 1", ['a', 'b'], [like(0), like(0), like(1), all(0, 1)]],
    ["replica 0 wins by the store's later timestamp", ['a'], [like(1), like(0), all(0, 1)], { hasTimestamps: true }],
    ['the new process wins a tie by its higher ID', ['a'], [like(0), all(0, 1), restart, like(0), all(0, 1)]],
    [
      'replica 0 receives everything from replica 1 before your code runs',
      ['a'],
      [like(1), { type: 'restart', at: 0, findsData: (keys) => keys }],
    ],
    ['No design can save the writes that it had not synced', ['a'], [like(0), { type: 'crash', at: 0 }]],
  ])('ends with "%s"', (ending, keys, moves, settings) => {
    expect(storyOf(keys, moves, settings).at(-1)!.slice(-ending.length)).toBe(ending);
  });

  test('skips a restart that would lose a like, and a delivery in which nothing arrives', () => {
    expect(storyOf(['a'], [like(0), restart, oneKey(0, 1, 5)])).toEqual(['replica 0 takes a like']);
  });
});
