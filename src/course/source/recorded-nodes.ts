/**
 * Records what nodes did in one simulation, and plays it back without their code. The simulator is deterministic,
 * so the same scenario calls the recorded nodes in the same order.
 */
import * as v from 'valibot';
import type { Belief, CreateNode, Effect, GossipNode, NodeId, StoringNode, Update } from '../../gossip/types.ts';
import { PLAYBACK } from '../../host/node/wrapped.ts';
import { KNOB_DEFAULTS } from '../../sim/knobs.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { nodesFor } from '../../sim/server.ts';
import { Simulation } from '../../sim/simulate.ts';
import { writtenKeys } from '../../sim/steady-writes.ts';
import type { Step } from '../content/step.ts';
import { EDITION_FOLDER } from './workshop-files.ts';
import { JsonPacker, unpackJson, PackedJson, type PackedValue } from './packed-json.ts';
import { hasRejected, hasRuntime } from '../../host/node/host-event.ts';

/** What one call returned, and the visible state that it changed. */
interface Call {
  readonly effects?: Effect[];
  readonly stored?: readonly (readonly [key: string, update: Update | null, isHot: boolean])[];
  readonly beliefs?: readonly (readonly [NodeId, Belief])[];
  readonly idle?: boolean;
  readonly hasRejected?: true | undefined;
  /** Only in a node's initial state. */
  readonly hasRuntime?: true;
}

/** The calls of each node, in order of creation. Each list starts with the node's initial state. */
type Calls = readonly (readonly Call[])[];

/** A recording is packed. The first editions hold the calls themselves. */
const NodeRecording = v.union([
  v.pipe(
    PackedJson,
    v.transform((packed) => unpackJson(packed) as Calls),
  ),
  v.custom<Calls>(Array.isArray),
]);

export const DEMO_FOLDER = `${EDITION_FOLDER}/demos`;

/** Recordings were published before these existed, so their defaults must not change a file's name. */
const LATER_SETTINGS = [
  'bandwidth',
  'writeRate',
  'valueBytes',
  'gossipCap',
  'seeds',
  'rememberDead',
  'rejoinEvery',
  'zones',
  'server',
  'versions',
  'fastClock',
  'sendField',
  'readField',
] as const;

/** Where the recording of a run is stored. The name has an FNV-1a hash, which the browser can compute too. */
export function demoFile(step: Step, scenario: Scenario): string {
  const isUnused = (name: string, value: unknown): boolean =>
    LATER_SETTINGS.some((each) => each === name && JSON.stringify(KNOB_DEFAULTS[each]) === JSON.stringify(value));
  const entries = Object.entries(scenario).filter(([name, value]) => !isUnused(name, value));
  const settings = JSON.stringify(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
  let hash = 0x811c9dc5;
  for (let i = 0; i < settings.length; i++) hash = Math.imul(hash ^ settings.charCodeAt(i), 0x01000193);
  return `${DEMO_FOLDER}/${step.folder}-${(hash >>> 0).toString(16)}.json.gz`;
}

export function recordNodes(scenario: Scenario, createNode: CreateNode): PackedJson {
  const packer = new JsonPacker();
  const recording: PackedValue[][] = [];
  const keys = writtenKeys(scenario);
  const simulation = new Simulation(scenario, (setup) => {
    const calls: PackedValue[] = [];
    recording.push(calls);
    return recordingNode(nodesFor(scenario, createNode)(setup), keys, (call) => calls.push(packer.pack(call)));
  });
  while (!simulation.quiet && simulation.round < scenario.rounds) simulation.playRound();
  return packer.finish(packer.arrayOf(recording.map((calls) => packer.arrayOf(calls))));
}

function recordingNode(
  node: GossipNode,
  scriptedKeys: readonly string[],
  onCall: (call: Call) => void,
): GossipNode & Pick<StoringNode, 'forget'> {
  const seen = new Map<string, { update: Update | undefined; isHot: boolean }>();
  const keys = new Set(scriptedKeys);
  let lastBeliefs: Call['beliefs'];

  function note(effects: Effect[] = [], traits?: Pick<Call, 'hasRuntime'>): void {
    for (const { key } of (node as Partial<StoringNode>).readAll?.() ?? []) keys.add(key);
    const stored: [string, Update | null, boolean][] = [];
    for (const key of keys) {
      const update = node.read(key);
      const isHot = node.isHot(key);
      const before = seen.get(key);
      if (update === before?.update && isHot === (before?.isHot ?? false)) continue;
      seen.set(key, { update, isHot });
      stored.push([key, update ?? null, isHot]);
    }
    const current = node.beliefs;
    const beliefs = current === undefined || areSame(current, lastBeliefs) ? undefined : [...current];
    onCall({
      effects: effects.length === 0 ? undefined : effects,
      stored: stored.length === 0 ? undefined : stored,
      beliefs,
      idle: node.idle,
      hasRejected: hasRejected(node) || undefined,
      ...traits,
    });
    lastBeliefs = beliefs ?? lastBeliefs;
  }

  const traits = hasRuntime(node) ? ({ hasRuntime: true } as const) : undefined;
  note([], traits);
  return {
    ...traits,
    id: node.id,
    handle(event) {
      const effects = node.handle(event);
      note(effects);
      return effects;
    },
    write(update) {
      node.write(update);
      note();
    },
    forget(key) {
      (node as StoringNode).forget(key);
      note();
    },
    read: (key) => node.read(key),
    isHot: (key) => node.isHot(key),
    get beliefs() {
      return node.beliefs;
    },
    get idle() {
      return node.idle;
    },
  };
}

function areSame(beliefs: ReadonlyMap<NodeId, Belief>, earlier: Call['beliefs']): boolean {
  return earlier?.length === beliefs.size && earlier.every(([peer, belief]) => beliefs.get(peer) === belief);
}

/** The result serves one simulation of the recorded scenario. */
export function replayNodes(recording: unknown): CreateNode {
  const nodes = v.parse(NodeRecording, recording);
  let created = 0;
  return ({ id }) => {
    const calls = nodes[created++] ?? [];
    const updates = new Map<string, Update | undefined>();
    const hot = new Map<string, boolean>();
    let position = 0;
    let currentBeliefs: Map<NodeId, Belief> | undefined;
    let isIdle: boolean | undefined;
    const node = {
      [PLAYBACK]: true,
      hasRejected: false,
      ...(calls[0]?.hasRuntime && { hasRuntime: true }),
      id,
      get beliefs() {
        return currentBeliefs;
      },
      get idle() {
        return isIdle;
      },
      handle: next,
      write: (): void => void next(),
      forget: (): void => void next(),
      read: (key: string) => updates.get(key),
      isHot: (key: string) => hot.get(key) === true,
    };

    function next(): Effect[] {
      const { effects = [], stored = [], beliefs, idle, hasRejected = false } = calls[position++] ?? {};
      for (const [key, update, isHot] of stored) {
        updates.set(key, update ?? undefined);
        hot.set(key, isHot);
      }
      if (beliefs !== undefined) currentBeliefs = new Map(beliefs);
      isIdle = idle;
      node.hasRejected = hasRejected;
      return effects;
    }

    next();
    return node;
  };
}
