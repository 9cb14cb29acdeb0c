/** A few events of a small run, each with a caption, as plain data. The deck and both editions present this. */
import type { NodeId } from '../gossip/types.ts';

export interface Walkthrough {
  readonly nodes: number;
  readonly rows: readonly Row[];
}

/** One line of a walkthrough script: the trace event to show next, and its caption. */
export interface Cue {
  readonly round: number;
  /** A message type if there is a sender; otherwise `write`, `read`, `timer`, `cooled` or `believes`. */
  readonly event: string;
  readonly from: NodeId | undefined;
  /** The recipient of a message, or the node where a local event happens. */
  readonly node: NodeId;
  readonly caption: string;
  /** The functions whose work this event shows. It is the picture for their gaps. */
  readonly gaps?: readonly string[] | undefined;
}

export interface NodeLabel {
  readonly text: string;
  readonly kind: 'plain' | 'updated' | 'cooled' | 'alive' | 'suspect' | 'dead';
  /** Which of the scenario's writes the node holds, so that competing values can differ in color. */
  readonly value?: number | undefined;
}

/** One row of the sequence diagram. Everything that is not in the cue comes from the trace. */
export interface Row extends Cue {
  readonly label: string;
  readonly lost: boolean;
  /** The state of `node` after the event, where the event concerns it. */
  readonly state: NodeLabel | undefined;
}
