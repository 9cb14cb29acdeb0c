import type { ClientReport } from '../../sim/clients/clients.ts';
import { liveNodes } from '../reading.ts';
import type { Frame, Recording } from '../recording.ts';
import { describeOpaque } from './messages.ts';
import type { Role } from './roles.ts';
import type { Category, Context, KeyCount, Series, View } from './view.ts';

/** A count names this many different pages. */
const MAX_PAGES = 3;

type Measure = readonly [label: string, role: Role, count: (report: ClientReport) => number];

/** Does every like count? */
export const COUNTER_VIEW = clientView(
  [
    ['likes counted', 'counted', (report) => likesShown(report)[0] ?? 0],
    ['likes given', 'right', ({ truth }) => Number(truth)],
  ],
  (report) => {
    const shown = likesShown(report);
    const range = [...new Set([shown[0], shown.at(-1)])].join(' to ');
    return [`${report.truth} likes given`, `${range || 'none'} counted`];
  },
  ({ frame: { clients } }) => ({
    label: 'likes shown by the node that lags most, out of the likes given so far',
    count: (clients && likesShown(clients)[0]) ?? 0,
    outOf: Number(clients?.truth ?? 0),
  }),
);

/** Does the cart hold what its owner put there? */
export const CART_VIEW = clientView(
  [['replicas with the right cart', 'right', ({ shown, truth }) => shown.filter((cart) => cart === truth).length]],
  (report) => [`the cart should be ${report.truth}`, ...describePages(report)],
  ({ recording, frame }) => ({
    label: 'nodes that show the correct shopping cart',
    count: frame.clients?.shown.filter((cart) => cart === frame.clients?.truth).length ?? 0,
    outOf: liveNodes(recording, frame),
  }),
);

/** Does a page ever go back in time, and what does preventing that cost? */
export const PROFILE_VIEW = clientView(
  [
    ['stale reads', 'dead', ({ tally }) => tally!.stale],
    ['refusals', 'suspect', ({ tally }) => tally!.refused],
  ],
  (report) => {
    const { requests, stale, refused } = report.tally!;
    const outcomes = `${stale} stale and ${refused} refused of ${requests} requests`;
    return [outcomes, `the latest text is ${report.truth}`, ...describePages(report)];
  },
  ({ frame: { clients } }) => ({
    label: 'requests so far that showed a user an older page than they had already seen',
    count: clients?.tally?.stale ?? 0,
  }),
);

const PAGE_CATEGORIES = {
  right: { label: 'shows the truth', role: 'right', meaning: 'shows the correct answer' },
  behind: { label: 'waits for writes', role: 'empty', meaning: 'is still waiting for the latest writes' },
  wrong: { label: 'synced, but wrong', role: 'wrong', meaning: 'has every write, but shows a wrong answer' },
} as const satisfies Record<string, Category>;

type PageVerdict = keyof typeof PAGE_CATEGORIES;

/** No design can show a write that is still in flight, so only a replica that has them all is wrong. */
export function pageVerdict({ clients }: Frame, node: number): PageVerdict {
  if (clients === undefined || clients.shown[node] === clients.truth) return 'right';
  return clients.behind.includes(node) ? 'behind' : 'wrong';
}

/** What each replica shows, in words. Undefined unless the run has an application. */
export function pagesIn({ view }: Recording, { clients }: Frame): string[] | undefined {
  return clients?.shown.map((page) => {
    if (page === undefined) return 'down';
    if (view === 'counter') return `${page} ${page === '1' ? 'like' : 'likes'}`;
    return page.replace(/^\[(.*)\]$|^""$/s, '$1') || 'empty';
  });
}

function clientView(
  measures: readonly Measure[],
  describe: (report: ClientReport) => string[],
  keyCount: (context: Context) => KeyCount,
): View {
  const counts = (_: Recording, { clients }: Frame): string[] => (clients ? describe(clients) : ['no requests served']);
  return {
    messages: 'all',
    legend: () => Object.values(PAGE_CATEGORIES),
    classify({ frame }) {
      return (_, node) => PAGE_CATEGORIES[pageVerdict(frame, node)].role;
    },
    describeMessages: describeOpaque('hot'),
    chart: ({ frames }) => ({
      series: measures.map(([label, role, count]): Series => {
        return { label, role, counts: frames.map(({ clients }) => (clients ? count(clients) : 0)) };
      }),
    }),
    keyCount,
    counts,
    summary(recording, last) {
      const outcome = counts(recording, last).join('; ');
      if (last.clients === undefined) return [outcome];
      const { isConverged, keys } = last.clients;
      return [outcome, `The replicas have ${isConverged ? '' : 'not '}converged`, `Keys written: ${keys}`];
    },
  };
}

/** On the live replicas, in ascending order. */
function likesShown({ shown }: ClientReport): number[] {
  return shown.flatMap((count) => (count === undefined ? [] : [Number(count)])).sort((a, b) => a - b);
}

/** In the order of the nodes, so that each side of a partition keeps its place. */
function describePages({ shown }: ClientReport): string[] {
  const pages = [...new Set(shown)].filter((page) => page !== undefined);
  const phrases = pages.slice(0, MAX_PAGES).map((page) => {
    const count = shown.filter((each) => each === page).length;
    return `${count} ${count === 1 ? 'replica shows' : 'replicas show'} ${page}`;
  });
  return pages.length > MAX_PAGES ? [...phrases, 'others differ'] : phrases;
}
