import type { NodeConfig, Snapshot } from '../node-snapshot.ts';
import type { Feature } from '../../../../src/recording/recording.ts';

/** Deep equality that ignores the order of array elements and fields. */
export function sameData(one: unknown, other: unknown): boolean {
  return canonicalize(one) === canonicalize(other);
}

function canonicalize(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalize).sort().join()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? '';
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${fields
    .map(([name, field]) => `${name}:${canonicalize(field)}`)
    .sort()
    .join()}}`;
}

/** A property that must hold after every event, worded as in the lessons. */
export interface Invariant {
  readonly description: string;
  /** It applies only to steps that declare this feature. */
  readonly needs?: Feature;
  /** True if it constrains what a node sends, false if it constrains the node's state. */
  readonly isAboutMessages: boolean;
  /** Checks the node's latest event, using only information that the node had. */
  readonly check: (now: Snapshot, config: NodeConfig, step: number) => Mismatch | undefined;
}

/** `actual` continues a sentence that starts with the node, as in "node 0 considers node 1 dead". */
export interface Mismatch {
  readonly actual: string;
  readonly expected: string;
  /** The specific rule that was violated, if that is more helpful than the invariant's description. */
  readonly rule?: string | undefined;
}
