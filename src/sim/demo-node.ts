import type { CreateNode, Update } from '../gossip/types.ts';

const HOT_ROUNDS = 8;

/** Spreads one rumor for a few rounds. It illustrates gossip without containing the solution to any step. */
export const createDemoNode: CreateNode = ({ id, members, random }) => {
  let rumor: Update | undefined;
  let roundsLeft = 0;

  function hear(update: Update | undefined): void {
    if (update === undefined || update.version <= (rumor?.version ?? 0)) return;
    rumor = update;
    roundsLeft = HOT_ROUNDS;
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
};
