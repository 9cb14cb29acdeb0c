import type { Estimate } from './estimate.ts';
import type { Block, Experiment } from './experiments/experiment.ts';

/** The result of one series: an estimate for each row, or the reason why there is none. */
export type Column =
  | { readonly label: string; readonly estimates: readonly Estimate[] }
  | { readonly label: string; readonly why: string };

/** A block and its results. */
export interface Sheet {
  readonly block: Block;
  readonly columns: readonly Column[];
}

/** Assigns the columns measured so far to their blocks. The last sheet may be incomplete. */
export function sheetsOf({ blocks }: Experiment, columns: readonly Column[]): Sheet[] {
  const remaining = [...columns];
  return blocks
    .map((block) => ({ block, columns: remaining.splice(0, block.series.length) }))
    .filter((sheet) => sheet.columns.length > 0);
}

export function isComplete({ block, columns }: Sheet): boolean {
  return columns.length === block.series.length;
}
