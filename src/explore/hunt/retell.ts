import type { Moment } from './moment.ts';
import type { Failure, Memory } from './search.ts';
import { causedBy, type Turn, type World } from './world.ts';

/** A turn of a world, and what its node was like afterwards, if anything came of it. */
export interface Scene {
  readonly turn: Turn;
  readonly moment?: Moment;
}

/** What led to a failure, and nothing that could be left out: without it, the same would go wrong. */
export function retell(failure: Failure, memory: Memory): Scene[] {
  let scenes = scenesOf(failure.world);
  for (let size = scenes.length >> 1; size > 0; size >>= 1) {
    // From the end on, for what comes late has led to little.
    for (let end = scenes.length - 1; end > 0; end = Math.min(end - 1, scenes.length - 1)) {
      const start = Math.max(0, end - size);
      // What went wrong on the way explains a silence, though no node can know.
      const fewer = scenes.filter(({ moment }, i) => i < start || i >= end || moment === undefined);
      if (fewer.length < scenes.length) scenes = replay(fewer, failure, memory) ?? scenes;
    }
  }
  return scenes.filter(({ turn }) => matters(turn, scenes));
}

/** A crash, or a slow node, is worth telling if somebody who is in the story has sent something there. */
function matters({ fate, node }: Turn, scenes: readonly Scene[]): boolean {
  if (fate !== 'crash' && fate !== 'slow') return true;
  return scenes.some(
    ({ moment }) =>
      moment !== undefined && (moment.node === node ? fate === 'slow' : causedBy(moment).some(({ to }) => to === node)),
  );
}

/** All that led to a state. */
export function scenesOf(last: World): Scene[] {
  const scenes: Scene[] = [];
  for (let world: World | undefined = last; world?.turn !== undefined; world = world.from) {
    const { turn } = world;
    scenes.push(turn.fate === 'happened' ? { turn, moment: world.moments[turn.node]! } : { turn });
  }
  return scenes.reverse();
}

/** The same with fewer scenes. Undefined if it cannot have gone so, or does not fail in the same way. */
function replay(scenes: readonly Scene[], { moment: failed, breach }: Failure, memory: Memory): Scene[] | undefined {
  const present = [...memory.beginnings];
  const underWay = new Map<string, number>();
  const count = (to: number, name: string, by: number): number => {
    const now = (underWay.get(`${to} ${name}`) ?? 0) + by;
    underWay.set(`${to} ${name}`, now);
    return now;
  };
  const retold: Scene[] = [];
  for (const { turn, moment } of scenes) {
    const { node, event, name, fate } = turn;
    const isCaused = event.type === 'message' || event.type === 'timer';
    const isThere = !isCaused || count(node, name, 0) > 0;
    if (moment === undefined) {
      // What was never sent cannot be lost either.
      if (!isThere) continue;
      if (isCaused) count(node, name, fate === 'twice' ? 1 : fate === 'late' ? 0 : -1);
      retold.push({ turn });
      continue;
    }
    if (!isThere) return undefined;
    if (isCaused) count(node, name, -1);
    const judged = memory.after(present[node]!, turn, moment.draws);
    present[node] = judged.moment;
    retold.push({ turn, moment: judged.moment });
    if (judged.breach !== undefined) {
      const isTheSame =
        node === failed.node && judged.breach.did === breach.did && judged.breach.right === breach.right;
      return isTheSame && turn === scenes.at(-1)!.turn ? retold : undefined;
    }
    for (const { to, name: caused } of causedBy(judged.moment)) count(to, caused, 1);
  }
  return undefined;
}
