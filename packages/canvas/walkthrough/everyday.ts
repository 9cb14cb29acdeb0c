/** A walkthrough's cards and messages in the tour's words, for an audience that does not code. */
import type { GossipNode, Update } from '../../../src/gossip/types.ts';
import { DEFAULT_KEY, type StepMessage } from '../../../src/host/node/notation.ts';
import type { CardEntry } from '../../../src/recording/cards/card.ts';

/** With `hasVersions`, the card says which version it holds, and who wrote it. */
export function everydayCard(entries: readonly CardEntry[], node: GossipNode, hasVersions: boolean): CardEntry[] {
  const update = node.read(DEFAULT_KEY);
  return entries.flatMap((entry): CardEntry[] => {
    const [kind] = entry.name.split(' ');
    if (kind === 'count') return [];
    if (kind === 'heat') return [{ ...entry, text: entry.role === 'hot' ? 'spreads it' : 'now quiet' }];
    if (kind !== 'update') return [entry];
    if (update === undefined) return [{ ...entry, text: 'has not heard' }];
    const version = {
      name: 'version',
      text: `version ${update.version}, writer ${update.writer}`,
      isContinuation: true,
    };
    return [{ ...entry, text: update.value }, ...(hasVersions ? [version] : [])];
  });
}

export function everydayMessage({ type, updates, news }: StepMessage): string {
  if (type === 'feedback') return news === true ? 'news to me' : 'knew that';
  return type === 'push' && updates !== undefined ? updates.map(({ value }) => value).join(', ') : type;
}

export function everydayWrite({ value }: Update): string {
  return `writes ${value}`;
}
