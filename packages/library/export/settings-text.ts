/** Turns a learner's decisions into the library's `settings.ts`, and into the part of its README about them. */
import { DAY_FAULTS, cellsOf, DAY_COLUMNS, type DayRow } from '../../../src/course/claims/bad-day.ts';
import { SEEDS } from '../../../src/course/claims/decision.ts';
import { phrasesOf, flagsOf } from '../../../src/course/claims/tuning.ts';
import { listText } from '../../../src/platform/text/list.ts';
import { capitalized } from '../../../src/platform/text/sentence.ts';
import { COUNTS, MAX_TIMEOUT, STEP_ROUND, SUSPICION_ROUNDS } from '../template/options.ts';
import type { LearnerSettings } from './learner-settings.ts';

/** A decided value is an option of `join`, or else there is a reason why the library does not use it. */
type Outcome = { readonly option: string; readonly value: number } | { readonly reason: string } | undefined;

const MIN_SAFE_TIMEOUT = SUSPICION_ROUNDS * STEP_ROUND;
const CHOSEN_VERSIONS: Readonly<Record<string, string>> = {
  counter: 'Counters as versions, because a restarted member would count from 1 again, and lose its writes.',
  clock: "Plain timestamps as versions, because a fast clock's write would beat later ones.",
};

/** By the flag of the decision. */
const OUTCOMES: Readonly<Record<string, (value: string) => Outcome>> = {
  '--fanout': (value) => count('fanout', value),
  '--k': (value) => count('k', value),
  '--proxies': (value) =>
    value === '0'
      ? { reason: 'No proxies, because one broken link would keep two healthy members suspecting each other.' }
      : count('proxies', value),
  '--suspicion-timeout': (value) => timeout(parseFloat(value)),
  '--repair-every': (value) => count('repairEvery', value),
  '--remember-dead': (value) =>
    value === 'unlimited'
      ? { reason: 'Listing dead members forever, because the list would grow with every member that is replaced.' }
      : count('rememberDead', value),
  '--versions': (value) => (Object.hasOwn(CHOSEN_VERSIONS, value) ? { reason: CHOSEN_VERSIONS[value]! } : undefined),
  '--seed-nodes': (value) =>
    /^\d+-\d+$/.test(value)
      ? { reason: 'All seeds in one zone, because no new member could join once that zone has failed.' }
      : undefined,
};

/** An adapted course may offer any value, and more flags may follow it. */
function count(option: keyof typeof COUNTS, text: string): Outcome {
  const [value, { min, max }] = [parseFloat(text), COUNTS[option]];
  if (value >= min && value <= max) return { option, value };
  return { reason: `A value of ${value} for \`${option}\`, because its range is ${min} to ${max}.` };
}

function timeout(value: number): Outcome {
  if (value >= MIN_SAFE_TIMEOUT) return { option: 'suspicionTimeout', value: Math.min(value, MAX_TIMEOUT) };
  return {
    reason: `A suspicion timeout of ${value} ms, because a pause of a few seconds would get a member declared dead.`,
  };
}

function outcomeOf({ decided }: LearnerSettings, flag: string): Outcome {
  return decided[flag] === undefined ? undefined : OUTCOMES[flag]!(decided[flag]);
}

function outcomesOf(settings: LearnerSettings): { readonly lines: string[]; readonly reasons: string[] } {
  const outcomes = Object.keys(OUTCOMES).flatMap((flag) => outcomeOf(settings, flag) ?? []);
  return {
    lines: outcomes.flatMap((each) => ('option' in each ? `${each.option}: ${each.value}` : [])),
    reasons: outcomes.flatMap((each) => ('reason' in each ? each.reason : [])),
  };
}

export function settingsFile(template: string, settings: LearnerSettings): string {
  const lines = outcomesOf(settings).lines.map((line) => `  ${line},\n`);
  return lines.length === 0 ? template : template.replace('= {}', `= {\n${lines.join('')}}`);
}

export function settingsSection(settings: LearnerSettings): string {
  const { lines, reasons } = outcomesOf(settings);
  const chosen = listText(lines.map((line) => `\`${line}\``));
  const paragraphs = [lines.length === 0 ? 'It is empty so far.' : `I chose ${chosen}.`];
  if (reasons.length > 0) {
    const list = reasons.map((reason) => `- ${reason}`).join('\n');
    paragraphs.push('These choices of mine would be unsafe in a real cluster, so the library does not use them:', list);
  }
  // Figures of a setting that is not applied would pass for those of the library.
  const isApplied = (flag: string): boolean => !('reason' in (outcomeOf(settings, flag) ?? {}));
  const measured = flagsOf(settings.days?.tuned.cluster ?? {}).filter((word) => word in OUTCOMES);
  if (settings.days !== undefined && measured.every(isApplied))
    paragraphs.push(...describeDays(settings.days.untuned, settings.days.tuned));
  return paragraphs.join('\n\n');
}

function describeDays(untuned: DayRow, tuned: DayRow): string[] {
  const rows = [
    ['Settings', ...DAY_COLUMNS.map(({ title }) => capitalized(title))],
    ['---', ...DAY_COLUMNS.map(() => '--:')],
    ...[untuned, tuned].map((row) => [`${row.label}: ${phrasesOf(row.cluster).join(', ')}`, ...cellsOf(row)]),
  ];
  return [
    `I tested my choices in a simulation of ${tuned.cluster.nodes} nodes. In each run, ${DAY_FAULTS}.`,
    "Any value that I did not choose is the simulator's default, which may differ from the library's.",
    rows.map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
    `These are medians of ${SEEDS.length} runs of the protocol in \`steps/\` alone. The library adds to it, so ` +
      'its own figures differ: for example, it forwards a write without waiting for the next round.',
  ];
}
