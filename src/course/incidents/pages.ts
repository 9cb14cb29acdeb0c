/** An incident's pages as data. The command, watch mode and the browser only lay them out. */
import type { NodeId } from '../../gossip/types.ts';
import { dashboardOf, WINDOW_SECONDS, type Dashboard } from './dashboard.ts';
import {
  activeCounters,
  BY_NODE,
  COUNTERS,
  counterTable,
  describeZeros,
  keyLines,
  logLines,
  type Evidence,
  type Order,
  type Table,
} from './tables.ts';

export const HEADINGS = {
  list: 'Each incident is a production failure on step 07.',
  culprit: 'Which node is at fault?',
  cause: 'What is wrong?',
  right: 'That is the cause.',
  rightFollowUp: 'That is the mechanism.',
  wrong: 'The evidence does not fit.',
  hints: 'Hints',
  remedies: 'Which remedy would you ship?',
  explanation: 'What really happened',
  sizing: 'Size a cluster',
  startOver: 'Start over, and erase your diagnosis and results for this incident?',
} as const;

/** The evidence opens on the first. */
export const VIEWS = ['dashboard', 'counters', 'logs', 'keys'] as const;
export type View = (typeof VIEWS)[number];

/** The parts are shown in this order. Prose is Markdown; everything else may come from learner code, and is text. */
export interface IncidentPage {
  readonly title: string;
  readonly tone?: 'good' | 'bad' | undefined;
  readonly dashboard?: Dashboard | undefined;
  readonly paragraphs?: readonly string[] | undefined;
  /** Numbered from 1. */
  readonly choices?: readonly string[] | undefined;
  readonly table?: Table | undefined;
  readonly lines?: readonly string[] | undefined;
  readonly notes?: readonly string[] | undefined;
}

export interface Selection {
  readonly node?: NodeId | undefined;
  readonly order?: Order | undefined;
  /** Also show the routine events of all nodes. */
  readonly isWholeLog?: boolean | undefined;
}

export function evidencePage(evidence: Evidence, view: View, selection: Selection = {}): IncidentPage {
  const { node, order = BY_NODE, isWholeLog } = selection;
  const subject = node === undefined ? 'the cluster' : `node ${node}`;
  switch (view) {
    case 'dashboard': {
      const notes = [`Most charts show the mean of the last ${WINDOW_SECONDS} s.`];
      return { title: `Dashboard of ${subject}`, dashboard: dashboardOf(evidence.metrics, node), notes };
    }
    case 'counters': {
      const title = order.by === 'node' ? 'Counters' : `By ${order.by}: ${COUNTERS[order.by]}`;
      const legend = activeCounters(evidence).map((name) => `${name}: ${COUNTERS[name]}`);
      return { title, table: counterTable(evidence, order), notes: [...legend, describeZeros(evidence)] };
    }
    case 'logs': {
      const isOverview = node === undefined && isWholeLog !== true;
      const lines = logLines(evidence, node ?? (isOverview ? 'overview' : 'all'));
      return {
        title: isOverview ? 'Main events on all nodes' : `Log of ${subject}`,
        lines: lines.length === 0 ? ['Nothing is logged.'] : lines,
        notes: isOverview ? ["One node's log also has its routine events, such as syncs."] : [],
      };
    }
    case 'keys': {
      const lines = keyLines(evidence, node);
      const title = node === undefined ? 'Stored keys at the end' : `Keys on node ${node} at the end`;
      return { title, lines: lines.length === 0 ? ['No keys are stored.'] : lines };
    }
  }
}

export function filterLines(lines: readonly string[], text: string): string[] {
  return lines.filter((line) => line.toLowerCase().includes(text.toLowerCase()));
}

/** The first `count` hints. */
export function hintPage(hints: readonly string[], count: number): IncidentPage {
  const shown = hints.slice(0, count).map((text, index) => `Hint ${index + 1} of ${hints.length}: ${text}`);
  return { title: HEADINGS.hints, paragraphs: shown.length === 0 ? ['This incident has no hints.'] : shown };
}
