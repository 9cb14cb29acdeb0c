/** Converts what releases up to 0.6.0 stored in separate places. Converting it again gives the same entries. */
import * as v from 'valibot';
import { Row } from './playground-row.ts';
import { experimentIdFor } from '../../../course/content/experiment-id.ts';
import { findStep } from '../../../course/content/course-steps.ts';
import { idOf } from '../../../course/content/step.ts';
import { STAGES } from '../../../course/incidents/progress.ts';
import { Count, Finite, listOf, readValue, validEntries, validItems } from '../../../platform/schema.ts';
import { fnvHash } from '../../../platform/text/fnv-hash.ts';
import { Figures, mergeActivity, NO_ACTIVITY, type Activity, type Change } from './activity.ts';
import { runsKey } from './decision-activity.ts';
import { noteIncident } from './incident-activity.ts';
import { notePlayground } from './playground-activity.ts';
import { Work } from './record.ts';
import { noteAnswer, noteFinished, noteHints } from './step-activity.ts';

/** Those releases stored an incident under its number. Any further ones are the course's own. */
const INCIDENTS = [
  'bad-routes',
  'flapping-members',
  'deleted-account',
  'stale-address',
  'growing-pains',
  'after-the-deploy',
];

const Texts = listOf(v.string());
const Dares = validItems(v.string());
const Decision = v.object({
  value: v.string(),
  isTouched: v.boolean(),
  results: validEntries(v.object({ code: v.string(), runs: listOf(Figures) })),
});
const Incident = v.object({
  variant: Count,
  stage: v.picklist(STAGES),
  hints: v.fallback(Count, 0),
  baseline: v.fallback(v.string(), ''),
  tried: validEntries(Texts),
  estimated: validItems(v.string()),
});
const Playground = v.object({
  rows: validItems(Row),
  met: Dares,
  skipped: Dares,
  showsAll: v.fallback(v.boolean(), false),
});
const Sizing = v.object({
  size: v.optional(v.object({ nodes: Finite, writes: Finite, bandwidth: Finite })),
  answer: Texts,
});
const ByKey = validEntries(v.unknown());
const State = v.object({
  version: v.literal(1),
  hints: ByKey,
  hintGaps: validEntries(v.string()),
  guesses: ByKey,
  experiments: ByKey,
  decisions: ByKey,
  sizing: v.optional(v.unknown()),
});

/** `state` and `incidents` are the parsed `state.json` and `incidents.json`. `incidentIds` is in the course's order. */
export function activityInFiles(state: unknown, incidents: unknown, incidentIds: readonly string[]): Activity {
  const { hints, hintGaps, guesses, experiments, decisions, sizing } =
    readValue(State, state) ?? v.parse(State, { version: 1 });
  const named = (prefix: string, values: Readonly<Record<string, unknown>> = {}): [string, unknown][] =>
    Object.entries(values).map(([key, value]) => [`${prefix}:${key}`, value]);
  const items = [
    ...Object.entries(hints).map(([step, count]) => [`hints:${step}:${hintGaps[step] ?? ''}`, count] as const),
    ...named('guess', guesses),
    ...named('experiments', experiments),
    ...named('decision', decisions),
    ...named('incident', readValue(v.object({ incidents: ByKey }), incidents)?.incidents),
    ['sizing', { answer: sizing }] as const,
  ];
  return activityInItems(Object.fromEntries(items), incidentIds);
}

/** `items` are a browser's, by key. */
export function activityInItems(items: Readonly<Record<string, unknown>>, incidentIds: readonly string[]): Activity {
  const ids = [...INCIDENTS, ...incidentIds.slice(INCIDENTS.length)];
  return Object.entries(items)
    .map(([key, value]) => undated(convertItem(key, value, ids) ?? {}))
    .reduce(mergeActivity, NO_ACTIVITY);
}

function convertItem(key: string, value: unknown, incidentIds: readonly string[]): Change | undefined {
  const [, kind = key, name = ''] = /^(.+?):(.*)$/s.exec(key) ?? [];
  function convert<S extends v.GenericSchema>(schema: S, change: (valid: v.InferOutput<S>) => Change): Change {
    const valid = readValue(schema, value);
    return valid === undefined ? {} : change(valid);
  }
  if (kind === 'decision') return convert(Decision, (decision) => convertDecision(experimentIdFor(name), decision));
  if (kind === 'playground') return convert(Playground, (playground) => convertPlayground(name, playground));
  if (kind === 'sizing') {
    return convert(Sizing, ({ size, answer }) => ({
      estimates: { cluster: { code: '', size, paragraphs: answer, time: 0 } },
    }));
  }
  if (kind === 'incident') {
    const id = incidentIds[parseInt(name, 10) - 1];
    return id === undefined
      ? undefined
      : convert(Incident, (incident) => convertIncident(id, incident, !name.includes('/')));
  }
  const step = findStep(parseInt(name, 10));
  if (step === undefined) return undefined;
  if (kind === 'guess' || kind === 'review')
    return convert(v.string(), (answer) => noteAnswer(NO_ACTIVITY, step, kind, answer));
  if (kind === 'hints') return convert(Count, (count) => noteHints(NO_ACTIVITY, step, name.split(':')[1], count));
  if (kind === 'experiments')
    return convert(Texts, (titles) => noteFinished(NO_ACTIVITY, step, titles.map(experimentIdFor)));
  if (kind !== 'last-pass') return undefined;
  // Early releases stored the reference solution as the learner's last pass, too.
  return convert(Work, ({ source, caughtUp }) =>
    caughtUp ? {} : { passes: { [`${idOf(step)}/${fnvHash(source)}`]: { source, time: 0 } } },
  );
}

function convertDecision(id: string, { value, isTouched, results }: v.InferOutput<typeof Decision>): Change {
  const runs = Object.entries(results).map(([each, result]) => {
    return [runsKey(id, each, result.code), { ...result, scenario: '', time: 0 }] as const;
  });
  return { runs: Object.fromEntries(runs), choices: isTouched ? { [id]: { value, time: 0 } } : {} };
}

function convertIncident(id: string, stored: v.InferOutput<typeof Incident>, isLatest: boolean): Change {
  const { baseline, tried } = stored;
  const results = Object.entries(tried).map(([letter, figures]) => [letter, { baseline, figures }] as const);
  const change = noteIncident(NO_ACTIVITY, id, { ...stored, tried: Object.fromEntries(results) });
  return isLatest ? change : { ...change, choices: {} };
}

function convertPlayground(id: string, stored: v.InferOutput<typeof Playground>): Change {
  const rows = stored.rows.map((row, index) => {
    return { ...row, id: `${String(index).padStart(4, '0')}-${fnvHash(JSON.stringify(row))}` };
  });
  return notePlayground(NO_ACTIVITY, id, { rows: [], met: [], skipped: [], showsAll: false }, { ...stored, rows });
}

/** Those releases stored no times, so every entry that was written since wins. */
function undated(change: Change): Change {
  const sections = Object.entries(change).map(([name, entries]) => {
    const undatedEntries = Object.entries(entries).map(([key, entry]) => [key, { ...entry, time: 0 }] as const);
    return [name, Object.fromEntries(undatedEntries)] as const;
  });
  return Object.fromEntries(sections);
}
