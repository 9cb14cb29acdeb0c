import type { Act } from './act.ts';

/** The bounds of the middle answer. Times are compared after rounding, as the chart displays them. */
const [FAST_SECONDS, SLOW_SECONDS] = [5, 10];

export const rumor: Act = {
  question: 'The projector node pushes a rumor to two of you. How long until it reaches everyone?',
  answers: [
    `less than ${FAST_SECONDS} seconds`,
    `${FAST_SECONDS} to ${SLOW_SECONDS} seconds`,
    `more than ${SLOW_SECONDS} seconds`,
  ],
  begin({ dots: audience }) {
    let right: number | undefined;
    return ({ dots, heard }) => {
      const times = audience.flatMap(({ id }) => heard.get(id) ?? []).sort((a, b) => a - b);
      const pending = new Set(audience.flatMap(({ id }) => (heard.has(id) ? [] : [id])));
      // Don't wait for members that have been declared dead.
      if (times.length > 0 && !dots.some(({ id, belief }) => belief !== 'dead' && pending.has(id))) {
        const last = Number(times.at(-1)!.toFixed(1));
        right ??= last < FAST_SECONDS ? 0 : last <= SLOW_SECONDS ? 1 : 2;
      }
      const say =
        right === undefined
          ? 'Your ring fills with orange when your node hears the rumor. Arrows show who told whom, from the center.'
          : 'The rumor has reached everyone. Where is the curve steepest, and why?';
      return { say, right, curve: { times, of: audience.length }, knowing: [...heard.keys()] };
    };
  },
};
