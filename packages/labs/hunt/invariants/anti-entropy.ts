import { messageText } from '../../../../src/host/node/notation.ts';
import { plural } from '../../../../src/platform/text/line.ts';
import { historyOf, sendsOf, type Snapshot } from '../node-snapshot.ts';
import { sameData, type Invariant } from './invariant.ts';

export const antiEntropy: Invariant = {
  description: 'Every `repairEvery` rounds, a node sends one peer a digest of everything it knows.',
  needs: 'sync',
  isAboutMessages: true,
  check(now, { repairEvery }) {
    if (now.event.type !== 'round') return undefined;
    const digests = digestsIn(now);
    // Nodes may send their first digest in different rounds.
    const rounds = [...historyOf(now.before)].filter(({ event }) => event.type === 'round');
    const last = rounds.findIndex((round) => digestsIn(round).length > 0);
    const isDue = last === -1 ? digests.length > 0 || rounds.length + 1 >= repairEvery : last + 1 === repairEvery;
    const count = isDue ? 1 : 0;
    if (digests.length !== count) {
      const since = last === -1 ? 'with none sent before' : `${plural(last + 1, 'round')} after the previous one`;
      return {
        actual: `sends ${plural(digests.length, 'digest')}, ${since}`,
        expected: `${plural(count, 'digest')}, because repairEvery is ${repairEvery}`,
      };
    }
    const known = [...now.view.known.values()].map(({ key, version, writer }) => ({ key, version, writer }));
    const wrong = digests.find(({ message }) => !sameData(message.versions, known));
    return (
      wrong && {
        actual: `sends ${messageText(wrong.message)}`,
        expected: `every version that it knows, without values: ${messageText({ type: 'digest', versions: known })}`,
      }
    );
  },
};

function digestsIn(snapshot: Snapshot): ReturnType<typeof sendsOf> {
  return sendsOf(snapshot).filter(({ message }) => message.type === 'digest');
}
