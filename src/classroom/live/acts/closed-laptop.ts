import type { NodeId } from '../../../gossip/types.ts';
import { isReporting, type Act, type Snapshot } from './act.ts';
import { concludeOutage, DETECTION_SECONDS } from './outage-replay.ts';
import { listNames } from './replay.ts';

/** How long the other nodes get to reach the projector node's conclusion, and to report it. */
const SETTLE_MS = 4_000;
const [FAST, SLOW] = DETECTION_SECONDS;

/** A member that the projector node declared dead while it sent no reports either. Times are by the projector. */
interface Absence {
  readonly id: NodeId;
  readonly lastReportAt: number | undefined;
  readonly deadAt: number;
  backAt?: number;
}

export const lid: Act = {
  question:
    'Each node pings one peer a second. A peer that misses a probe gets 4.5 seconds to answer. ' +
    'How soon is a closed laptop first declared dead?',
  answers: [`in under ${FAST} seconds`, `in ${FAST} to ${SLOW} seconds`, 'later'],
  begin(initial) {
    const { closed, nameOf } = initial;
    const candidates = closed === undefined ? initial.dots.map(({ id }) => id) : [closed];
    let absences: Absence[] = [];
    return (snapshot) => {
      const { at, selected } = snapshot;
      const dots = snapshot.dots.filter(({ id }) => candidates.includes(id));
      for (const { id, belief } of dots) {
        const known = absences.find((each) => each.id === id);
        if (known !== undefined && belief === 'alive') known.backAt ??= at;
        if (known === undefined && belief === 'dead' && !isReporting(id, snapshot)) {
          absences.push({ id, deadAt: at, lastReportAt: snapshot.reports.get(id)?.at });
        }
      }
      // A bystander may go silent too, but only the volunteer stays away until asked, and then comes back.
      absences = absences.filter(
        ({ id, deadAt, backAt = Infinity }) => id === selected || backAt >= deadAt + SETTLE_MS,
      );
      const absence =
        absences.find(({ id }) => id === selected) ??
        absences.find(({ backAt }) => backAt !== undefined) ??
        absences[0];
      if (absence === undefined) {
        return {
          say:
            closed === undefined
              ? 'One volunteer: close your laptop, and keep it closed until this screen tells you by name to open it.'
              : `${nameOf(closed)}'s laptop is closed. Who will notice?`,
          isOver: false,
          conclude: () => ({ say: 'No laptop went silent for long enough to be declared dead.', replay: [] }),
        };
      }
      const absent = absences.filter(({ backAt }) => backAt === undefined);
      const due = absent.filter(({ deadAt }) => at >= deadAt + SETTLE_MS);
      const namesOf = (some: readonly Absence[]): string =>
        listNames(
          some.map(({ id }) => id),
          nameOf,
        );
      const shouldReopen = due.length > 0;
      const verdict = `The projector has declared ${namesOf(absent)} dead.`;
      const instruction = shouldReopen ? `${namesOf(due)}: open your laptop now.` : 'Keep the laptop closed.';
      return {
        say: recovery(absence, snapshot, nameOf(absence.id)) ?? `${verdict} ${instruction}`,
        isOver: at >= (absence.backAt ?? Infinity) + SETTLE_MS,
        subject: absence.id,
        shouldReopen,
        partOf: (id) => (id === absence.id ? ['While you were away, your node was declared dead.'] : []),
        conclude: () => concludeOutage(initial, snapshot, absence.id, absence.lastReportAt),
      };
    };
  },
};

function recovery({ id, backAt }: Absence, snapshot: Snapshot, name: string): string | undefined {
  if (backAt !== undefined) return `${name} is alive again.`;
  return isReporting(id, snapshot)
    ? `${name}'s laptop is open, but nobody pings the dead. How will it find out?`
    : undefined;
}
