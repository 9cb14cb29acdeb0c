import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { alternativesOf, mistakesOf } from '../../../../src/course/content/variants.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { withoutWorld } from '../../../../src/host/node/forbid-globals.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { entriesAt } from '../../../../src/recording/cards/card-log.ts';
import { describeCard } from '../../../../src/recording/cards/card.ts';
import { readCard } from '../../../../src/recording/cards/read-card.ts';
import { Session } from '../../../../src/recording/session.ts';
import { spotlightCards } from '../../../../src/recording/story/spotlight.ts';
import { storyOf } from '../../../../src/recording/story/story.ts';
import { defineScenario, type Scenario } from '../../../../src/sim/scenario.ts';
import { compileStep, solutionWith } from '../events/load-source.ts';
import { runOf } from '../step-runs.ts';
import { EventCards } from '../../../../src/recording/cards/event-cards.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../../../src/sim/knobs.ts';
import { seeded } from '../../../support/seed.ts';
import { INSTRUMENTS } from '../../../../src/recording/instruments.ts';

const NODES = 5;
const MEMBER = 2;
/** Some mistakes cause a broadcast storm. */
const MAX_TRACE = 3000;

/** A field of the node, or of an earlier step's node inside it. */
function find(node: any, name: string): any {
  return node && (Object.hasOwn(node, name) ? node[name] : find(node.node ?? node.detector ?? node.rumors, name));
}

/** What a card must say, and what it may say, found without the code under test. */
function factsOf(step: number, node: any) {
  const held = node.read('rumor');
  const required = [held === undefined ? 'no value' : `"${held.value}" v${held.version} by ${held.writer}`];
  const optional: string[] = [];
  const belief = node.beliefs?.get(MEMBER) ?? 'alive';
  if (step === 4 && held !== undefined) {
    required.push(node.isHot('rumor') ? 'hot' : 'cooled');
    const rumors = Array.isArray(node.hot) ? node.hot : [];
    optional.push(`redundant: ${rumors.find((each: any) => each.update?.key === 'rumor')?.unnecessary} of 2`);
  }
  if (step === 5) {
    const isHot = belief === 'dead' && node.isHot(`dead/${MEMBER}`);
    if (node.id !== MEMBER) required.push(`${MEMBER} is ${belief}${isHot ? ', hot' : ''}`);
    if (node.read(`dead/${MEMBER}`) !== undefined) optional.push(`holds ${MEMBER} is dead`);
    const probe = find(node, 'probe');
    (probe === undefined ? optional : required).push(
      probe ? `probing ${probe.target}, seq ${probe.seq}` : 'no open probe',
    );
    optional.push(`turns: [${find(node, 'turns')?.join(', ') ?? ''}]`);
  }
  if (step >= 6) {
    const { value = 'alive', version = 1 } = node.read(`member/${MEMBER}`) ?? {};
    required.push(`${MEMBER} is ${value}`, `(inc ${Math.floor((version - 1) / 3)}, v${version})`);
    if (belief !== value) (node.id === MEMBER ? optional : required).push(`beliefs: ${MEMBER} is ${belief}`);
  }
  return { required, optional };
}

/** Notes the facts of every node after each instant in which it handled an event. */
function play(step: number, scenario: Scenario, createNode: CreateNode) {
  const facts = new Map<string, { time: number; id: number } & ReturnType<typeof factsOf>>();
  const nodes: any[] = [];
  const trace: string[] = [];
  let [time, active] = [0, new Set<number>()];
  const note = () => {
    for (const id of active) facts.set(`${time} ${id}`, { time, id, ...factsOf(step, nodes[id]) });
  };
  const spied: CreateNode = (setup) => {
    const node = (nodes[setup.id] = createNode(setup));
    const handle = node.handle.bind(node);
    // The simulator reports a delivery only after the node has handled it, so the facts wait for the time.
    const value: typeof handle = (event) => {
      const effects = handle(event);
      active = new Set([setup.id]);
      if (event.type !== 'message') note();
      return effects;
    };
    return Object.defineProperty(node, 'handle', { value });
  };
  const session = new Session(
    {
      scenario,
      view: 'beliefs',
      motion: 'outline',
      card: ALL_STEPS[step - 1]!.card,
      guard: withoutWorld,
      listener(event) {
        time = event.at;
        if (event.type === 'delivered') note();
        if (trace.push(event.type) > MAX_TRACE) throw new Error('too many events');
      },
    },
    spied,
    INSTRUMENTS,
  );
  session.record();
  const { cards, fault } = session.recording;
  return { cards: cards!, facts: [...facts.values()].filter((each) => each.time < 1000 * (fault?.round ?? Infinity)) };
}

test.each([2, 3, 4, 5, 6, 7])('the cards of step %i say what the nodes hold, at every instant', async (number) => {
  const step = ALL_STEPS[number - 1]!;
  // An infinite loop is stopped by the clock, so its run is not repeatable.
  const mistakes = mistakesOf(ROOT, step).filter(({ source }) => !/\bwhile \(|for \(;;\)|\basync\b/.test(source!));
  const sources = [
    solutionOf(ROOT, step),
    ...[...alternativesOf(ROOT, step), ...mistakes].map(({ source }) => source!),
  ];
  const run = fc.record({
    source: fc.noBias(fc.constantFrom(...sources)),
    seed: fc.integer({ min: 1, max: 10_000 }),
    loss: fc.constantFrom(0, 0.2),
    end: fc.constantFrom('recover', 'restart' as const),
  });
  let compared = 0;
  const property = fc.property(run, ({ source, end, ...knobs }) => {
    const writes = [0, 3].map((node) => ({ round: 1 + node, node, key: 'rumor', value: `by${node}`, version: 1 }));
    const faults = [{ type: 'crash', node: MEMBER, at: 2 } as const, { type: end, node: MEMBER, at: 9 }];
    const scenario = defineScenario({ ...standardScenario(step), ...knobs, nodes: NODES, rounds: 12, writes, faults });
    const { cards, facts } = play(number, scenario, compileStep(number, source)());
    for (const { time, id, required, optional } of facts) {
      const shown = entriesAt(cards, id, MEMBER, time).map(({ text }) => text);
      // A malformed update has its own notation.
      if (shown.some((text) => /=|\{/.test(text))) continue;
      expect(shown.filter((text) => !optional.includes(text)).sort()).toEqual(required.sort());
      compared++;
    }
  });
  await fc.assert(property, { seed: number, numRuns: Number(process.env['CARD_RUNS'] ?? 30) });
  expect(compared).toBeGreaterThan(500);
});

test('code that counts redundant pushes elsewhere gets a card without the count', () => {
  const own = 'const counts = ((this as any).counts ??= new Map()); counts.set(rumor, (counts.get(rumor) ?? 0) + 1);';
  const createNode = solutionWith(4, 'rumor.unnecessary++;', `${own} if (true) return counts.get(rumor) >= 2;`);
  const { cards } = play(4, defineScenario({ ...standardScenario(ALL_STEPS[3]!), nodes: NODES }), createNode);
  expect(entriesAt(cards, 0, undefined, 1000).map(({ text }) => text)).toEqual(['"a" v1 by 0', 'hot']);

  const node = createNode({ id: 0, members: [0, 1], random: seeded(1), ...nodeKnobs(KNOB_DEFAULTS) });
  node.write({ key: 'rumor', value: 'a', version: 1, writer: 0 });
  const entries = new EventCards(['update', 'heat']).after(node, [], ['rumor']);
  expect(entries.map(({ text }) => text)).toEqual(['"a" v1 by 0', 'hot']);
});

test("an instructor's card names any field, also of an earlier step's node, and never calls a getter", () => {
  const inner = { handle() {}, acks: 3 };
  const node = {
    inner,
    read: () => undefined,
    get secret() {
      throw new Error('called');
    },
  };
  const fields = ['acks', 'secret', 'missing'].map((field) => ({ field }));
  expect(readCard(node, fields, { keys: [], values: [] }, []).map(({ text }) => text)).toEqual(['acks: 3']);
});

test('the cards of a key moment change when its last message arrives', async () => {
  const recording = await runOf(4);
  const moment = storyOf(recording).moments.find(({ sentence }) => sentence.includes('the rumor cools'))!;
  const [before, after] = [0, moment.legs.length].map(
    (flown) => spotlightCards(recording, { moment, flown, at: 0 })[0]!,
  );
  expect(describeCard(before!)).toMatch(/"a" v1 by 0, hot, redundant: 1 of 2$/);
  expect(after!.entries).toMatchObject([{ text: '"a" v1 by 0' }, { text: 'cooled', was: 'hot' }]);
});
