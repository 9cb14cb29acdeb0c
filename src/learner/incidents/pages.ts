/** An incident as terminal text, for both the `incident` command and watch mode. */
import type { Incident, Remedy } from '../../course/content/incidents.ts';
import { line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { Recording } from '../../recording/recording.ts';
import { inline } from '../../terminal/line.ts';
import { summaryOf } from '../../recording/views/views.ts';

const VIEWER_KEYS =
  'In a run, the arrow keys step through the rounds, a number selects a node, ' +
  'w traces how it found out, and m lists the messages.';

export function listPage(incidents: readonly Incident[], columns: number): Line[] {
  const titles = incidents.map(({ number, title }) => `${number}  ${title}`).join('\n');
  return page('Incidents', ['Each one plays a production failure on step 07.', titles, VIEWER_KEYS], columns);
}

export function briefingPage(incident: Incident, columns: number): Line[] {
  return page(`Incident ${incident.number}: ${incident.title}`, [...incident.briefing, choices(incident)], columns);
}

/** The first `count` hints. */
export function hintPage({ hints }: Incident, count: number, columns: number): Line[] {
  const shown = hints.slice(0, count).map((text, index) => `Hint ${index + 1} of ${hints.length}: ${text}`);
  return page('Hints', shown.length === 0 ? ['This incident has no hints.'] : shown, columns);
}

export function remedyPage(incident: Incident, remedy: Remedy, film: Recording, columns: number): Line[] {
  const result = `This run: ${inline(summaryOf(film))}`;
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
