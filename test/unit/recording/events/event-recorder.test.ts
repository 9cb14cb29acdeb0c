import { expect, test, vi } from 'vitest';
import * as applications from '../../../../solutions/10-applications/applications.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { recordNodes, replayNodes } from '../../../../src/course/source/recorded-nodes.ts';
import type { CreateNode, Update } from '../../../../src/gossip/types.ts';
import { EventRecorder } from '../../../../src/recording/events/event-recorder.ts';
import { detailText, fieldsAfter, indexOfJump, type NodeEvent } from '../../../../src/recording/events/history.ts';
import { Session } from '../../../../src/recording/session.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { inspect, solutionWith } from './load-source.ts';
import { INSTRUMENTS } from '../../../../src/recording/instruments.ts';

const textsOf = ({ details }: NodeEvent) => details.map(detailText);
const fieldTexts = (event: NodeEvent) => fieldsAfter(event).map(({ path, text }) => `${path} = ${text}`);

/** Records one event of a node that has these fields. */
function afterEvent<F extends object>(fields: F, change: (fields: F) => void) {
  class Node {
    handle() {
      change(this as unknown as F);
      return [];
    }
    write() {}
  }
  const recorder = new EventRecorder(0, { now: () => 0 });
  const node = recorder.create(() => Object.defineProperties(new Node(), Object.getOwnPropertyDescriptors(fields)));
  (node.handle as (event: object) => void)({ type: 'round' });
  const { events, notes } = recorder.history;
  return { texts: textsOf(events[1]!).slice(0, -1), fields: fieldTexts(events[1]!), notes };
}

test('shows the counter that wrong code holds, not the one that correct code would', () => {
  const usefulFeedback = (createNode: CreateNode) =>
    inspect('4 --k 2', createNode, 22).history.events.findLast(({ round }) => round === 5)!;
  const right = usefulFeedback(solutionWith(4));
  expect(right.title).toBe('feedback from 33 {rumor v1 by 0, news: true}');
  expect(textsOf(right)).toEqual(['hot[rumor].unnecessary 1 → 0', 'no effects']);
  const wrong = usefulFeedback(solutionWith(4, 'rumor.unnecessary = 0;', 'return;'));
  expect(textsOf(wrong)).toEqual(['no fields changed', 'no effects']);
  expect(fieldTexts(wrong)).toContain('hot[rumor] = { update: "a" v1 by 0, unnecessary: 1, fresh: false }');
});

test("a recording of a withheld solution does not claim that the solution's fields stayed the same", () => {
  const { scenario } = runForArguments(['4', '--k', '2'], 'solutions').request;
  const { events, notes } = inspect('4 --k 2', replayNodes(recordNodes(scenario, solutionWith(4))), 22).history;
  expect(textsOf(events.findLast(({ round }) => round === 5)!)).toEqual(['no visible change', 'no effects']);
  expect(notes).toEqual([expect.stringContaining('This is a recording')]);
  expect(fieldTexts(events[0]!).join()).not.toContain('undefined');
});

test('removing one item from a list is one line', () => {
  const lists = { peers: [1, 2, 3, 4], rumors: [{ key: 'a' }, { key: 'b' }], pairs: [{ x: 1 }, { x: 2 }, { x: 3 }] };
  const { texts } = afterEvent(lists, (node) => Object.values(node).forEach((list) => list.shift()));
  expect(texts).toEqual([
    'peers removed 1 (length 4 → 3)',
    'rumors[a] removed',
    'pairs removed { x: 1 } (length 3 → 2)',
  ]);
});

test("a step's own fields come before those of the nodes inside it", () => {
  const paths = fieldsAfter(inspect('7 --rounds 1', solutionWith(7), 0).history.events.at(-1)!).map(({ path }) => path);
  expect(paths.slice(0, 4)).toEqual(['id', 'round', 'since', 'node.id']);
  expect(paths.at(-1)).toMatch(/^node\.detector\.rumors\./);
});

test('abbreviates cyclic and huge state, and calls no getter', () => {
  const cycle: { self?: object } = {};
  cycle.self = cycle;
  const get = vi.fn();
  const state = { cycle, huge: new Map(Array.from({ length: 50_000 }, (_, i) => [i, i])), text: 'x'.repeat(1e6) };
  const { fields, notes } = afterEvent(Object.defineProperty(state, 'lazy', { get, enumerable: true }), () => {});
  expect(fields).toContain('cycle = { self: (circular) }');
  expect(fields).toContain('huge[…] = … 49500 more');
  expect(fields.join().length).toBeLessThan(20_000);
  expect(notes.join()).toContain('abbreviated');
  expect(get).not.toHaveBeenCalled();
});

test('hidden state is read through the public interface, with a note', () => {
  class Private {
    readonly id: number;
    readonly #known = new Map<string, Update>();
    constructor(id: number) {
      this.id = id;
    }
    handle = () => [];
    write = (update: Update) => void this.#known.set(update.key, update);
    read = (key: string) => this.#known.get(key);
    isHot = () => false;
  }
  const { history } = inspect('2 --rounds 1', ({ id }) => new Private(id), 0);
  expect(textsOf(history.events[1]!)).toEqual(['read()[rumor] added: "a" v1 by 0', 'isHot()[rumor] added: false']);
  expect(history.notes.join()).toContain('#private');
});

test('a change that another node makes is not blamed on the next event', () => {
  const shared = { count: 0 };
  class Sharing {
    readonly shared = shared;
    readonly id: number;
    constructor(id: number) {
      this.id = id;
    }
    handle() {
      if (this.id === 1) shared.count++;
      return [];
    }
    write() {}
    read = () => undefined;
    isHot = () => false;
  }
  const { events } = inspect('2 --nodes 2 --rounds 2', ({ id }) => new Sharing(id), 0).history;
  expect(textsOf(events.at(-1)!)[0]).toBe('changed from outside, before this event: shared.count 0 → 1');
});

test('every message and timer leads to the event at its other end, and back', () => {
  const createNode = solutionWith(6);
  const args = '6 --nodes 5 --rounds 12 --loss 0.1 --duplicate 0.3 --latency 10-700 --kill 4@3';
  const histories = [0, 1, 2, 3, 4].map((node) => inspect(args, createNode, node).history);
  let followed = 0;
  for (const { node, events } of histories) {
    for (const [index, { details }] of events.entries()) {
      for (const { link, text } of details.filter(({ link, fate = '' }) => link && !fate.includes('in flight'))) {
        const other = histories[link!.node]!;
        const arrival = other.events[indexOfJump(other, { ...link!, to: 'receiver' })]!;
        const expected = text.replace(/^send (\S+) to \d+/, `$1 from ${node}`).replace(/^set (.*) for .*/, '$1 fires');
        expect(arrival.title).toBe(expected);
        expect(indexOfJump(histories[node]!, { ...arrival.cause!, to: 'sender' })).toBe(index);
        followed++;
      }
    }
  }
  expect(followed).toBeGreaterThan(100);
});

test.each([
  ['--loss 1', 'lost: random packet loss'],
  ['--kill 1@1', 'lost: node 1 was down'],
  ['--partition 1@1-5', 'lost: the network was cut between 0 and 1'],
])('with %s, a message is %s', (flags, fate) => {
  const { events } = inspect(`2 --nodes 2 --rounds 2 ${flags}`, solutionWith(2), 0).history;
  expect(events[2]!.details.at(-1)).toMatchObject({ fate, lostTo: 1, link: undefined });
});

test('the last event shows an error, and what was printed before it', () => {
  const failing = "process.stdout.write('about to fail\\n'); throw new Error('broken');";
  const createNode = solutionWith(4, 'const rumor = this.rumorAbout(feedback);', `${failing} const rumor = undefined;`);
  const { events } = inspect('4', createNode, 0).history;
  expect(textsOf(events.at(-1)!)).toEqual(['no fields changed', 'threw Error: broken', 'about to fail']);
});

test('in an ordinary run, each printed line names its node and round', () => {
  const createNode = solutionWith(2, "      case 'message':", "case 'message': process.stdout.write('one\\ntwo\\n');");
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  new Session({ scenario: defineScenario({ nodes: 2, rounds: 1 }), view: 'rumor' }, createNode, INSTRUMENTS).record();
  const printed = write.mock.calls.map(([text]) => text);
  write.mockRestore();
  expect(printed).toEqual(['node 1, round 1: one\nnode 1, round 1: two\n']);
});

test('a node that does too much is recorded from the round that was asked for', () => {
  class Large {
    readonly numbers = Array.from({ length: 5 }, () => Array(2000).fill(0));
    readonly id: number;
    constructor(id: number) {
      this.id = id;
    }
    handle() {
      return [];
    }
    write() {}
    read = () => undefined;
    isHot = () => false;
  }
  const options = { inspect: { node: 0, round: 290 } };
  const { events, notes } = inspect('2 --nodes 2 --rounds 300', ({ id }) => new Large(id), 0, options).history;
  expect([events[0]!.round, events.at(-1)!.round]).toEqual([290, 300]);
  expect(notes.join()).toContain('start in round 290');
});

test("step 10 shows a replica's keys, and each request's reads and writes", () => {
  const run = (options = {}) =>
    inspect('10 --app counter --rounds 6', solutionWith(7), 0, { applications, ...options });
  const { history, film } = run();
  const like = history.events.find(({ title }) => title === 'request like()')!;
  expect(textsOf(like)).toEqual([
    "store.get('likes/p0') → undefined",
    "store.set('likes/p0', '1')",
    "store[likes/p0] added: '1'",
  ]);
  expect(fieldTexts(history.events.at(-1)!).length).toBeGreaterThan(1);
  expect(film.frames).toEqual(run({ inspect: undefined }).film.frames);
});
