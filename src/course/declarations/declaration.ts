/** The format of `steps/NN-name/step.json`. "Declare a step" in docs/authoring.md explains each key. */
import * as v from 'valibot';
import { UsageError } from '../../platform/refusal.ts';
import type { Shape } from '../../platform/schema.ts';
import type { Feature, Metric, ViewName } from '../../recording/recording.ts';
import { VIEWS } from '../../recording/views/views.ts';
import { ScenarioError } from '../../sim/checks.ts';
import { NODE_KNOBS } from '../../sim/knobs.ts';
import { defineScenario, withUnlimited, type Scenario, type Write } from '../../sim/scenario.ts';
import { STEP_KINDS } from '../content/step-kinds.ts';
import type { Setting, Step, StressRun } from '../content/step.ts';
import { UNLIMITED } from '../../sim/kinds.ts';
import { formatJson } from './format-json.ts';

const FEATURES: readonly Feature[] = ['merge', 'decay', 'probes', 'suspicion', 'sync'];
const METRICS: readonly Metric[] = [
  'picks',
  'reach',
  'values',
  'messages',
  'awareness',
  'accused',
  'delivery',
  'falsePositives',
];
const CARD_ROWS = ['update', 'heat', 'probe', 'belief', 'member'] as const;

function oneOf<const T extends string>(names: readonly T[]): v.GenericSchema<T> {
  return v.picklist(names, `must be one of: ${names.join(', ')}`);
}

function arrayOf<T>(item: v.GenericSchema<unknown, T>): v.GenericSchema<unknown, readonly T[]> {
  return v.array(item, 'must be an array');
}

/** `checkRuns` checks the fields, with the simulator's own rules. */
function objectOf<T>(): v.GenericSchema<unknown, T> {
  const isObject = (value: unknown): boolean => typeof value === 'object' && value !== null && !Array.isArray(value);
  return v.pipe(
    v.custom<object>(isObject, 'must be an object'),
    v.transform((fields) => withUnlimited(fields) as T),
  );
}

const Text = v.pipe(v.string('must be text in quotes'), v.nonEmpty('must not be empty'));
const Flag = v.boolean('must be true or false, without quotes');
const View = oneOf(Object.keys(VIEWS) as ViewName[]);
const CardRow = v.union(
  [v.picklist(CARD_ROWS), v.strictObject({ field: v.string() })],
  `must be { "field": "NAME" }, or one of: ${CARD_ROWS.join(', ')}`,
);

const DeclarationFile = v.partial(
  v.strictObject({
    file: v.pipe(Text, v.regex(/^[^/\\]+\.ts$/, "must be the name of a .ts file in the step's folder")),
    kind: oneOf(Object.keys(STEP_KINDS) as Step['kind'][]),
    optional: Flag,
    gapOrder: arrayOf(Text),
    features: arrayOf(oneOf(FEATURES)),
    settings: arrayOf(oneOf(NODE_KNOBS as readonly Setting[])),
    membership: Flag,
    run: objectOf<Partial<Scenario>>(),
    featuredSeed: v.number('must be a number'),
    featuredWrite: objectOf<Write>(),
    stressRuns: arrayOf(
      v.pipe(
        objectOf<StressRun>(),
        v.check(({ condition }) => typeof condition === 'string', 'needs a "condition"'),
      ),
    ),
    view: View,
    dataView: View,
    otherViews: arrayOf(View),
    card: arrayOf(CardRow),
    improves: oneOf(METRICS),
    mechanism: Text,
    builds: Text,
    endsCore: Flag,
    reward: oneOf(['paper', 'incidents', 'cluster', 'scorecard']),
    points: v.strictObject(
      { scored: arrayOf(Text), baseline: v.optional(arrayOf(Text)) },
      'must look like { "scored": [TITLES], "baseline": [TITLES] }, in which "baseline" is optional',
    ),
  }),
);
export type Declaration = Shape<typeof DeclarationFile>;

export const DECLARATION_KEYS = Object.keys(DeclarationFile.entries) as readonly (keyof Declaration)[];

/** Throws a {@link UsageError} that names the file and the key. */
export function parseDeclaration(stored: unknown, file: string): Declaration {
  if (!v.is(objectOf(), stored)) throw new UsageError(`${file} must contain a JSON object, such as {}`);
  const { output, issues, success } = v.safeParse(DeclarationFile, stored, { abortEarly: true });
  if (success) return output;
  const [{ path = [], type, message }] = issues;
  const keys = path.map(({ key }) => key);
  if (type === 'strict_object' && keys.length === 1 && !DECLARATION_KEYS.some((key) => key === keys[0])) {
    const allowed = DECLARATION_KEYS.join(', ');
    throw new UsageError(`${file}: unknown key ${JSON.stringify(keys[0])}. Use only these keys: ${allowed}`);
  }
  const subject = typeof keys[1] === 'number' ? `item ${keys[1] + 1} of ` : '';
  throw new UsageError(`${file}: ${subject}"${String(keys[0])}" ${message}`);
}

export function declarationText(declaration: object): string {
  return formatJson(declaration, JSON.stringify(UNLIMITED));
}

/** Throws a {@link UsageError} if one of a step's runs cannot be played. */
export function checkRuns({ run, featuredSeed, featuredWrite, stressRuns = [] }: Step, file: string): void {
  function check(key: string, changes: Partial<Scenario>): void {
    try {
      defineScenario({ ...run, ...changes });
    } catch (error) {
      throw error instanceof ScenarioError ? new UsageError(`${file}: in "${key}", ${error.message}`) : error;
    }
  }
  check('run', {});
  if (featuredSeed !== undefined) check('featuredSeed', { seed: featuredSeed });
  if (featuredWrite !== undefined) check('featuredWrite', { writes: [featuredWrite] });
  for (const { condition: _condition, ...changes } of stressRuns) check('stressRuns', changes);
}
