import { join } from 'node:path';
import { loadClusterCode } from '../../../src/cluster/code.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { CLUSTER_STEP } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import type { NodeId } from '../../../src/gossip/types.ts';
import { Want } from '../../../src/host/watchdog/cpu-starvation.ts';
import { addressesOf, isHere } from '../../../src/wire/own-addresses.ts';
import { openRelay } from '../network/relay.ts';
import { builtEdition } from '../../publishing/handouts.ts';
import { joinRoute } from './admission.ts';
import { endpoint } from './channel/endpoint.ts';
import { editionRoute } from './edition-route.ts';
import { EDITION_PATH, PROJECTOR_PATH, ticketFor } from './join-client.ts';
import { SavedPolls } from './saved-polls.ts';
import type { SlideState } from './slide-state.ts';
import { allDecisions } from '../../../src/course/content/experiments.ts';
import { settingOf } from '../../../src/course/claims/decision.ts';
import type { Summary } from './summary.ts';
import { simulateClass, type SimulatedMember } from './simulated-class.ts';
import { connectionAdvice, joinCode, joinCommand, HTTP_PORT_OFFSET } from './invitation.ts';
import { buildJoinPage, buildProjectorPage } from './pages.ts';
import { openSeats } from './hosted-seats.ts';
import { saveSession, type Session } from './session.ts';
import type { Invitation } from './projector-view.ts';
import { openProjector, type Projector } from './projector.ts';
import { Control, projectorControls } from './projector-controls.ts';
import { openTransports, PROJECTOR_RELAY_NAME, type Transports } from './transports.ts';
import { startWebServer } from './web-server.ts';
import { ProgressBoard } from './board/board.ts';
import { rehearseProgress } from './board/rehearsal.ts';
import { reportRoute } from './board/reporting.ts';
import { serveBoard } from './board/server.ts';
import { SeatRequest } from './hosted-client.ts';

/** If learners cannot connect, the instructor may switch to a hotspot, and the invitation must show the new address. */
const ADDRESS_POLL_INTERVAL_MS = 2_000;
/** A crash loses at most this much of the summary. */
const SUMMARY_INTERVAL_MS = 2_000;
const MISMATCH = {
  older:
    'A laptop, page or deck from an older version of the workshop has tried to connect, and cannot. Have learners ' +
    'update their copy or reload the page, and use the slides that this room serves.',
  newer:
    'A laptop, page or deck from a newer version of the workshop has tried to connect, and cannot. Update this copy.',
};

export interface RoomOptions {
  readonly host: string;
  readonly session: Session;
  readonly summary: Summary;
  /** The number of members to simulate on this machine. */
  readonly alone: number;
  /** Whether learners can join. If so, the projector shows the invitation. */
  readonly open: boolean;
}

export interface Room {
  readonly projector: Projector;
  /** The URL of the projector view. */
  readonly page: string;
  /** The instructor's private progress board. */
  readonly boardPage: string;
  readonly hasEdition: () => boolean;
  /** Warnings about the invitation and the clients, for the instructor. */
  readonly advice: () => readonly string[];
  /** Ends the class. */
  summarize(): Pick<Summary, 'text' | 'file'>;
  close(): Promise<void>;
}

/** Opens the room on the instructor's machine: the projector node, its page, and the servers for laptops and phones. */
export async function openRoom({ host, session, summary, alone, open }: RoomOptions): Promise<Room> {
  const { port, secret, nodeId: projectorId, projectorKey: key } = session;
  const code = await loadClusterCode(join(ROOT, 'solutions', fileOf(CLUSTER_STEP)));
  const [joinPage, projectorPage] = await Promise.all([buildJoinPage(), buildProjectorPage()]);
  const relay = await openRelay({ host, port });
  const closers = [() => relay.close()];
  const close = async (): Promise<void> => void (await Promise.all(closers.map((each) => each())));
  try {
    const relayAddress = { host: host === '0.0.0.0' ? '127.0.0.1' : host, port: relay.port };
    const transports = await openTransports({ host, port: relay.port }, relayAddress, PROJECTOR_RELAY_NAME);
    closers.push(() => transports.transport.close());
    const ticket = ticketFor(secret);
    let ownAddresses = addressesOf(host, relay.port);
    let hasNetwork = !ownAddresses.every((address) => isHere(address));
    let isReached = false;
    const mismatches = new Set<string>();
    let editionProblem: string | undefined;
    // A mistake in course.json must not end the class.
    const readEdition = (): string | undefined => {
      try {
        editionProblem = undefined;
        return builtEdition();
      } catch (error) {
        if (!(error instanceof Refusal)) throw error;
        editionProblem = `Learners cannot load the browser edition: ${error.message}`;
        return undefined;
      }
    };
    let hasEdition = readEdition() !== undefined;
    const invitations = (): Invitation => {
      if (!open) return {};
      const [address = ''] = ownAddresses;
      const browser = address.replace(/\d+$/, String(relay.port + HTTP_PORT_OFFSET));
      const unreached = hasNetwork ? 'waiting' : 'no network';
      return {
        code: joinCode(address, secret),
        join: joinCommand(address, secret),
        browser,
        phone: `http://${browser}/#${ticket}`,
        workshop: `http://${browser}${EDITION_PATH}#${ticket}`,
        hasEdition,
        reach: isReached ? 'reached' : unreached,
      };
    };
    const simulated: SimulatedMember[] = [];
    const decisions = allDecisions(ROOT).map((decision) => ({ id: decision.id, title: settingOf(decision) }));
    const board = new ProgressBoard(() => performance.now(), decisions);
    let saved = session;
    const projector = openProjector({
      id: projectorId,
      code,
      secret,
      transports,
      seeds: [],
      simulated,
      invitations,
      progress: () => ({ totals: board.totals(), positions: board.positions() }),
      hidden: session.hidden,
      onHidden: (hidden) => saveSession({ ...saved, hidden }),
    });
    closers.push(() => projector.participant.leave());
    const addressTimer = setInterval(() => {
      const now = addressesOf(host, relay.port);
      // While the machine is switching networks, keep the last known address.
      hasNetwork = !now.every((address) => isHere(address));
      if (hasNetwork) ownAddresses = now;
      hasEdition ||= readEdition() !== undefined;
    }, ADDRESS_POLL_INTERVAL_MS);
    closers.push(async () => clearInterval(addressTimer));
    const seeds = [transports.transport.address.replace('0.0.0.0', '127.0.0.1')];
    const transportsFor = (id: NodeId): Promise<Transports> =>
      openTransports({ host, port: 0 }, relayAddress, String(id));
    const savedPolls = new SavedPolls(join(ROOT, '.workshop', `${summary.kind}-polls.json`));
    projector.openClass(summary.startedAt, savedPolls.load(summary.startedAt));
    const recordResults = (): void => {
      // A room that was left open overnight begins a new class by itself.
      const classId = summary.startedAt;
      projector.openClass(classId, []);
      const { polls, members } = projector.results();
      summary.recordResults(
        polls.map(({ view }) => view),
        members,
      );
      summary.recordDecisions(board.decisions());
      savedPolls.save(
        classId,
        polls.map((poll) => poll.saved),
      );
    };
    const updateSummary = (): void => {
      recordResults();
      summary.save();
    };
    // Saving with each slide means that a crash loses no vote that the class has seen.
    const onSlide = (slide: SlideState): void => {
      summary.recordSlide(slide);
      recordResults();
    };
    const summaryTimer = setInterval(updateSummary, SUMMARY_INTERVAL_MS);
    closers.push(async () => clearInterval(summaryTimer));
    const phones = openSeats({
      code,
      secret,
      seeds,
      board,
      hasEdition: () => hasEdition,
      openTransports: transportsFor,
    });
    closers.push(() => phones.close());
    const web = await startWebServer(host, relay.port + HTTP_PORT_OFFSET, {
      pages: new Map(['/', EDITION_PATH, PROJECTOR_PATH].map((path) => [path, joinPage])),
      routes: [
        joinRoute(secret),
        reportRoute(board, secret),
        editionRoute(ticket, readEdition),
        endpoint('seat', ticket, SeatRequest, phones.handle),
        endpoint('projector', key, Control, projectorControls(projector, projectorPage, onSlide)),
      ],
      onVisitor: () => (isReached = true),
      onOtherProtocol: (client) => mismatches.add(MISMATCH[client]),
    });
    closers.push(() => web.close());
    const boardServer = await serveBoard(board, session.boardKey, session.boardPort);
    const page = `http://${relayAddress.host}:${web.port}${PROJECTOR_PATH}#${key}`;
    saved = { ...session, boardPort: boardServer.port, pid: process.pid, page, boardPage: boardServer.url };
    saveSession(saved);
    updateSummary();
    closers.push(() => boardServer.close());
    simulated.push(
      ...(await simulateClass({
        count: alone,
        first: projectorId + 1,
        code,
        secret,
        seeds,
        openTransports: transportsFor,
      })),
    );
    if (alone > 0) {
      const stopRehearsal = rehearseProgress(board, simulated);
      closers.push(async () => stopRehearsal());
    }
    const starvationMonitor = new Want(() => projector.warnOverloaded(), false);
    closers.push(async () => starvationMonitor.stop(), ...simulated.map((participant) => () => participant.leave()));
    const advice = (): string[] => [
      ...(open ? connectionAdvice(addressesOf(host, relay.port), secret) : []),
      ...(editionProblem === undefined ? [] : [editionProblem]),
      ...mismatches,
    ];
    return {
      projector,
      advice,
      hasEdition: () => readEdition() !== undefined,
      boardPage: boardServer.url,
      page,
      summarize() {
        summary.end();
        updateSummary();
        return summary;
      },
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
