import type { NodeId } from '../../../../src/gossip/types.ts';
import { isReporting, type Act, type Snapshot } from './act.ts';
import { concludeOutage, DETECTION_SECONDS } from './outage-replay.ts';
import { listNames, paragraph } from './replay.ts';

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
    const members = initial.dots.map(({ id }) => id);
    const candidates = closed === undefined ? members : [closed];
    let absences: Absence[] = [];
    let early: NodeId | undefined;
    return (snapshot) => {
      const { at, selected } = snapshot;
      // Phones lock themselves, so they count only if selected, or in a class without laptops.
      const isPhone = (id: NodeId): boolean => snapshot.reports.get(id)?.isPhone === true;
      const mayVolunteer = (id: NodeId): boolean => !isPhone(id) || id === selected || candidates.every(isPhone);
      const dots = snapshot.dots.filter(({ id }) => candidates.includes(id));
      for (const { id, belief } of dots) {
        const known = absences.find((each) => each.id === id);
        if (known !== undefined && belief === 'alive') known.backAt ??= at;
        if (known === undefined && belief === 'dead' && !isReporting(id, snapshot) && mayVolunteer(id)) {
          absences.push({ id, deadAt: at, lastReportAt: snapshot.reports.get(id)?.at });
        }
      }
      // A bystander may go silent too, but only the volunteer stays away until asked, and then comes back.
      const brief = absences.filter(
        ({ id, deadAt, backAt = Infinity }) => id !== selected && backAt < deadAt + SETTLE_MS,
      );
      absences = absences.filter((each) => !brief.includes(each));
      early = brief[0]?.id ?? early;
      const absence =
        absences.find(({ id }) => id === selected) ??
        absences.find(({ backAt }) => backAt !== undefined) ??
        absences[0];
      if (absence === undefined) {
        const tooSoon = early !== undefined && `${nameOf(early)} came back too soon for a replay.`;
        return {
          say:
            closed === undefined
              ? paragraph('One volunteer: close your laptop until this screen tells you by name to open it.', tooSoon)
              : `${nameOf(closed)}'s laptop is closed. Who will notice?`,
          isOver: false,
          members,
          conclude: () => ({ say: tooSoon || 'The projector has not declared a closed laptop dead.', replay: [] }),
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
        members,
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
    ? `${name}'s laptop is open, but its peers have stopped pinging it. How will it find out?`
    : undefined;
}
