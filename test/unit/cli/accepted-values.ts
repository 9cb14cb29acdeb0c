/** Lists the letters, numbers and names that commands accept. A letter or a number is followed by what it selects. */
import { createLevel, LEVEL_COUNT } from '../../../src/course/challenge/levels.ts';
import { readIncidents, type Incident, type Remedy } from '../../../src/course/content/incidents.ts';
import { ALL_STEPS } from '../../../src/course/content/steps.ts';
import { SOLUTION_STYLES } from '../../../src/course/content/variants.ts';
import type { Investigation } from '../../../src/course/incidents/investigation.ts';
import { planRun } from '../../../src/course/incidents/queries.ts';
import { sizingQuestions } from '../../../src/course/incidents/sizing.ts';
import { swapFor } from '../../../src/course/incidents/variants.ts';
import { choicesOf, liarsOf } from '../../../src/explore/liar/liars.ts';
import { ROOT, rumorHere } from '../support/cli.ts';

/** Each of these takes one of a few names next, and lists them when it refuses another. */
const NAMED_CHOICES = [
  'bench',
  'incident 1 --show',
  'incident 1 --sort',
  'lab',
  'play 4 --decay',
  'play 5 --probe-order',
  'play 10 --app',
  'play 10 --design',
  'publish ../students --hints',
  'room --class',
  'slides',
  'slides pdf --path',
];
const LIST = /\b(?:expected(?: one of)?|choose one of|must be) ((?:"?[\w-]+"?(?:, (?!or |but )| or )?)+)/;

export async function acceptedValues(): Promise<string[]> {
  const values = [
    ...ALL_STEPS.map(({ number, folder }) => `step ${number} = ${folder}`),
    ...SOLUTION_STYLES.map((style) => `play --code ${style}`),
    ...levels(),
    ...liars(),
    ...readIncidents(ROOT).flatMap(incidentValues),
    ...(await sizingValues()),
    ...(await scriptActions()),
  ];
  for (const command of NAMED_CHOICES) values.push(...(await namesAfter(command)));
  return values;
}

async function namesAfter(command: string): Promise<string[]> {
  const { stderr } = await rumorHere([...command.split(' '), '?']);
  const list = LIST.exec(stderr)?.[1];
  if (list === undefined) throw new Error(`${command} ? does not list its choices: ${stderr}`);
  return list.split(/, | or /).map((name) => `${command} ${name.replaceAll('"', '')}`);
}

async function scriptActions(): Promise<string[]> {
  const { stderr } = await rumorHere(['cluster', '--script', '?']);
  return [...stderr.matchAll(/(\w+) \S+@/g)].map(([, action]) => `cluster --script ${action}`);
}

function levels(): string[] {
  return Array.from({ length: LEVEL_COUNT }, (_, index) => {
    const { scenario, maxBytes, idle } = createLevel(index + 1, 1);
    const traits = { loss: scenario.loss > 0, faults: scenario.faults.length > 0, budget: maxBytes, idle };
    const present = Object.entries(traits).flatMap(([name, value]) => (value ? [name] : []));
    return `play 9 --level ${index + 1} = ${present.join(', ') || 'clean'}`;
  });
}

function liars(): string[] {
  return ALL_STEPS.flatMap((step) =>
    choicesOf(step).map(
      ({ letter, liar }) => `liar ${step.number} ${liarsOf(step).indexOf(liar) + 1} --say ${letter} = ${liar.mistake}`,
    ),
  );
}

function incidentValues(incident: Incident): string[] {
  const command = `incident ${incident.number}`;
  const { culprit, candidates = [], causes = [] } = incident.diagnosis ?? {};
  const culprits = candidates.map((_, index) => swapFor(incident, index + 1)?.[1] ?? culprit);
  return [
    `${command} = ${incident.run.join(' ')}`,
    `${command} --node ${culprit ?? 'none'} --answer ${causes.findIndex(({ isRight }) => isRight) + 1} = correct`,
    ...(culprit === undefined ? [] : [`${command} --variant 1 and up = nodes ${culprits.join(', ')}`]),
    ...incident.remedies.map((remedy) => `${command} --remedy ${remedy.letter} = ${changesOf(incident, remedy)}`),
  ];
}

/** What a remedy does to the incident's scenario. Its title is not recorded, because it may be reworded. */
function changesOf(incident: Incident, remedy: Remedy): string {
  const [before, after] = [incident, remedy].map(({ run }) => {
    const settings = Object.entries(planRun({ run, conditions: [] }).scenario);
    return settings.flatMap(([name, value]) =>
      ['faults', 'writes'].includes(name)
        ? (value as object[]).map((each) => Object.values(each).join(' '))
        : [`${name} ${JSON.stringify(value)}`],
    );
  });
  return after!.filter((each) => !before!.includes(each)).join('; ');
}

async function sizingValues(): Promise<string[]> {
  // The figures of a run only fill in the questions' text.
  const investigation = { observe: async () => ({ figures: [] }) } as unknown as Investigation;
  const questions = await sizingQuestions(investigation);
  return questions.map(({ name }, index) => `incident 6 --question ${index + 1} = ${name}`);
}
