import type { Dot } from '../view-types.ts';
import type { Act } from './act.ts';

/** How long the laptop stays closed, and how much longer a suspicion may take to reach every node. */
export const CLOSED_MS = 10_000;
const PROPAGATION_MS = 5_000;
const BELIEFS: readonly Dot['belief'][] = ['alive', 'suspect', 'dead'];

export const lid: Act = {
  question: `A laptop is closed for ${CLOSED_MS / 1_000} seconds. What does the projector node make of that?`,
  answers: ['it never notices', 'it notices, but waits', 'it declares the laptop dead'],
  begin({ dots: before, closed }) {
    const wasAlive = new Set(before.flatMap(({ id, belief }) => (belief === 'alive' ? [id] : [])));
    let worst = 0;
    let subject = before.find(({ id }) => id === closed);
    return ({ at, dots }) => {
      // With a real laptop, the projector node has to infer which one was closed.
      for (const dot of dots) {
        const belief = BELIEFS.indexOf(dot.belief);
        if (belief <= worst || (closed === undefined ? !wasAlive.has(dot.id) : dot.id !== closed)) continue;
        [subject, worst] = [dot, belief];
      }
      if (subject === undefined) return { say: 'One volunteer: close your laptop, then reopen it after 10 seconds.' };
      subject = dots.find(({ id }) => id === subject!.id) ?? subject;
      const isOpen = closed === undefined || at > CLOSED_MS + (worst === 0 ? PROPAGATION_MS : 0);
      const isOver = isOpen && subject.belief === 'alive';
      return { say: caption(subject, worst, isOver), right: isOver ? worst : undefined };
    };
  },
};

function caption({ name, belief }: Dot, worst: number, isOver: boolean): string {
  if (belief === 'suspect') return `${name} missed a probe, and the projector node is waiting. What happens next?`;
  if (belief === 'dead') return `${name} has been declared dead. What happens when the laptop reopens?`;
  if (!isOver) return `${name}'s laptop is closed. When will the projector node notice?`;
  if (worst === 0) return `${name}'s laptop is open again, and the projector node never noticed.`;
  return `${name} is alive again: the laptop told its peers that it is back.`;
}
