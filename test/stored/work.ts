/** The work that was done in every release, and that the tests expect to find again. */
export const FIRST_STEP = 'steps/01-peer-selection/select-peers.ts';
export const SECOND_STEP = 'steps/02-push/push.ts';
export const THIRD_STEP = 'steps/03-merge/merge.ts';
export const LAST_STEP = 'steps/08-cluster/cluster.ts';

export const ANSWER = `const others = members.filter((id) => id !== self);
  const picked: number[] = [];
  while (picked.length < fanout && others.length > 0) picked.push(...others.splice(random.int(others.length), 1));
  return picked;`;
export const WRONG_ANSWER = 'return members.filter((id) => id !== self).slice(0, fanout);';
export const ATTEMPT = "return []; // Zoë's attempt, before catching up";
export const HALF_DONE = "return true; // Zoë's unfinished answer";

/** The value that meets the goals of step 08's decision about the dead. */
export const CHOICE = { label: '10 + retries', phrase: '10-round retention and retries' };
export const CLUSTER_NODES = 500;
export const LEARNER = 'Zoë';
export const ROOM_SECRET = 'k7f3-9qmx-2wtb';
/** Replaces the path of the learner's folder, which differs on every machine. */
export const ROOT_PLACEHOLDER = '<root>';
export const RUN_FLAGS = '1 --nodes 17 --seed 4';

export function choiceIn(commit: string): string {
  return commit === '805260d0' ? '30-round retention' : CHOICE.phrase;
}

export function withFirstGap(starter: string, code: string): string {
  return starter.replace(/throw new Error\('TODO step.*/, code);
}
