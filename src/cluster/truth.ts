import type { NodeId, Update } from '../gossip/types.ts';
import type { Mind } from './ipc-messages.ts';
import { memberKey } from '../host/node/membership.ts';
import { compareUpdates } from '../recording/values.ts';

/** What is really so: which members live, which are gone, and what has been written. */
export interface Truth {
  readonly living: readonly NodeId[];
  readonly gone: readonly NodeId[];
  /** Those of them that ended by themselves. */
  readonly failed?: readonly NodeId[];
  /** The update that must hold for each key that was written. */
  readonly written: ReadonlyMap<string, Update>;
  /** The process that made the winning write has ended, so its write may have ended with it. */
  readonly isWriterGone?: boolean;
  /** Is this the id of a member of another machine? */
  readonly isOther?: (writer: NodeId) => boolean;
}

/** The writes that can still reach everybody. Where one has died with all who knew it, the newest that is left. */
export function survivingWrites({ written, isWriterGone }: Truth, minds: readonly Mind[]): Truth['written'] {
  if (!isWriterGone) return written;
  const known = minds.flatMap((mind) => mind.known).toSorted((a, b) => compareUpdates(b, a));
  const surviving = [...written.values()].flatMap((update) => {
    const newest = known.find(({ key }) => key === update.key);
    if (newest === undefined) return [];
    const order = compareUpdates(newest, update);
    return order > 0 || (order === 0 && newest.value === update.value) ? update : newest;
  });
  return new Map(surviving.map((update) => [update.key, update]));
}

/** In what a living member differs from the truth; nothing when it believes exactly that, and knows every write. */
export function errorsOf(id: NodeId, { known, beliefs }: Mind, { living, gone, written, isOther = () => false }: Truth): string[] {
  const believed = new Map(beliefs);
  const heardOf = new Map(known.map((update) => [update.key, update]));
  const errors: string[] = [];
  for (const other of living) {
    if (other === id) continue;
    if (!heardOf.has(memberKey(other))) errors.push(`has not discovered member ${other}`);
    else if (believed.has(other)) errors.push(`considers member ${other} ${believed.get(other)}, but it is alive`);
  }
  for (const other of gone) {
    if (heardOf.has(memberKey(other)) && believed.get(other) !== 'dead') errors.push(`considers member ${other} ${believed.get(other) ?? 'alive'}, but it is down`);
  }
  for (const [key, update] of written) {
    const here = heardOf.get(key);
    // Somebody on another machine may have written since, or at the same time.
    if (here !== undefined && here.version >= update.version && isOther(here.writer)) continue;
    if (here?.version !== update.version || here.value !== update.value) errors.push(ofKey(key, here, update));
  }
  return errors;
}

/** Quoted, a key and a value look the same: so say which is which. */
function ofKey(key: string, here: Update | undefined, written: Update): string {
  const [name, value] = [JSON.stringify(key), JSON.stringify(written.value)];
  if (here === undefined) return `is missing the key ${name}, whose latest value is ${value}`;
  return `has the stale value ${JSON.stringify(here.value)} for ${name}; the latest is ${value}`;
}
