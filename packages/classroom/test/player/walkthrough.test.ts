import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { simulatedReliableNode } from '../../player/model/standalone.ts';
import * as runtime from '../../../../solutions/08-cluster/cluster.ts';
import * as reliable from '../../../../solutions/reliable-gossip.ts';
import { walkthroughProblems } from '../../../canvas/walkthrough/checks.ts';
import { parseScript, walkthroughsIn, type Script } from '../../../canvas/walkthrough/script.ts';
import { traceWalkthrough } from '../../../canvas/walkthrough/trace.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { loadCode } from '../../../../src/course/source/load-code.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { describeRow, durationOf, frameAt, timeOf, visibleEvents } from '../../../../src/recording/walkthrough.ts';

function trace(script: Script) {
  const additions = script.attributes.getAttribute('additions')?.split(' ');
  if (additions !== undefined) return traceWalkthrough(script, async () => simulatedReliableNode(reliable, additions));
  return traceWalkthrough(
    script,
    ({ step }) => loadCode(join(ROOT, 'solutions'), ALL_STEPS[step - 1]!),
    async () => runtime,
  );
}

function scripted(attributes: Record<string, string>, script: string) {
  return trace({ attributes: { getAttribute: (name) => attributes[name] ?? null }, cues: parseScript(script) });
}

function inSection(name: string) {
  return trace(walkthroughsIn(readText(ROOT, `slides/content/${name}.md`))[0]!);
}

/** What each caption claims must show in its row: the message, or the card of the node that it names. */
const CLAIMS: readonly [section: string, caption: string, node: number, card: string][] = [
  ['why-gossip', 'still answers pizza', 2, 'pizza'],
  ['push', 'No node ever learns', 1, 'no value'],
  ['push', 'a read here is stale', 3, 'no value'],
  ['merge', 'keeps the first value', 1, '"a" v1 by 0'],
  ['merge', 'the higher writer ID wins', 1, '"b" v1 by 3'],
  ['merge', 'does not store it', 2, '"b" v1 by 3'],
  ['merge', 'A higher version wins', 3, '"c" v2 by 1'],
  ['rumor-decay', 'Each sender counts that', 0, 'redundant: 1 of 2'],
  ['rumor-decay', 'News resets the count', 0, 'redundant: 0 of 2'],
  ['rumor-decay', 'a rumor cools', 0, 'cooled'],
  ['rumor-decay', 'never reached node 3', 3, 'no value'],
  ['failure-detection', 'the probe is over', 0, 'no open probe'],
  ['failure-detection', 'starts a new probe', 0, '3 is dead, hot'],
  ['suspicion', 'consider it dead forever', 2, '3 is dead'],
  ['suspicion', 'Node 3 refutes it', 3, '(inc 1, v4)'],
  ['suspicion', 'It must not harm node 3', 0, '3 is alive'],
  ['suspicion', 'declares node 3 dead', 0, '(inc 1, v6)'],
  ['anti-entropy', 'it stays stale', 3, 'no value'],
  ['anti-entropy', 'refutes its death', 3, '(inc 1, v4)'],
  ['anti-entropy', 'never reaches node 2', 2, '3 is dead'],
  ['anti-entropy', 'carries each update', 2, '3 is alive'],
];

test.each(CLAIMS)('in the %s walkthrough, “%s” shows on the card of node %i', async (section, caption, node, text) => {
  const row = (await inSection(section)).rows.find((each) => each.caption.includes(caption))!;
  expect(row.cards[node]!.entries.map((entry) => entry.text)).toContain(text);
});

test.each(ALL_STEPS.slice(0, 7))('step $number shows its problem, and then every gap', async (step) => {
  const { rows } = await inSection(step.folder.slice('01-'.length));
  const parts = rows.map(({ isProblem }) => (isProblem === true ? 'p' : 's')).join('');
  expect(parts).toMatch(/^p{2,3}s+$/);
  expect(timeOf(rows[parts.indexOf('s')]!)).toBe('the run starts over: round 1');
  const solution = solutionOf(ROOT, step);
  expect(new Set(rows.flatMap(({ gaps = [] }) => gaps))).toEqual(new Set(parsePartialStep(solution, solution)!.gaps));
});

test('a script without a problem, and with every older kind of line, still works', async () => {
  const script = `round 1, write at 0: A
    round 1, push 0 to 1: B
    round 1, timer at 0: C
    round 2, cooled at 0: D
    round 2, read at 1: E`;
  const { rows } = await scripted(
    { step: '5', nodes: '2', fanout: '1', k: '1', rounds: '3', card: 'update heat' },
    script,
  );
  expect(rows.map((row) => row.events.find(({ isNamed }) => isNamed)!.label)).toEqual([
    'write "a" v1 by 0',
    'push {"a" v1 by 0}',
    'timer fires',
    '',
    'read returns "a" v1 by 0',
  ]);
  expect(describeRow(rows[3]!)).toMatch(/node 0[^;]*: "a" v1 by 0, cooled/);
});

const DECAY = { step: '4', nodes: '4', rounds: '30', fanout: '1', k: '2', seed: '421' };

test('a row plays what changed a card, and what a reply answers, and each card changes on arrival', async () => {
  const [, row] = (await scripted(DECAY, 'round 2, feedback 1 to 0: A\nround 3, push 1 to 2: B')).rows;
  const routes = visibleEvents(row!).map(({ type, from, node }) => `${type} ${from} to ${node}`);
  expect(routes).toEqual(['push 1 to 0', 'feedback 0 to 1', 'push 0 to 2', 'push 1 to 2']);
  expect([timeOf(row!), durationOf(row!)]).toEqual(['rounds 2 to 3', 3]);
  const statesAt = (time: number) => frameAt(row!, time).cards.map(({ entries }) => entries.at(-1)!.text);
  expect(statesAt(1.9).slice(1, 3)).toEqual(['redundant: 0 of 2', 'no value']);
  expect(statesAt(2.5).slice(1, 3)).toEqual(['redundant: 1 of 2', 'no value']);
  expect(statesAt(3).slice(1, 3)).toEqual(['redundant: 1 of 2', 'redundant: 0 of 2']);
});

test('a row that would need too many events says that it skips time', async () => {
  const { rows } = await scripted(DECAY, 'round 1, push 0 to 1: A\nround 6: B');
  expect(rows.map(timeOf)).toEqual(['round 1', 'skipping ahead: end of round 6']);
});

test('“skip to” leaves out earlier rounds that would have fit', async () => {
  const [, row] = (await scripted(DECAY, 'round 2, feedback 1 to 0: A\nskip to round 3, push 1 to 2: B')).rows;
  expect(timeOf(row!)).toBe('skipping ahead: round 3');
});

test('a timer shows from the event that sets it until it fires', async () => {
  const { rows } = await inSection('suspicion');
  const timers = rows.slice(4, 11).map(({ cards }) => cards[0]!.timer !== undefined);
  expect(timers).toEqual([false, true, true, true, true, true, false]);
});

test.each([
  ['round 1, push 0 to 1: It gets feedback.', 'line 1 names a message that it does not draw: feedback'],
  ['round 1, push 0 to 1: Nodes 0 and 1 both push.', 'line 1 names a message that it does not draw: push from node 1'],
  ['round 4: A\nround 5: B', 'line 2 changes node 0 in more events than a row can draw; use a quieter run'],
])('verify objects to “%s”', async (script, problem) => {
  expect(walkthroughProblems(await scripted(DECAY, script))).toContain(problem);
});

const SECTIONS = ['why-gossip', ...ALL_STEPS.slice(0, 7).map(({ folder }) => folder.slice('01-'.length))];

describe.each(SECTIONS)('in the scenes of %s', async (section) => {
  const scenes = await Promise.all(walkthroughsIn(readText(ROOT, `slides/content/${section}.md`)).map(trace));
  const rows = scenes.flatMap((scene) => scene.rows).filter(({ crowd }) => crowd === undefined);

  test('each row draws what its caption names, and the cause of each change', () => {
    expect(scenes.flatMap(walkthroughProblems)).toEqual([]);
  });

  test('each row plays one round: one or two events, or up to four of one type', () => {
    for (const row of rows) {
      const events = visibleEvents(row);
      const isOneType = events.every(({ type }) => type === events[0]!.type);
      expect(new Set(events.map(({ round }) => round)), row.caption).toEqual(new Set([row.round]));
      expect(events.length, row.caption).toBeLessThanOrEqual(isOneType ? 4 : 2);
    }
  });

  test('a lost message is the only message in its row', () => {
    for (const { events, caption } of rows) {
      const messages = events.filter(({ from }) => from !== undefined);
      if (messages.some(({ lost }) => lost)) expect(messages, caption).toHaveLength(1);
    }
  });

  test('a push has the color of what its sender still holds', () => {
    for (const { events, cards, caption } of rows) {
      for (const { from, role } of events.filter(({ type }) => type === 'push')) {
        expect(role, caption).toBeOneOf(cards[from!]!.entries.map((entry) => entry.role));
      }
    }
  });

  test('a new probe shows its ping', () => {
    for (const row of rows) {
      for (const { text, was } of row.cards.flatMap(({ entries }) => entries)) {
        const seq = /^probing \d+, seq (\d+)/.exec(text)?.[1];
        if (seq !== undefined && was !== undefined) expect(describeRow(row)).toContain(`ping {seq: ${seq},`);
      }
    }
  });
});

test.each([
  ['a message that was never sent', 'round 1, push 1 to 0: A', 'Line 1: this run has no matching push in round 1.'],
  ['events out of order', 'round 1, push 0 to 1: A\nround 1, write at 0: B', 'Line 2'],
  ['the same message twice', 'round 1, push 0 to 1: A\nround 1, push 0 to 1: B', 'Line 2'],
  ['a node that does not exist', 'round 1, read at 2: A', 'Line 1'],
  ['a message that only this step sends, in its problem', 'problem, round 1, push 0 to 1: A', 'Line 1'],
  ['a malformed line', 'push 0 1', 'Cannot read “push 0 1”'],
])('a script with %s is rejected', async (_, script, message) => {
  const attributes = { step: '2', nodes: '2', fanout: '1', rounds: '2' };
  await expect(async () => scripted(attributes, script)).rejects.toThrow(message);
});
