import type { Session, Shortcut } from '../session/page.ts';
import { connectionProblem } from './news-file.ts';

export const joinClassShortcut: Shortcut = {
  keys: ['j'],
  help: 'join or leave a class',
  run(session) {
    const name = session.host.nameInClass();
    if (name !== undefined) askToLeave(session, name);
    else if (session.state.room === undefined) session.host.joinClass();
    else session.notify('You joined the class from another terminal. Press q there to leave.');
  },
};

function askToLeave(session: Session, name: string): void {
  const { room } = session.state;
  const status = (room && connectionProblem(room)) ?? `You are in the class as ${name}.`;
  session.ask({
    text: `${status} Press y to leave, j for another code, or any other key to stay.`,
    name: undefined,
    onKey(key) {
      if (key === 'j') session.host.joinClass();
      if (key !== 'y') return true;
      session.host.leaveClass();
      session.notify('You have left the class.');
      return true;
    },
  });
}
