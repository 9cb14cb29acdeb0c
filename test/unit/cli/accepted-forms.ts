/**
 * Lists how each flag's value may be written, and what it then means. An entry holds a command line, and for each
 * meaning the texts that have it, as in `grade solutions --out-of = [[7.5,"7.5","7.500"]]`.
 */
import { COMMANDS } from '../../../src/cli/cli.ts';
import { pickStep } from '../../../src/course/content/pick-step.ts';
import { SCENARIO_FLAGS } from '../../../src/course/scenario/scenario-flags.ts';
import { runForArguments } from '../../../src/course/scenario/wanted-run.ts';
import { formatStepRanges, parseStepRanges } from '../../../src/grade/step-ranges.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { KNOB_NAMES, knobRow } from '../../../src/sim/knobs.ts';
import { parse } from '../../../src/terminal/usage.ts';
import { temporaryFolder } from '../support/code-folder.ts';

/** Returns what a text means, or throws a Refusal. */
type Read = (text: string) => unknown;
type Meaning = [value: unknown, ...texts: string[]];

/** A reader, and the texts to try on it. */
interface Probe {
  readonly read: Read;
  readonly texts: readonly string[];
}

const NONSENSE = '999.1.1.1';
const PLAY = 'play 7 --nodes 8 --rounds 20 --write 1=z@1';
const SUFFIXES = ['', '.', '.0', '.000', ',0', ',000', '.5', ',5', '.500', 'e0', 'k', '%', 'ms', 's', 'kB', '/s'];
const STEP_LISTS = ['3', '03', '1-3', '01-03', '1,3', '1, 3', '1-2,5', 'merge', '03-merge'];
const HOSTS = ['127.0.0.1', '0.0.0.0', 'localhost', '::1', '[::1]'];

/** The flags that take a number, after the arguments with which their command reads them. */
const NUMBER_FLAGS: Readonly<Record<string, string>> = {
  bench: 'nodes',
  'bench loop': 'saves',
  'bench readers': 'seconds',
  'bench serf': 'nodes',
  'bench serf --virtual': 'nodes',
  'bench wire': 'datagrams seed',
  cluster: 'nodes rounds round seed port first',
  'grade solutions': 'min-points out-of jobs',
  'hunt 3 --code solutions': 'states',
  'incident 2': 'variant hint',
  'incident 2 --node 13': 'answer',
  'incident 2 --show logs': 'node',
  'incident 6': 'question why',
  'incident 6 --question 1': 'answer',
  'lab --code solutions': 'trials seed',
  'maelstrom --code solutions': 'round fanout k seed',
  'play 7 --code solutions --node 1': 'round min-rounds about',
  'play 7 --code solutions': 'node',
  'play 9 --code solutions': 'level key-index',
  'publish FOLDER': 'solutions',
  room: 'alone port',
  'scorecard --code solutions': 'seed',
  serf: 'port',
  slides: 'port',
  verify: 'seeds soak claims',
  web: 'port',
};

/** Texts for the flags of a simulation, besides the spellings of a number. */
const SCENARIO_TEXTS: Readonly<Record<string, readonly string[]>> = {
  loss: ['0', '0.1', '.1', '0.100', '0,1', '1e-1'],
  latency: ['20-200', '20–200', '20-200ms', '1-2s'],
  'write-rate': ['0', '1.5', '5@10', '1,5@10', '1.5,0@10', '1,5@10,1@26'],
  bandwidth: ['unlimited', 'Infinity'],
  budget: ['unlimited', 'Infinity'],
  kill: ['3@5', '03@05', '3@20'],
  revive: ['3@5'],
  restart: ['3@5'],
  forget: ['3@5'],
  partition: ['3@2-5', '3@2', '0-3@2-5', '3@2-99'],
  cut: ['3@2-5', '3@2', '0-3@2-5', '3@2-99'],
  slow: ['3@2:600', '3@2-5:600'],
  write: ['0=a@1', '0=@1', '0=a b@c@1', '0=b@2:v1', 'all=a@1'],
};

/** Other flags with a syntax: their texts, and a flag that the command reads once it has checked them. */
const CHECKED_BEFORE: Readonly<Record<string, readonly [next: string, texts: readonly string[]]>> = {
  'cluster --script': [
    'round',
    ['kill 1@2', 'kill 1@2; start 1@4', 'loss 0.100@2-4', 'loss 10%@2', 'partition 0-1@2-4'],
  ],
  'cluster --host': ['port', HOSTS],
  'cluster --secret s --join': ['port', ['127.0.0.1:7946', 'localhost:1', '[::1]:7946']],
  'cluster --code solutions --with': ['json', ['solutions:2', 'solutions:0']],
  'grade solutions --shard': ['jobs', ['1/1', '3/20', '03/20']],
  'room --host': ['port', HOSTS],
  'serf --host': ['port', HOSTS],
};

/** Placeholders for any text, or for one of the names and letters that the record lists as values. */
const WITHOUT_SYNTAX = 'COMMAND COUNTER FILE FOLDER KEY KIND LETTER NAME ORDER PATH SECRET TEXT WHAT WHICH'.split(' ');

class Stopped extends Error {}

/** Runs a command until one of these methods reads `flag`, and returns that call. */
async function runUntil(words: string[], flag: string, methods: string[]): Promise<[method: string, ...unknown[]]> {
  const [name, ...rest] = words.map((word) => (word === 'FOLDER' ? temporaryFolder() : word));
  const command = await COMMANDS[name!]!();
  let call: [string, ...unknown[]] | undefined;
  const args = new Proxy(parse(command, rest), {
    get(target, method: string) {
      if (!methods.includes(method)) return Reflect.get(target, method);
      return (...given: unknown[]) => {
        if (given[0] !== flag) return Reflect.get(target, method)(...given);
        call = [method, ...given];
        throw new Stopped();
      };
    },
  });
  await command.run(args, COMMANDS).catch((error) => {
    if (!(error instanceof Stopped)) throw error;
  });
  if (call === undefined) throw new Error(`${words.join(' ')} does not read --${flag}`);
  return call;
}

function spellingsOf(number: number): string[] {
  const prefixed = ['0', '+', ' ', '~'].map((prefix) => `${prefix}${number}`);
  return [...SUFFIXES.map((suffix) => `${number}${suffix}`), ...prefixed, `0x${number.toString(16)}`];
}

async function probeNumber(words: string[], flag: string): Promise<Probe> {
  const readers = ['wholeNumber', 'wholeNumbers', 'decimal'];
  const [method, ...given] = await runUntil([...words, `--${flag}=1`], flag, readers);
  const command = await COMMANDS[words[0]!]!();
  const [least, most = least] = method === 'decimal' ? [7] : (given.slice(1) as number[]);
  return {
    read: (text) => Reflect.get(parse(command, [`--${flag}=${text}`]), method)(...given),
    texts: [...spellingsOf(least!), String(most)],
  };
}

/** The browser's links and `liar` read these flags with the same code. */
function probeScenario(words: string[], flag: string): Probe {
  const knob = KNOB_NAMES.find((name) => knobRow(name).flag === flag);
  return {
    read(text) {
      const { scenario } = runForArguments([...words.slice(1), `--${flag}=${text}`], 'solutions').request;
      if (knob !== undefined) return knobRow(knob).kind.write(scenario[knob]);
      return flag === 'write' ? scenario.writes.at(-1) : scenario.faults;
    },
    texts: [...spellingsOf(flag === 'loss' || flag === 'duplicate' ? 1 : 5), ...(SCENARIO_TEXTS[flag] ?? [])],
  };
}

/** By command line, which ends with the flag. */
function probes(): Map<string, () => Probe | Promise<Probe>> {
  const all = new Map<string, () => Probe | Promise<Probe>>();
  for (const [line, flags] of Object.entries(NUMBER_FLAGS)) {
    for (const flag of flags.split(' ')) all.set(`${line} --${flag}`, () => probeNumber(line.split(' '), flag));
  }
  for (const [flag, { value }] of Object.entries(SCENARIO_FLAGS)) {
    if (!WITHOUT_SYNTAX.includes(value!)) all.set(`${PLAY} --${flag}`, () => probeScenario(PLAY.split(' '), flag));
  }
  for (const [line, [next, texts]] of Object.entries(CHECKED_BEFORE)) {
    const read: Read = (text) => runUntil([...line.split(' '), text], next, ['on', 'wholeNumber']).then(() => true);
    all.set(line, () => ({ read, texts }));
  }
  for (const name of ['check', 'grade', 'hand-in']) {
    all.set(`${name} --steps`, () => ({ read: (text) => formatStepRanges(parseStepRanges(text)), texts: STEP_LISTS }));
  }
  for (const name of ['bench', 'maelstrom', 'verify']) {
    all.set(`${name} --step`, () => ({ read: (text) => pickStep(text).number, texts: STEP_LISTS }));
  }
  return all;
}

async function meaningsOf(read: Read, texts: readonly string[]): Promise<string> {
  const meanings = new Map<string, Meaning>();
  for (const text of new Set(texts)) {
    try {
      const value = await read(text);
      const key = JSON.stringify(value);
      meanings.set(key, [...(meanings.get(key) ?? [value]), text]);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
  }
  return JSON.stringify([...meanings.values()]);
}

/** Today's entries, and for each recorded entry, what its texts mean today. */
export async function acceptedForms(recorded: readonly string[]): Promise<string[]> {
  const entries: string[] = [];
  for (const [line, prepare] of probes()) {
    const { read, texts } = await prepare();
    if ((await meaningsOf(read, [NONSENSE])) !== '[]') throw new Error(`the probe of ${line} accepts any text`);
    if ((await meaningsOf(read, texts)) === '[]') throw new Error(`the probe of ${line} accepts no text`);
    const prefix = `${line} = `;
    const earlier = recorded
      .filter((entry) => entry.startsWith(prefix))
      .map((entry) => (JSON.parse(entry.slice(prefix.length)) as Meaning[]).flatMap(([, ...forms]) => forms));
    for (const forms of [texts, ...earlier]) entries.push(prefix + (await meaningsOf(read, forms)));
  }
  return entries;
}

export async function flagsWithoutProbe(): Promise<string[]> {
  const probed = [...probes().keys()].map((line) => line.replace(/ .* /, ' '));
  const missing: string[] = [];
  for (const [name, load] of Object.entries(COMMANDS)) {
    for (const [flag, definition] of Object.entries((await load()).flags)) {
      const hasSyntax = definition.type === 'string' && !WITHOUT_SYNTAX.includes(definition.value!);
      const reader = definition === SCENARIO_FLAGS[flag] ? 'play' : name;
      if (hasSyntax && !probed.includes(`${reader} --${flag}`)) missing.push(`${name} --${flag}`);
    }
  }
  return missing;
}
