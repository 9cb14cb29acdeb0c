/** The picture of a blown budget in step 09, as plain data. */

export interface TrafficChart {
  /** Whose traffic it is, such as `node 3`. */
  readonly sender: string;
  /** The bytes in each round, from round 1 on, for the costliest types of message. */
  readonly series: readonly { readonly type: string; readonly bytes: readonly number[] }[];
  /** The most bytes per round, on average, and the first round that counts toward it. */
  readonly budget: number;
  readonly budgetFrom: number;
  readonly equalAt: number | undefined;
}

export interface TrafficScale {
  readonly rounds: number;
  readonly top: number;
  /** It ends with a plus sign if early rounds go off the chart. */
  readonly topLabel: string;
}

/** The scale fits the rounds that count, because the initial writes could dwarf both those and the budget. */
export function scaleOf({ series, budget, budgetFrom }: TrafficChart): TrafficScale {
  const peak = (from: number): number => Math.max(budget, ...series.flatMap(({ bytes }) => bytes.slice(from - 1)));
  const top = Math.min(peak(1), 2 * peak(budgetFrom));
  return { rounds: series[0]!.bytes.length, top, topLabel: formatBytes(top) + (top < peak(1) ? '+' : '') };
}

export function describeTraffic({ sender, budget, budgetFrom, equalAt }: TrafficChart): {
  title: string;
  budget: string;
  equal: string;
} {
  return {
    title: `Bytes that ${sender} sent in each round`,
    budget: `budget, ${formatBytes(budget)} ${budgetFrom > 1 ? 'when idle' : 'on average'}`,
    equal: equalAt === undefined ? '' : `the replicas became equal in round ${equalAt}`,
  };
}

function formatBytes(bytes: number): string {
  return bytes < 1000 ? `${bytes} B` : `${(bytes / 1000).toFixed(1)} kB`;
}
