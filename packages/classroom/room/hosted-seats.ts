/**
 * Runs a reference node for each phone, browser, or laptop without the solutions. The code stays on this machine,
 * because even a minified bundle would give the solutions away.
 */
import { createHash } from 'node:crypto';
import type { NodeId } from '../../../src/gossip/types.ts';
import { machineClock } from '../../../src/wire/transport.ts';
import type { Badge } from './badge.ts';
import type { ProgressBoard } from './board/board.ts';
import { reportLimiter } from './board/reporting.ts';
import type { Handler } from './channel/endpoint.ts';
import type { SeatRequest, SeatView } from './hosted-client.ts';
import { startParticipant, type RunningParticipant, type StartParticipantOptions } from './start-participant.ts';
import { countPeers } from './member-messages.ts';
import { simulateLaptop, type SimulatedLaptop } from './simulated-class.ts';
import type { Transports } from './transports.ts';

const MAX_SEATS = 200;
/** A node whose owner is silent for this long pauses until the next request, so that it looks like a failed node. */
const PAUSE_AFTER_MS = 3_000;
const FREE_AFTER_MS = 10 * 60_000;
const SWEEP_INTERVAL_MS = 500;
/** Above every ID that `drawFirst` returns. */
const FIRST_ID = 2 ** 31;
const NOT_JOINED: SeatView = { others: 0, suspect: 0, dead: 0, isWallGone: false };

export interface SeatsOptions extends Pick<StartParticipantOptions, 'code' | 'secret' | 'seeds' | 'clock'> {
  readonly board: ProgressBoard;
  readonly hasEdition?: () => boolean;
  readonly openTransports: (id: NodeId) => Promise<Transports>;
}

interface Seat {
  lastSeen: number;
  badge: Badge;
  /** Absent while its sockets are opening. */
  member?: { readonly participant: RunningParticipant; readonly laptop: SimulatedLaptop };
}

/** The ID follows from the key, so that a restarted room does not show the same learner twice. */
function seatId(key: string): NodeId {
  return FIRST_ID + createHash('sha256').update(key).digest().readUInt32BE();
}

export function openSeats(options: SeatsOptions): { handle: Handler<SeatRequest>; close(): Promise<void> } {
  const { board, hasEdition, openTransports, clock = machineClock, ...setup } = options;
  const seats = new Map<string, Seat>();
  const allows = reportLimiter(() => clock.now());

  async function startNode(key: string, seat: Seat, isPhone: boolean): Promise<void> {
    const id = seatId(key);
    const { transport, addresses } = await openTransports(id);
    if (seats.get(key) !== seat) return transport.close();
    const laptop = simulateLaptop(transport, clock);
    const participant = startParticipant({
      ...setup,
      id,
      isPhone,
      badge: seat.badge,
      clock: laptop.clock,
      transports: { transport: laptop.transport, addresses },
    });
    seat.member = { participant, laptop };
  }

  function visit(key: string, badge: Badge, isPhone: boolean): SeatView {
    let seat = seats.get(key);
    if (seat === undefined && seats.size < MAX_SEATS) {
      seat = { lastSeen: 0, badge };
      seats.set(key, seat);
      // If this machine has no socket left, the next request tries again.
      startNode(key, seat, isPhone).catch(() => seats.delete(key));
    }
    if (seat !== undefined) {
      seat.lastSeen = clock.now();
      seat.member?.laptop.open();
      if (JSON.stringify(badge) !== JSON.stringify(seat.badge))
        seat.member?.participant.updateBadge({ help: false, solved: [], ...badge });
      seat.badge = badge;
    }
    if (seat?.member === undefined) return NOT_JOINED;
    const { participant } = seat.member;
    return { ...countPeers(participant.node), ...participant.news() };
  }

  function sweep(): void {
    for (const [key, { lastSeen, member }] of seats) {
      const silence = clock.now() - lastSeen;
      if (silence > FREE_AFTER_MS) {
        seats.delete(key);
        void member?.participant.wired.close();
      } else if (silence > PAUSE_AFTER_MS) {
        member?.laptop.close();
      }
    }
    cancelSweep = clock.after(SWEEP_INTERVAL_MS, sweep);
  }
  let cancelSweep = clock.after(SWEEP_INTERVAL_MS, sweep);

  const handle: Handler<SeatRequest> = ({ seat, badge, progress, isPhone = false }) => {
    // A page checks its ticket before it asks for a name.
    if (seat === '') return { ...NOT_JOINED, hasEdition: hasEdition?.() };
    if (badge === undefined || !allows(seat)) return undefined;
    const report = { learner: seat, name: badge.name, help: badge.help === true };
    if (progress) board.receive({ ...report, ...progress });
    else if (isPhone) board.receiveFromPhone(report);
    return { ...visit(seat, badge, isPhone), isHelpCleared: board.isHelpCleared(seat) };
  };
  return {
    handle,
    async close() {
      cancelSweep();
      const members = [...seats.values()].flatMap(({ member }) => member ?? []);
      seats.clear();
      await Promise.all(members.map(({ participant }) => participant.wired.close()));
    },
  };
}
