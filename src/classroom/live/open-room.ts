import { join } from 'node:path';
import { loadClusterCode } from '../../cluster/code.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { fileOf, STEPS } from '../../course/content/steps.ts';
import type { NodeId } from '../../gossip/types.ts';
import { Want } from '../../host/watchdog/cpu-starvation.ts';
import { addressesOf, isHere } from '../../wire/own-addresses.ts';
import { openRelay } from '../../wire/relay.ts';
import { playAlone, type Played } from './simulated-class.ts';
import { adviceOn, joinLine, PAGES } from './invitation.ts';
import { buildPages } from './pages.ts';
import { SEAT_PATH } from './hosted-client.ts';
import { openSeats } from './hosted-seats.ts';
import { saveSession, ticketFor, type Session } from './session.ts';
import type { View } from './view.ts';
import { openWall, type Wall } from './projector.ts';
import { controlWall } from './projector-controls.ts';
import { openWays, WALL_NAME_ON_RELAY, type Ways } from './transports.ts';
import { openWeb } from './web.ts';
import { ProgressBoard } from './board/board.ts';
import { rehearseProgress } from './board/rehearsal.ts';
import { REPORT_PATH, reportRoute } from './board/reporting.ts';
import { serveBoard } from './board/server.ts';

/** In milliseconds. Where nobody gets in, the instructor moves to a hotspot, and the invitation must follow. */
const LOOK_AT_NETWORK = 2_000;

export interface RoomSetup {
  readonly host: string;
  readonly session: Session;
  /** So many members are played on this machine. */
  readonly alone: number;
  /** May others join? Then the wall says how. */
  readonly open: boolean;
}

export interface Room {
  readonly wall: Wall;
  /** The page for the projector. */
  readonly page: string;
  /** The instructor's private progress board. */
  readonly boardPage: string;
  /** What the instructor should know about the invitation. */
  readonly advice: () => readonly string[];
  close(): Promise<void>;
}

/** Opens the room on the instructor's machine: the wall's member, its page, and the doors for laptops and phones. */
export async function openRoom({ host, session, alone, open }: RoomSetup): Promise<Room> {
  const { port, secret, nodeId: first, projectorKey: key } = session;
  const code = await loadClusterCode(join(ROOT, 'solutions', fileOf(STEPS.at(-1)!)));
  const pages = await buildPages();
  const relay = await openRelay({ host, port });
  const closers = [() => relay.close()];
  const close = async (): Promise<void> => void (await Promise.all(closers.map((each) => each())));
  try {
    const here = { host: host === '0.0.0.0' ? '127.0.0.1' : host, port: relay.port };
    const ways = await openWays({ host, port: relay.port }, here, WALL_NAME_ON_RELAY);
    closers.push(() => ways.transport.close());
    const ticket = ticketFor(secret);
    let own = addressesOf(host, relay.port);
    const places = (): Pick<View, 'join' | 'phone' | 'workshop'> => {
      const [address = ''] = own;
      const phone = `http://${address.replace(/\d+$/, String(relay.port + PAGES))}/?${ticket}`;
      return open ? { join: joinLine(address, secret), phone, workshop: phone.replace('/?', '/workshop?') } : {};
    };
    const played: Played[] = [];
    const board = new ProgressBoard(() => performance.now());
    const wall = openWall({ id: first, code, secret, ways, seeds: [], played, places, totals: () => board.totals() });
    closers.push(() => wall.guest.leave());
    const following = setInterval(() => {
      const now = addressesOf(host, relay.port);
      // Between two networks, there is no better address than the last one.
      if (!now.every((address) => isHere(address))) own = now;
    }, LOOK_AT_NETWORK);
    closers.push(async () => clearInterval(following));
    const seeds = [ways.transport.address.replace('0.0.0.0', '127.0.0.1')];
    const waysOf = (id: NodeId): Promise<Ways> => openWays({ host, port: 0 }, here, String(id));
    // Supersedes any question or fault that learners still hold from before a restart.
    wall.act(undefined);
    const phones = openSeats({ code, secret, ticket, seeds, board, openWays: waysOf });
    closers.push(() => phones.close());
    const routes = {
      ...controlWall(wall, key),
      [SEAT_PATH]: phones.route,
      [REPORT_PATH]: reportRoute(board, secret),
    };
    const web = await openWeb(host, relay.port + PAGES, pages, routes);
    closers.push(() => web.close());
    const boardServer = await serveBoard(board, session.boardKey, session.boardPort);
    saveSession({ ...session, boardPort: boardServer.port });
    closers.push(() => boardServer.close());
    played.push(...(await playAlone({ count: alone, first: first + 1, code, secret, seeds, openWays: waysOf })));
    if (alone > 0) {
      const stopRehearsal = rehearseProgress(board, played);
      closers.push(async () => stopRehearsal());
    }
    const want = new Want(() => wall.tellBusy(), false);
    closers.push(async () => want.stop(), ...played.map((guest) => () => guest.leave()));
    const advice = (): string[] => (open ? adviceOn(addressesOf(host, relay.port), secret) : []);
    return { wall, advice, boardPage: boardServer.url, page: `http://${here.host}:${web.port}/wall?${key}`, close };
  } catch (error) {
    await close();
    throw error;
  }
}
