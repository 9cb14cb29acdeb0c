import { HELP_FILE, readRoomLink, writeRoomLink } from './help-request.ts';
import { connectionProblem } from './news-file.ts';
import type { Session, Shortcut } from '../session/page.ts';

const POLL_INTERVAL_MS = 1_000;

/** Tells the session when the learner joins or leaves a room, and when a request changes elsewhere. */
export function followRoom(root: string, session: Session): void {
  setInterval(() => {
    const before = session.state.room;
    const room = readRoomLink(root, session.state.code);
    if (room?.pid === before?.pid && room?.wantsHelp === before?.wantsHelp) return;
    session.dispatch({ type: 'room', room });
    if (before?.wantsHelp === true) {
      session.notify(room === undefined ? 'You have left the room.' : 'Your help request was cleared.');
    } else if (before === undefined && session.host.plain) {
      session.notify('You are in a room. Press ! to ask the instructor for help.');
    }
  }, POLL_INTERVAL_MS).unref();
}

export const askInstructorShortcut: Shortcut = {
  keys: ['!'],
  help: 'ask the instructor for help',
  isAvailable: ({ room }) => room !== undefined,
  label: ({ room }) => (room?.wantsHelp === true ? 'cancel request' : 'ask instructor'),
  run(session) {
    const before = session.state.room!;
    const problem = connectionProblem(before);
    if (problem !== undefined && !before.wantsHelp) return session.notify(`${problem} Raise your hand instead.`);
    const room = { ...before, wantsHelp: !before.wantsHelp };
    if (!writeRoomLink(room)) return session.notify(`Cannot write ${HELP_FILE}, so raise your hand.`);
    session.dispatch({ type: 'room', room });
    session.notify(room.wantsHelp ? 'You asked for help. Press ! again to cancel.' : 'Help request canceled.');
  },
};
