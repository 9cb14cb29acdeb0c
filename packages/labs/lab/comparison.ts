/** Compares the results of the default experiment with the tables of Demers et al. */
import type { Decay } from '../../../src/gossip/types.ts';
import { exponentOf, type Estimate } from './estimate.ts';
import type { Sheet } from './result-sheets.ts';
import { FIGURES, TABLES, type Figure } from './tables.ts';

/** One figure of one row. Without a published figure, `paper` and `deviation` are absent. */
export interface Compared extends Estimate {
  readonly paper?: number;
  /** The difference from the paper's figure, as a fraction of it: 0.02 is 2% above. */
  readonly deviation?: number;
}

export interface LabRow {
  readonly k: number;
  readonly figures: Readonly<Partial<Record<Figure, Compared>>>;
  /** −ln s / m, which is 1 for any push protocol. Null if no run missed a node. */
  readonly exponent: number | null;
}

export interface LabTable {
  /** The table's number in the paper, or null for a variant that the paper does not tabulate. */
  readonly number: number | null;
  readonly title: string;
  readonly decay: Decay;
  /** False if the code does not implement this variant. There are no rows then. */
  readonly written: boolean;
  readonly rows: readonly LabRow[];
}

/** The sheet must come from `demersExperiment`, which has one column for each k. */
export function tableOf({ block, columns }: Sheet): LabTable {
  const decay = block.series[0]!.decay!;
  const rows = columns.flatMap((column, index) => ('why' in column ? [] : [rowOf(decay, index + 1, column.estimates)]));
  const number = TABLES.find((table) => table.decay === decay)?.number ?? null;
  return { number, title: block.title, decay, written: rows.length > 0, rows };
}

/** `estimates` are in the order of `FIGURES`. Figures that the paper's table omits are left out. */
export function rowOf(decay: Decay, k: number, estimates: readonly Estimate[]): LabRow {
  const published = TABLES.find((table) => table.decay === decay)?.rows.find((row) => row.k === k)?.figures;
  const figures: { [F in Figure]?: Compared } = {};
  for (const [index, figure] of (Object.keys(FIGURES) as Figure[]).entries()) {
    const estimate = estimates[index]!;
    const paper = published?.[figure];
    if (paper !== undefined) figures[figure] = { ...estimate, paper, deviation: estimate.measured / paper - 1 };
    else if (published === undefined) figures[figure] = estimate;
  }
  return { k, figures, exponent: exponentOf(figures.s!.measured, figures.m!.measured) };
}
