/** The settings that a learner decides, and that every node of the whole protocol is started with. */
import { ROUND } from '../../host/node/round.ts';
import { counted } from '../../recording/story/moment.ts';
import { KNOB_DEFAULTS, knobRow, type Knobs } from '../../sim/knobs.ts';

export const TUNED_NAMES = ['fanout', 'k', 'proxies', 'suspicionTimeout', 'repairEvery'] as const;
export type TunedName = (typeof TUNED_NAMES)[number];
export type Tuning = Pick<Knobs, TunedName>;

/** The simulator's defaults. */
export const UNTUNED: Tuning = tuningOf(KNOB_DEFAULTS);

const PHRASES: Readonly<Record<TunedName, (value: number) => string>> = {
  fanout: (value) => `fanout ${value}`,
  k: (value) => `k = ${value}`,
  proxies: (value) => (value === 1 ? '1 proxy' : `${value} proxies`),
  suspicionTimeout: (value) => `a timeout of ${counted(value / ROUND, 'round')}`,
  repairEvery: (value) => (value === 1 ? 'a sync every round' : `a sync every ${value} rounds`),
};

function tuningOf({ fanout, k, proxies, suspicionTimeout, repairEvery }: Tuning): Tuning {
  return { fanout, k, proxies, suspicionTimeout, repairEvery };
}

/** The flag of `play`, by which a decision names its setting. */
function flagOf(name: TunedName): string {
  return `--${knobRow(name).flag}`;
}

export function flagsOf(tuning: Partial<Tuning>): string[] {
  return TUNED_NAMES.flatMap((name) => (tuning[name] === undefined ? [] : [flagOf(name), String(tuning[name])]));
}

/** The reverse of `flagsOf`. Other flags are ignored, and the last of two equal ones counts. */
export function readTuning(words: readonly string[]): Partial<Tuning> {
  const values = TUNED_NAMES.filter((name) => words.includes(flagOf(name))).map(
    (name) => [name, Number(words[words.lastIndexOf(flagOf(name)) + 1])] as const,
  );
  return Object.fromEntries(values.filter(([, value]) => Number.isFinite(value)));
}

/** One phrase for each setting, such as `3 proxies`. */
export function phrasesOf(tuning: Partial<Tuning>): string[] {
  return TUNED_NAMES.flatMap((name) => (tuning[name] === undefined ? [] : PHRASES[name](tuning[name])));
}
