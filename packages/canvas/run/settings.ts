import type { NodeId } from '../../../src/gossip/types.ts';
import { readFaults } from '../../../src/course/scenario/fault-flags.ts';
import { COUNT, describeRefusal } from '../../../src/platform/text/read-number.ts';
import { KNOB_NAMES, knobRow, type Knobs } from '../../../src/sim/knobs.ts';
import { DEFAULTS, defineScenario, withDefaultVersions, DEFAULT_KEY, type Fault, type Scenario, type Write } from '../../../src/sim/scenario.ts';
import type { ViewName } from '../../../src/recording/recording.ts';
import { VIEWS } from '../../../src/recording/views/views.ts';

/** What may be turned: the knobs of a run, and some of the deck's own. */
export type Turnable = { -readonly [K in keyof Knobs]: Knobs[K] } & {
  step: number;
  chooser: 'step' | 'coin';
  /** Rounds a second. */
  speed: number;
};

/** What the attributes of a `<gossip-sim>` say. */
export interface Settings extends Turnable {
  readonly view: ViewName;
  readonly writes: readonly Write[];
  readonly faults: readonly Fault[];
  /** Does what theory expects stand beside the run? Not before somebody has guessed. */
  readonly theory: boolean;
  /** The node that is pointed out until another one is chosen. */
  readonly node: NodeId | undefined;
  /** The title of a known mistake that the code of the step has. */
  readonly mistake: string | undefined;
  readonly stops: readonly Stop[];
}

/** A moment at which the picture stands still by itself, and what there is to see then. */
export interface Stop {
  readonly round: number;
  readonly words: string;
}

const DEFAULT_SPEED = 0.8;

/** A `<gossip-sim>`, as far as it is asked here. */
export interface Attributes {
  getAttribute(name: string): string | null;
}

/** Reads the attributes. Throws an error that names the attribute when one cannot be read. */
export function readSettings(element: Attributes): Settings {
  const number = (name: string, fallback: number): number => {
    const text = element.getAttribute(name);
    return text === null ? fallback : numeric(name, text, Number(text));
  };
  const knobs = readKnobs(element);
  return {
    ...knobs,
    step: number('step', 2),
    chooser: element.getAttribute('chooser') === 'coin' ? 'coin' : 'step',
    speed: number('speed', DEFAULT_SPEED),
    view: viewOf(element.getAttribute('view') ?? 'rumor'),
    writes: readWrites(element.getAttribute('writes')),
    ...readFaults((name) => faultTexts(element, name), knobs.nodes),
    node: element.getAttribute('node') === null ? undefined : number('node', 0),
    theory: element.getAttribute('theory') !== null,
    mistake: element.getAttribute('mistake') ?? undefined,
    stops: readStops(element.getAttribute('stops')),
  };
}

/** What may be turned, and nothing else. */
export function turnedOf(settings: Settings): Turnable {
  const { step, chooser, speed } = settings;
  return { ...(Object.fromEntries(KNOB_NAMES.map((name) => [name, settings[name]])) as unknown as Knobs), step, chooser, speed };
}

/** The scenario to start from. Throws a ScenarioError when it cannot be played. */
export function scenarioOf(settings: Settings): Scenario {
  const { writes, faults } = settings;
  const knobs = Object.fromEntries(KNOB_NAMES.map((name) => [name, settings[name]]));
  return defineScenario({ ...knobs, writes, faults });
}

function viewOf(name: string): ViewName {
  if (!Object.hasOwn(VIEWS, name)) throw new Error(`<gossip-sim view="${name}">: expected one of ${Object.keys(VIEWS).join(', ')}`);
  return name as ViewName;
}

/** Each knob of a run is an attribute, under the name of its flag. */
function readKnobs(element: Attributes): Knobs {
  const knobs = KNOB_NAMES.map((name) => {
    const { flag, kind } = knobRow(name);
    const text = element.getAttribute(flag);
    return [name, text === null ? DEFAULTS[name] : numeric(flag, text, kind.read(text), kind.quantity)];
  });
  return Object.fromEntries(knobs) as unknown as Knobs;
}

function numeric<T>(name: string, text: string, value: T, quantity = COUNT): T {
  if (Number.isNaN(value)) throw new Error(`<gossip-sim ${name}="${text}">: ${describeRefusal(text, quantity)}`);
  return value;
}

/** `writes="1:0:a 1:20:b"`: round, node, value; an empty value deletes. `:v1` sets the version, and then `:key=x` the key. `writes="none"`: nobody has a rumor yet. */
function readWrites(text: string | null): readonly Write[] {
  if (text === null) return DEFAULTS.writes;
  if (text === 'none') return [];
  return withDefaultVersions(text.split(' ').map((write) => {
    const [round, node, value] = write.split(':');
    const version = /^(?:[^:]*:){3}v(\d+)(?::key=|$)/.exec(write)?.[1];
    const key = /:key=(\w+)$/.exec(write)?.[1] ?? DEFAULT_KEY;
    return { round: Number(round), node: Number(node), key, value: value ?? 'a', version: version === undefined ? undefined : Number(version) };
  }));
}

/** `stops="3: Two have noticed. | 9: Everybody knows."` */
function readStops(text: string | null): readonly Stop[] {
  return (text ?? '').split('|').filter((part) => part.trim() !== '').map((part) => {
    const [, round, words] = /^\s*(\d+):\s*(.*?)\s*$/s.exec(part) ?? [];
    if (words === undefined) throw new Error(`<gossip-sim stops="${part}">: expected ROUND: caption`);
    return { round: Number(round), words };
  });
}

/** `kill="17@5"` is like the flag of that name. Several values are separated by spaces. */
function faultTexts(element: Attributes, name: string): string[] {
  // A walkthrough with `seeds` has a script of its own, in which `join` and `leave` are rounds.
  return element.getAttribute('seeds') === null ? (element.getAttribute(name) ?? '').split(' ').filter(Boolean) : [];
}
