/** Runs the code in the README's section on applications, with every known correct design of step 10. */
import { compileFunction } from 'node:vm';
import { transformSync } from 'esbuild';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { bundleLibrary, loadLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import { readText, solutionOf } from '../../../src/course/content/material.ts';
import { alternativesOf } from '../../../src/course/content/variants.ts';
import { APPLICATIONS_STEP } from '../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Applications, Counter } from '../../../src/sim/clients/applications.ts';
import { ApplicationStores, oncePerStore } from '../template/application-store.ts';
import type { Gossip } from '../template/index.ts';
import { solutionFolder } from './members.ts';

const SECTION = /## Applications[^]*?\n## /.exec(readText(ROOT, 'packages/library/template/README.md'))![0];
const [LIKE, START_OVER] = [...SECTION.matchAll(/```js\n(?:import .*)?([^]*?)```/g)].map(([, code]) => code);
const REFERENCE = { title: 'Reference', source: solutionOf(ROOT, APPLICATIONS_STEP) };
const bundle = await bundleLibrary(solutionFolder('plain'));

function load(source: string, imports: Record<string, unknown> = {}): Applications {
  return loadLibrary(transformSync(source, { loader: 'ts', format: 'cjs' }).code, imports) as unknown as Applications;
}

let net: VirtualNetwork;
let anna: Gossip;
let ben: Gossip;
beforeEach(async () => {
  net = new VirtualNetwork(bundle);
  [anna, ben] = await net.group(2);
  // Each virtual member has a private copy of the library, but stores and applications must come from the same one.
  for (const [node, member] of [anna, ben].entries()) {
    const stores = new ApplicationStores({ ...member, node });
    member.store = (name) => stores.open(name);
  }
  vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void net.warnings.push(String(warning)));
});
afterEach(() => vi.restoreAllMocks());

function deleteLikes(): void {
  for (const key of anna.keys('store/likes/')) anna.delete(key);
}

describe.each([REFERENCE, ...alternativesOf(ROOT, APPLICATIONS_STEP)])('$title', ({ source }) => {
  const step = load(source!);
  const { createCounter, createCart } = load(readText(ROOT, 'packages/library/template/applications.ts'), {
    '../../../steps/10-applications/applications.ts': step,
    './application-store.ts': { oncePerStore },
  });
  const run = (recipe: string | undefined, gossip: Gossip): Counter =>
    compileFunction(`${recipe}\nreturn counter;`, ['gossip', 'createCounter'])(gossip, createCounter);

  test('a store that is opened per request loses nothing, and needs no more keys', async () => {
    const single = step.createCounter(anna.store('single'));
    for (let request = 0; request < 5; request++) {
      run(LIKE, anna);
      single.like();
    }
    expect(anna.keys('store/likes/')).toHaveLength(anna.keys('store/single/').length);
    await net.rounds(3);
    expect([run(LIKE, ben).count(), net.warnings]).toEqual([6, []]);
  });

  test('a cart that is created per request keeps every item', () => {
    const store = anna.store('cart');
    for (const item of ['milk', 'tea']) createCart(store).add(item);
    expect([createCart(store).items().toSorted(), net.warnings]).toEqual([['milk', 'tea'], []]);
  });

  test('starting over brings no old like back', async () => {
    for (const member of [anna, anna, ben]) run(LIKE, member);
    await net.rounds(3);
    const counters = [anna, ben].map((member) => run(START_OVER, member));
    for (const counter of counters) counter.like();
    await net.rounds(3);
    expect(counters.map((counter) => counter.count())).toEqual([2, 2]);
    expect([ben.keys('store/likes/'), net.warnings]).toEqual([[], []]);
  });

  test('an emptied store gets a new application', () => {
    run(LIKE, anna);
    deleteLikes();
    expect([run(LIKE, anna).count(), net.warnings]).toEqual([1, []]);
  });

  test('an application that writes after a peer deleted its keys gets a warning', async () => {
    const counter = run(LIKE, ben);
    await net.rounds(3);
    deleteLikes();
    await net.rounds(3);
    counter.like();
    expect(net.warnings).toEqual([expect.stringContaining('store likes: keys were deleted')]);
  });

  test('an unwrapped application that is created per request gets one warning', () => {
    for (let request = 0; request < 5; request++) step.createCounter(anna.store('likes')).like();
    expect(net.warnings).toEqual([expect.stringContaining('store likes: two applications')]);
  });
});

test('plain writes through several handles get no warning', () => {
  for (const color of ['red', 'blue']) anna.store('settings').set('color', color);
  expect([anna.store('settings').get('color'), net.warnings]).toEqual(['blue', []]);
});
