import { ascii, inline, line, type Line } from '../../terminal/line.ts';
import { padTo } from '../../terminal/width.ts';
import type { Film, Frame } from '../../view/film/film.ts';
import { knownByAll, sharesOf } from '../../view/film/reading.ts';

type Figures = Readonly<Record<string, number | string>>;

const LABEL = 36;
const CELL = 13;

/** The figures of two runs as a table. Rows that are equal are dim. */
export function sideBySide(right: Film, liar: Film, unicode: boolean): Line[] {
  const [ours, theirs] = [figuresOf(right), figuresOf(liar)];
  const rows = Object.keys({ ...ours, ...theirs }).map((name) => {
    const [one, other] = [String(ours[name] ?? 0), String(theirs[name] ?? 0)];
    return line(row(unicode ? inline(name) : ascii(name), one, other), one === other ? 'dim' : 'plain');
  });
  const { nodes, fanout, seed } = right.scenario;
  return [line(row(`${nodes} nodes, fanout ${fanout}, seed ${seed}`, 'reference', 'liar'), 'bold'), ...rows];
}

function row(name: string, one: string, other: string): string {
  return `  ${padTo(name, LABEL)}${one.padStart(CELL)}${other.padStart(CELL)}`;
}

function figuresOf(film: Film): Figures {
  const last = film.frames.at(-1)!;
  return { 'rounds simulated': last.round, ...BY_TOPIC[film.topic]?.(film, last), 'messages lost': last.total.lost };
}

const BY_TOPIC: Readonly<Record<string, (film: Film, last: Frame) => Figures>> = {
  calls: (_, last) => {
    const { never, least, most } = sharesOf(last);
    return {
      'total picks': last.total.sent,
      'nodes never picked': never,
      'fewest picks of any node': last.called[least]!,
      'most picks of any node': last.called[most]!,
    };
  },
  rumor: (film, last) => ({
    'rounds to reach all nodes': knownByAll(film) ?? 'never',
    'nodes never reached': film.scenario.nodes - last.knowing,
    'messages sent in the last round': last.now.sent,
    'messages sent per node': (last.total.sent / film.scenario.nodes).toFixed(2),
  }),
  values: ({ values, changes }, { holders }) => ({
    ...Object.fromEntries(values.map((value, i) => [`nodes that end with "${value}"`, holders[i] ?? 0])),
    'value changes': changes.rounds.length,
  }),
  beliefs: (film, last) => ({
    'live nodes ever declared dead': last.wronged,
    'false positives at the end': last.wrongPairs,
    refutations: film.denials.length,
    ...Object.fromEntries(film.kinds.map((kind, i) => [`${kind} messages sent`, sentOfKind(film, i)])),
  }),
};

function sentOfKind({ frames }: Film, kind: number): number {
  return frames.reduce((sum, { kinds }) => sum + (kinds[kind] ?? 0), 0);
}
