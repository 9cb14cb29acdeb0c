/** Runs an incident on the reference solution when the learner's code does not do what its page says. */
import { isMet } from '../../src/course/claims/claims.ts';
import { fallbackNote, parseIncident, type IncidentRun } from '../../src/course/content/incidents.ts';
import { readText } from '../platform/files.ts';
import { inspect, measure, record } from './record.ts';

const REFERENCE = ' --code solutions';

export const recordWithFallback: typeof record = async (text, view) => {
  const note = await noteFor(text);
  return note === undefined ? record(text, view) : { ...(await record(text + REFERENCE, view)), note };
};

export const inspectWithFallback: typeof inspect = async (text, view, inspection) => {
  const note = await noteFor(text);
  return inspect(note === undefined ? text : text + REFERENCE, view, inspection);
};

/** Undefined unless `text` is one of an incident's own runs, and needs the reference. */
async function noteFor(text: string): Promise<string | undefined> {
  const [folder, number] = /incidents\/(\d+)[^/ ]*/.exec(text) ?? [];
  if (folder === undefined) return undefined;
  const page = `${folder}/README.md`;
  const command = text.replace(/ --(round|node) \d+/g, '').trim();
  try {
    const incident = parseIncident(page, readText(page), Number(number));
    const shown = [incident, ...incident.remedies].find(({ run }) => run.join(' ') === command);
    if (shown === undefined) return undefined;
    for (const stated of new Set([incident, shown])) {
      if (!(await holds(stated))) return fallbackNote(incident, stated);
    }
  } catch {
    // The run itself explains unfinished or failing code, and a free-form article has no claims to check.
  }
  return undefined;
}

async function holds({ run, conditions }: IncidentRun): Promise<boolean> {
  const figures = await measure(run.join(' '), conditions);
  return conditions.every((condition, index) => isMet(condition, figures[index]!));
}
