import type { Effect } from '../../gossip/types.ts';
import type { Talk } from '../../view/sequence/talk.ts';
import type { View } from './moment.ts';

/** What a node was handed, and what it has given away: none of it may change any more. */
export class Lent {
  readonly #things: { readonly value: unknown; readonly text: string }[] = [];

  add(value: unknown): void {
    this.#things.push({ value, text: JSON.stringify(value) });
  }

  /** What has changed all the same, in a sentence that begins with the node. */
  get trouble(): string | undefined {
    const changed = this.#things.find(({ value, text }) => JSON.stringify(value) !== text);
    return changed && `modifies a shared object: ${changed.text} becomes ${JSON.stringify(changed.value)}`;
  }
}

/** Only lists are worth keeping, so only they may change long after a message has come or gone. */
export function holdsLists(message: Talk): boolean {
  return message.updates !== undefined || message.versions !== undefined || message.wanted !== undefined;
}

/** Do two messages hold one and the same object? Whoever changes it in one changes the other. */
export function sharing(effects: readonly Effect<Talk>[]): string | undefined {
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

/** Whoever gets a message may do with it what they like. Does that change the node that has sent it? */
export function leaking(effects: readonly Effect<Talk>[], look: () => View): string | undefined {
  const before = textOf(look());
  for (const effect of effects) {
    if (effect.type !== 'send') continue;
    // What cannot be changed stays as it is: frozen is as good as copied.
    for (const update of effect.message.updates ?? []) Reflect.set(update, 'version', 77);
    for (const list of Object.values(effect.message)) if (Array.isArray(list)) Reflect.set(list, 'length', 0);
  }
  Reflect.set(effects, 'length', 0);
  if (textOf(look()) === before) return undefined;
  return 'sends its stored update instead of a copy, so the receiver could change it';
}

function textOf({ known, hot }: View): string {
  return JSON.stringify([[...known.values()], [...hot]]);
}
