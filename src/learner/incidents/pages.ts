/** An incident as terminal text, for both the `incident` command and watch mode. */
import type { Incident, Remedy } from '../../course/content/incidents.ts';
import { line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { Film } from '../../view/film/film.ts';
import { topicOf } from '../../view/topics/topics.ts';

const VIEWER_KEYS =
  'In a run, the arrow keys step through the rounds, a number selects a node, ' +
  'w traces how it found out, and m lists the messages.';

export function listPage(incidents: readonly Incident[], columns: number): Line[] {
  const titles = incidents.map(({ number, title }) => `${number}  ${title}`).join('\n');
  return page('Incidents', ['Each one replays a failure from a real system on step 07.', titles, VIEWER_KEYS], columns);
}

export function briefingPage(incident: Incident, columns: number): Line[] {
  return page(`Incident ${incident.number}: ${incident.title}`, [...incident.briefing, choices(incident)], columns);
}

/** The stated outcome is the reference solution's, so the page also says how `film` really ended. */
export function remedyPage(incident: Incident, remedy: Remedy, film: Film, columns: number): Line[] {
  const result = topicOf(film).summary(film, film.frames.at(-1)!).replace(/^end/, 'This run');
  return page(`Remedy ${remedy.letter}: ${remedy.title}`, [result, ...remedy.outcome, choices(incident)], columns);
}

export function explanationPage({ explanation }: Incident, columns: number): Line[] {
  return page('What really happened', explanation, columns);
}

function choices({ remedies }: Incident): string {
  return remedies.map(({ letter, title }) => `${letter})  ${title}`).join('\n');
}

function page(title: string, paragraphs: readonly string[], columns: number): Line[] {
  const rows = paragraphs.flatMap((paragraph) => [
    '',
    ...paragraph.split('\n').flatMap((text) => wrap(`  ${text}`, columns)),
  ]);
  return [line(`  ${title}`, 'bold'), ...rows.map((text) => line(text))];
}
