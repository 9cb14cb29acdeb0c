import { brief } from '../../../platform/text/brief.ts';
import { plural } from '../../../terminal/line.ts';
import { backFrom, sendsOf, type Moment } from '../moment.ts';
import { sameData, type Promised } from './invariant.ts';

export const compares: Promised = {
  sentence: 'Every `repairEvery` rounds, a node sends one peer a digest of everything it knows.',
  since: 7,
  isAboutTalk: true,
  broken(now, { repairEvery }) {
    if (now.event.type !== 'round') return undefined;
    const digests = digestsIn(now);
    // Nodes may begin in different rounds.
    const rounds = [...backFrom(now.before)].filter(({ event }) => event.type === 'round');
    const last = rounds.findIndex((round) => digestsIn(round).length > 0);
    const isDue = last === -1 ? digests.length > 0 || rounds.length + 1 >= repairEvery : last + 1 === repairEvery;
    const count = isDue ? 1 : 0;
    if (digests.length !== count) {
      const since = last === -1 ? 'with none sent before' : `${plural(last + 1, 'round')} after the previous one`;
      return {
        did: `sends ${plural(digests.length, 'digest')}, ${since}`,
        right: `${plural(count, 'digest')}, because repairEvery is ${repairEvery}`,
      };
    }
    const known = [...now.view.known.values()].map(({ key, version, writer }) => ({ key, version, writer }));
    const wrong = digests.find(({ message }) => !sameData(message.versions, known));
    return (
      wrong && {
        did: `sends the digest ${brief(wrong.message.versions)}`,
        right: `every version that it knows, without values: ${brief(known)}`,
      }
    );
  },
};

function digestsIn(moment: Moment): ReturnType<typeof sendsOf> {
  return sendsOf(moment).filter(({ message }) => message.type === 'digest');
}
