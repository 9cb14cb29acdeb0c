import type { Act } from './act.ts';

/** In seconds, as the curve tells them: where the second answer begins, and where it ends. */
const [SOON, LATE] = [5, 10];

export const rumor: Act = {
  question: 'The projector node pushes a rumor to two of you. How long until it reaches everyone?',
  answers: [`less than ${SOON} seconds`, `${SOON} to ${LATE} seconds`, `more than ${LATE} seconds`],
  begin({ dots: audience }) {
    let right: number | undefined;
    return ({ dots, heard }) => {
      const times = audience.flatMap(({ id }) => heard.get(id) ?? []).sort((a, b) => a - b);
      const isWaitedFor = new Set(audience.flatMap(({ id }) => (heard.has(id) ? [] : [id])));
      // Nobody waits for the dead.
      if (times.length > 0 && !dots.some(({ id, belief }) => belief !== 'dead' && isWaitedFor.has(id))) {
        const last = Number(times.at(-1)!.toFixed(1));
        right ??= last < SOON ? 0 : last <= LATE ? 1 : 2;
      }
      const say =
        right === undefined
          ? 'Your dot turns into a square when your node hears the rumor. Arrows show who told whom, from the center.'
          : 'The rumor has reached everyone. Where is the curve steepest, and why?';
      return { say, right, curve: { times, of: audience.length }, knowing: [...heard.keys()] };
    };
  },
};
