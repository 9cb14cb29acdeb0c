import { ascii, line, type Line } from '../../terminal/line.ts';
import type { Film, Frame } from '../../view/film/film.ts';
import { knownByAll, sharesOf } from '../../view/film/reading.ts';

type Figures = Readonly<Record<string, number | string>>;

const LABEL = 36;
const CELL = 13;

/** The figures of two runs as a table. Rows that are equal are dim. */
export function sideBySide(right: Film, liar: Film): Line[] {
  const [ours, theirs] = [figuresOf(right), figuresOf(liar)];
  const rows = Object.keys({ ...ours, ...theirs }).map((name) => {
    const [one, other] = [String(ours[name] ?? 0), String(theirs[name] ?? 0)];
    return line(row(name, one, other), one === other ? 'dim' : 'plain');
  });
  const { nodes, fanout, seed } = right.scenario;
  return [line(row(`${nodes} nodes, fanout ${fanout}, seed ${seed}`, 'right nodes', 'this liar'), 'bold'), ...rows];
}

function row(name: string, one: string, other: string): string {
  return `  ${name.padEnd(LABEL)}${one.padStart(CELL)}${other.padStart(CELL)}`;
}

function figuresOf(film: Film): Figures {
  const last = film.frames.at(-1)!;
  return { 'rounds played': last.round, ...BY_TOPIC[film.topic]?.(film, last), 'messages lost': last.total.lost };
}

const BY_TOPIC: Readonly<Record<string, (film: Film, last: Frame) => Figures>> = {
  calls: (_, last) => {
    const { never, least, most } = sharesOf(last);
    return {
      'calls made': last.total.sent,
      'nodes never called': never,
      'calls to the least called node': last.called[least]!,
      'calls to the most called node': last.called[most]!,
    };
  },
  rumor: (film, last) => ({
    'round in which the last node heard': knownByAll(film) ?? 'never',
    'nodes that never heard': film.scenario.nodes - last.knowing,
    'messages sent in the last round': last.now.sent,
    'messages sent per node': (last.total.sent / film.scenario.nodes).toFixed(2),
  }),
  values: ({ values, changes }, { holders }) => ({
    ...Object.fromEntries(values.map((value, i) => [`nodes that end with "${ascii(value)}"`, holders[i] ?? 0])),
    'times a node took a new value': changes.rounds.length,
  }),
  beliefs: (film, last) => ({
    'nodes ever wrongly believed dead': last.wronged,
    'wrong beliefs in the end': last.wrongPairs,
    denials: film.denials.length,
    ...Object.fromEntries(film.kinds.map((kind, i) => [`${ascii(kind)} messages sent`, sentOfKind(film, i)])),
  }),
};

function sentOfKind({ frames }: Film, kind: number): number {
  return frames.reduce((sum, { kinds }) => sum + (kinds[kind] ?? 0), 0);
}
