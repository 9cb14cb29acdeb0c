/** The playground's results as a table. A column appears only once it has something to say. */
import { percent } from '../../platform/text/brief.ts';
import type { Row } from './spread.ts';
import type { PlaygroundState } from './state.ts';

export interface Table {
  readonly headings: readonly string[];
  /** The latest comes first. */
  readonly rows: readonly { readonly cells: readonly string[]; readonly isRunning: boolean }[];
}

/** A rumor that starts by itself gets no row while it runs. */
export function tableOf({ rows, spread, isTouched, code }: PlaygroundState): Table {
  const running = isTouched && spread?.isOver === false && spread.rounds > 0 ? spread : undefined;
  const all = [...(running ? [running] : []), ...rows.toReversed()];
  const columns: [heading: string, isShown: boolean, cell: (row: Row) => string][] = [
    ['Fanout', code.ignoresFanout !== true, (row) => String(row.fanout)],
    ['Rounds', true, (row) => String(row.rounds)],
    ['Messages', true, (row) => row.messages.toLocaleString('en')],
    ['Missed', true, (row) => (row === running ? '…' : String(row.missed))],
    ['By repair', all.some((row) => row.hasRepair), (row) => (row.hasRepair ? String(row.repaired) : 'off')],
    ['With', all.some((row) => circumstancesOf(row) !== ''), circumstancesOf],
  ];
  const shown = all.length === 0 ? [] : columns.filter(([, isShown]) => isShown);
  return {
    headings: shown.map(([heading]) => heading),
    rows: all.map((row) => ({ cells: shown.map(([, , cell]) => cell(row)), isRunning: row === running })),
  };
}

function circumstancesOf({ writes, loss, wasCut, crashed }: Row): string {
  const circumstances = [
    writes === 0 && 'an earlier rumor',
    writes > 1 && `${writes} rumors`,
    loss > 0 && `${percent(loss)} loss`,
    wasCut && 'a cut',
    crashed > 0 && `${crashed} crashed`,
  ];
  return circumstances.filter((each) => each !== false).join(', ');
}
