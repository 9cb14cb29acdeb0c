import { ascii, inline, line, type Line } from '../../../src/platform/text/line.ts';
import { padTo } from '../../../src/platform/text/width.ts';
import type { Recording, Frame } from '../../../src/recording/recording.ts';
import { knownByAll, sharesOf } from '../../../src/recording/reading.ts';

type Metrics = Readonly<Record<string, number | string>>;

const LABEL_WIDTH = 36;
const CELL_WIDTH = 13;

/** A table that compares the metrics of the reference run and the liar's run. Equal rows are dimmed. */
export function sideBySide(reference: Recording, liar: Recording, unicode: boolean): Line[] {
  const [referenceMetrics, liarMetrics] = [metricsOf(reference), metricsOf(liar)];
  const rows = Object.keys({ ...referenceMetrics, ...liarMetrics }).map((name) => {
    const [one, other] = [String(referenceMetrics[name] ?? 0), String(liarMetrics[name] ?? 0)];
    return line(row(unicode ? inline(name) : ascii(name), one, other), one === other ? 'dim' : 'plain');
  });
  const { nodes, fanout, seed } = reference.scenario;
  return [line(row(`${nodes} nodes, fanout ${fanout}, seed ${seed}`, 'reference', 'liar'), 'bold'), ...rows];
}

function row(name: string, one: string, other: string): string {
  return `  ${padTo(name, LABEL_WIDTH)}${one.padStart(CELL_WIDTH)}${other.padStart(CELL_WIDTH)}`;
}

function metricsOf(recording: Recording): Metrics {
  const last = recording.frames.at(-1)!;
  return {
    'rounds simulated': last.round,
    ...BY_TOPIC[recording.view]?.(recording, last),
    'messages lost': last.total.lost,
  };
}

const BY_TOPIC: Readonly<Record<string, (recording: Recording, last: Frame) => Metrics>> = {
  calls: (_, last) => {
    const { never, least, most } = sharesOf(last);
    return {
      'total picks': last.total.sent,
      'nodes never picked': never,
      'fewest picks of any node': last.called[least]!,
      'most picks of any node': last.called[most]!,
    };
  },
  rumor: (recording, last) => ({
    'rounds to reach all nodes': knownByAll(recording) ?? 'never',
    'nodes never reached': last.susceptible,
    'messages sent in the last round': last.now.sent + last.now.others,
    'messages sent per node': ((last.total.sent + last.total.others) / recording.scenario.nodes).toFixed(2),
  }),
  values: ({ values, changes }, { holders }) => ({
    ...Object.fromEntries(values.map((value, i) => [`nodes that end with "${value}"`, holders[i] ?? 0])),
    'value changes': changes.rounds.length,
  }),
  beliefs: (recording, last) => ({
    'live nodes ever declared dead': last.everFalselyDead,
    'false positives at the end': last.falsePositives,
    refutations: recording.refutations.length,
    ...Object.fromEntries(recording.kinds.map((kind, i) => [`${kind} messages sent`, sentOfKind(recording, i)])),
  }),
};

function sentOfKind({ frames }: Recording, kind: number): number {
  return frames.reduce((sum, { kinds }) => sum + (kinds[kind] ?? 0), 0);
}
