import type { GossipNode, Update } from '../../gossip/types.ts';
import type { Talk } from '../../view/sequence/talk.ts';
import { heardIn, type Happened, type View } from './moment.ts';

/** From step 04 on, nodes list what they know. */
type Lists = GossipNode<Talk> & { readonly readAll?: () => Update[] };

/** What anybody can see of `node` after an event; `before` is what they saw before it. */
export function lookAt(node: Lists, before: View, event: Happened): View {
  const known = new Map<string, Update>();
  for (const key of keysOf(node, before, event)) {
    const update = node.read(key);
    if (update === undefined) continue;
    const { value, version, writer } = update;
    known.set(key, { key: update.key, value, version, writer });
  }
  return {
    known,
    hot: new Set([...known.keys()].filter((key) => node.isHot(key))),
    beliefs: new Map(node.beliefs ?? []),
    idle: node.idle === true,
  };
}

function keysOf(node: Lists, before: View, event: Happened): string[] {
  if (typeof node.readAll === 'function') return node.readAll().map(({ key }) => key);
  // Step 05 also writes rumors itself, about the dead.
  const written = [...(node.beliefs?.keys() ?? [])].map((member) => `dead/${member}`);
  return [...before.known.keys(), ...heardIn({ event }).map(({ key }) => key), ...written];
}
