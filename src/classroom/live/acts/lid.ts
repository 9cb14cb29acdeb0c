import type { Dot } from '../view-parts.ts';
import type { Act } from './act.ts';

/** For so long a lid is closed, and so much later everybody has heard what there is to hear; in milliseconds. */
export const LID_CLOSED = 10_000;
const HEARD = 5_000;
const BELIEFS: readonly Dot['belief'][] = ['alive', 'suspect', 'dead'];

export const lid: Act = {
  question: `A laptop is closed for ${LID_CLOSED / 1_000} seconds. What is the worst status it gets on the projector?`,
  answers: ['alive', 'suspected', 'declared dead'],
  begin({ dots: before, closed }) {
    const wasAlive = new Set(before.flatMap(({ id, belief }) => (belief === 'alive' ? [id] : [])));
    let worst = 0;
    let who = before.find(({ id }) => id === closed);
    return ({ at, dots }) => {
      // Whose laptop it is, the wall has to find out where nobody tells it.
      for (const dot of dots) {
        const belief = BELIEFS.indexOf(dot.belief);
        if (belief <= worst || (closed === undefined ? !wasAlive.has(dot.id) : dot.id !== closed)) continue;
        [who, worst] = [dot, belief];
      }
      if (who === undefined) return { say: 'One volunteer: close your laptop, then reopen it after 10 seconds.' };
      who = dots.find(({ id }) => id === who!.id) ?? who;
      const isOpen = closed === undefined || at > LID_CLOSED + (worst === 0 ? HEARD : 0);
      const isOver = isOpen && who.belief === 'alive';
      return { say: sentence(who, worst, isOver), right: isOver ? worst : undefined };
    };
  },
};

function sentence({ name, belief }: Dot, worst: number, isOver: boolean): string {
  if (belief === 'suspect') return `${name} is suspected, and a closed laptop cannot refute that. What happens next?`;
  if (belief === 'dead') return `${name} has been declared dead. What happens when the laptop reopens?`;
  if (!isOver) return `${name}'s laptop is closed. When will the projector node notice?`;
  if (worst === 0) return `${name}'s laptop is open again, and the projector node never noticed.`;
  return `${name} is alive again. How did the projector node find out?`;
}
