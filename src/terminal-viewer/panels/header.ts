import type { Recording, Frame } from '../../recording/recording.ts';
import type { FrameOptions } from './context.ts';
import { ascii, cut, join, line, type Line } from '../../platform/text/line.ts';
import { decays, finalRound } from '../../recording/reading.ts';
import { percent } from '../../platform/text/brief.ts';
import { lossIn, outageIn } from '../../sim/changes.ts';

/** The first row: which run this is on the left, where we are in it on the right. */
export function header(
  film: Recording,
  frame: Frame,
  { status = '', speed = '', facts }: FrameOptions,
  columns: number,
): Line {
  const title = ascii(titleOf(film));
  const words = facts ?? numbersOf(film, frame);
  const outage = outageIn(film.scenario, Math.max(1, frame.round));
  const cuts = outage === undefined ? [] : [outage === 'partition' ? 'PARTITION' : 'LINK DOWN'];
  const left = (facts: readonly string[]): string =>
    facts.length + cuts.length === 0 ? '' : `   ${[...facts, ...cuts].join(', ')}`;
  const last = finalRound(film);
  const round = roundLabel(film, frame);
  const rights = [[round, status, speed], [round, status], [round], [`${frame.round}/${last}`]].map((parts) =>
    parts.filter((part) => part !== '').join('  '),
  );
  // As much as there is room for. What is left out first is what matters least.
  const fewer = words.map((_, i) => words.slice(0, words.length - i));
  const ways: readonly (readonly [rest: string, right: string])[] = [
    [left(words), rights[0]!],
    ...fewer.map((facts): [string, string] => [left(facts), rights[1]!]),
    [left(words.slice(0, 1)), rights[2]!],
    [left([]), rights[2]!],
  ];
  for (const [rest, right] of ways) {
    const gap = columns - 2 - title.length - rest.length - right.length;
    if (gap >= 2) return join(line(` ${title}`, 'bold'), line(rest, 'dim'), line(' '.repeat(gap)), line(right));
  }
  if (film.isPreview === true) return cut(join(line(' reference ', 'bold'), line(rights[3]!)), columns);
  for (const right of [rights[2]!, rights[3]!]) {
    const gap = columns - 2 - right.length;
    if (gap >= 0) return join(line(' '), line(' '.repeat(gap)), line(right));
  }
  return cut(line(rights[3]!), columns);
}

export function titleOf({ title, isPreview }: Recording): string {
  return isPreview === true ? `${title} (reference solution)` : title;
}

export function roundLabel(recording: Recording, { round }: Frame): string {
  const last = finalRound(recording);
  return `round ${String(round).padStart(String(last).length)}/${last}`;
}

/** The numbers of the run, the most important first. */
function numbersOf(film: Recording, frame: Frame): string[] {
  const { nodes, k, duplicate, seed } = film.scenario;
  const loss = lossIn(film.scenario, Math.max(1, frame.round));
  const faults = [
    ...(loss === 0 ? [] : [`loss ${percent(loss, 1)}`]),
    ...(duplicate === 0 ? [] : [`duplicate ${percent(duplicate, 1)}`]),
  ];
  return [`${nodes} nodes`, describeFanout(film), ...(decays(film) ? [`k ${k}`] : []), ...faults, `seed ${seed}`];
}

export function describeFanout({ scenario: { fanout, server } }: Recording): string {
  return server > 0 ? `${server} sent a round` : `fanout ${fanout}`;
}
