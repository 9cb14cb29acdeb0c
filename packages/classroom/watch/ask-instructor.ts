import type { Shortcut } from '../../../src/watch/session/page.ts';
import { HELP_FILE, writeRoomLink, type RoomLink } from './help-request.ts';
import { connectionProblem } from './news-file.ts';

export function askInstructorShortcut(before: RoomLink, onChange: (room: RoomLink) => void): Shortcut {
  return {
    keys: ['!'],
    help: 'ask the instructor for help',
    label: () => (before.wantsHelp ? 'cancel request' : 'ask instructor'),
    run(session) {
      const problem = connectionProblem(before);
      if (problem !== undefined && !before.wantsHelp) return session.notify(`${problem} Raise your hand instead.`);
      const room = { ...before, wantsHelp: !before.wantsHelp };
      if (!writeRoomLink(room)) return session.notify(`Cannot write ${HELP_FILE}, so raise your hand.`);
      onChange(room);
      session.notify(room.wantsHelp ? 'You asked for help. Press ! again to cancel.' : 'Help request canceled.');
    },
  };
}
