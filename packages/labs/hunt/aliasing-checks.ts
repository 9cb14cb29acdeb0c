import type { Effect } from '../../../src/gossip/types.ts';
import type { StepMessage } from '../../../src/host/node/notation.ts';
import type { ObservedState } from './node-snapshot.ts';

/** Tracks objects that a node has received or sent, which it must not modify afterward. */
export class MutationTracker {
  readonly #tracked: { readonly value: unknown; readonly text: string }[] = [];

  add(value: unknown): void {
    this.#tracked.push({ value, text: JSON.stringify(value) });
  }

  /** Describes the first modified object. The text follows "node N". */
  get problem(): string | undefined {
    const changed = this.#tracked.find(({ value, text }) => JSON.stringify(value) !== text);
    return changed && `modifies a shared object: ${changed.text} becomes ${JSON.stringify(changed.value)}`;
  }
}

/** Nodes have reason to keep only a message's arrays, so only such messages need tracking across events. */
export function containsArrays(message: StepMessage): boolean {
  return message.updates !== undefined || message.versions !== undefined || message.wanted !== undefined;
}

/** Detects two messages that share an object, so that changing one would change the other. */
export function checkSharedObjects(effects: readonly Effect<StepMessage>[]): string | undefined {
  const seen = new Set<unknown>();
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    const { message } = effect;
    const parts = [message, ...Object.values(message).filter(Array.isArray), ...(message.updates ?? [])];
    if (parts.some((part) => seen.has(part))) {
      return "sends the same object to two nodes, so one could modify the other's message";
    }
    for (const part of parts) seen.add(part);
  }
  return undefined;
}

/** A receiver may modify a message. This mutates the outgoing messages to see whether the sender's state changes. */
export function checkLeakedState(
  effects: readonly Effect<StepMessage>[],
  observe: () => ObservedState,
): string | undefined {
  const before = serialize(observe());
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    // `Reflect.set` ignores frozen objects, which are as safe as copies.
    for (const update of effect.message.updates ?? []) Reflect.set(update, 'version', 77);
    for (const list of Object.values(effect.message)) if (Array.isArray(list)) Reflect.set(list, 'length', 0);
  }
  Reflect.set(effects, 'length', 0);
  if (serialize(observe()) === before) return undefined;
  return 'sends its stored update instead of a copy, so the receiver could change it';
}

function serialize({ known, hot }: ObservedState): string {
  return JSON.stringify([[...known.values()], [...hot]]);
}
