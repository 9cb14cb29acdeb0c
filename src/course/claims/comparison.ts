/** A prediction's table: several designs side by side, each on the same few scenarios. */
import type { Reading } from './claims.ts';
import type { Figure } from './measures.ts';

interface Variation {
  /** Further flags of `play`. */
  readonly flags: readonly string[];
  readonly label: string;
}

export interface Comparison {
  readonly rows: readonly Variation[];
  readonly designs: readonly Variation[];
  /** Each design has one column for each of these. */
  readonly columns: readonly { readonly reading: Reading; readonly label: string }[];
}

export interface ComparisonTable {
  readonly designs: readonly string[];
  readonly columns: readonly string[];
  /** `cells` has an entry for each design, with a figure for each column. */
  readonly rows: readonly { readonly label: string; readonly cells: readonly (readonly string[])[] }[];
}

/** The arguments of `play` for each row and design, row by row. */
export function comparedRuns(run: readonly string[], comparison: Comparison | undefined): string[][] {
  const { rows = [], designs = [] } = comparison ?? {};
  return rows.flatMap((row) => designs.map((design) => [...run, ...row.flags, ...design.flags]));
}

/** `results` has the figures of each of `comparedRuns`. */
export function tabulate(
  { rows, designs, columns }: Comparison,
  results: readonly (readonly Figure[])[],
): ComparisonTable {
  const cells = results.map((figures) => figures.map((figure) => figure.toLocaleString('en-US')));
  return {
    designs: designs.map(({ label }) => label),
    columns: columns.map(({ label }) => label),
    rows: rows.map(({ label }, row) => ({
      label,
      cells: cells.slice(row * designs.length, (row + 1) * designs.length),
    })),
  };
}
