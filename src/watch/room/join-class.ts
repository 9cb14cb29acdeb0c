import { ENTRIES } from '../../course/content/menu-entries.ts';
import type { Entry, Session } from '../session/page.ts';
import { connectionProblem } from './news-file.ts';
import { confirm } from '../actions/step-actions.ts';

/** A learner who is in a class can still join with another code. */
export function classEntries({ host }: Session): Entry[] {
  const name = host.nameInClass();
  const join: Entry = {
    name: ENTRIES.join,
    run(session) {
      if (name !== undefined || session.state.room === undefined) host.joinClass();
      else session.notify('You joined the class from another terminal. Press q there to leave.');
    },
  };
  return name === undefined ? [join] : [join, { name: ENTRIES.leave, run: (session) => askToLeave(session, name) }];
}

function askToLeave(session: Session, name: string): void {
  const { room } = session.state;
  const status = (room && connectionProblem(room)) ?? `You are in the class as ${name}.`;
  confirm(session, {
    name: undefined,
    question: `${status} Leave?`,
    declined: 'You are still in the class.',
    onYes() {
      session.host.leaveClass();
      session.notify('You have left the class.');
    },
  });
}
