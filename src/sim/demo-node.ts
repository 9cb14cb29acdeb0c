import type { CreateNode, GossipNode, NodeId, NodeSetup, Update } from '../gossip/types.ts';

const HOT_ROUNDS = 8;

/** What gossip replaces: the writer tells every other node itself, one per round. */
export const createBroadcastNode: CreateNode = ({ id, members }) => {
  let rumor: Update | undefined;
  let untold: NodeId[] = [];
  return {
    id,
    write(update) {
      rumor = update;
      untold = members.toSpliced(id, 1);
    },
    read: () => rumor,
    isHot: () => rumor !== undefined,
    handle(event) {
      if (event.type === 'message') rumor = event.message.updates?.[0];
      const to = event.type === 'round' ? untold.shift() : undefined;
      return to === undefined ? [] : [{ type: 'send', to, message: { type: 'push', updates: [{ ...rumor! }] } }];
    },
  };
};

/** Spreads one rumor for `hotRounds`. It illustrates gossip without containing the solution to any step. */
export function createDemoNode({ id, members, random }: NodeSetup, hotRounds = HOT_ROUNDS): GossipNode {
  let rumor: Update | undefined;
  let roundsLeft = 0;

  function hear(update: Update | undefined): void {
    if (update === undefined || update.version <= (rumor?.version ?? 0)) return;
    rumor = update;
    roundsLeft = hotRounds;
  }

  return {
    id,
    write: hear,
    read: () => rumor,
    isHot: () => roundsLeft > 0,
    handle(event) {
      if (event.type === 'message') hear(event.message.updates?.[0]);
      if (event.type !== 'round' || roundsLeft === 0) return [];
      roundsLeft--;
      const to = (id + 1 + random.int(members.length - 1)) % members.length;
      return [{ type: 'send', to, message: { type: 'push', updates: [{ ...rumor! }] } }];
    },
  };
}
