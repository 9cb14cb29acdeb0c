import type { NodeId } from '../../gossip/types.ts';
import type { RunFault } from '../../runner/jobs/messages.ts';
import type { Story } from '../../view/sequence/columns.ts';

/** Code to be searched for a small world in which it fails. */
export interface HuntRequest {
  readonly step: number;
  /** The absolute path of the folder the code is loaded from. */
  readonly code: string;
  /** How many states to look at before giving up. */
  readonly states: number;
}

export interface HuntReport {
  readonly states: number;
  /** Everything was looked at that happens with so many surprises; -1: not even all that happens without. */
  readonly surprises: number;
  readonly found?: SmallFailure;
}

/** A few nodes, what happened between them, and what went wrong in the end. */
export interface SmallFailure {
  readonly story: Story;
  readonly node: NodeId;
  readonly did: string;
  /** Missing where the code failed altogether. */
  readonly right?: string;
  /** The sentence of the lessons that this breaks. */
  readonly promise?: string;
}

/** What the child says. */
export type Report =
  | { readonly type: 'loading' }
  | { readonly type: 'playing'; readonly round: number }
  | ({ readonly type: 'done' } & (HuntReport | { readonly fault: RunFault }));
