import { ENTRIES } from '../../../src/course/content/menu-entries.ts';
import { confirm } from '../../../src/watch/actions/step-actions.ts';
import type { Entry, Session } from '../../../src/watch/session/page.ts';
import type { MembershipKeeper } from './membership.ts';
import { connectionProblem } from './news-file.ts';
import type { RoomOverlay } from './room-overlay.ts';

/** A learner who is in a class can still join with another code. */
export function classEntries(keeper: MembershipKeeper, overlay: RoomOverlay): Entry[] {
  const name = keeper.membership?.name;
  const join: Entry = {
    name: ENTRIES.join,
    run(session) {
      if (name !== undefined || overlay.room === undefined) joinClass(session, keeper);
      else session.notify('You joined the class from another terminal. Press q there to leave.');
    },
  };
  const leave: Entry = {
    name: ENTRIES.leave,
    run(session) {
      const status = (overlay.room && connectionProblem(overlay.room)) ?? `You are in the class as ${name}.`;
      askToLeave(session, keeper, status);
    },
  };
  return name === undefined ? [join] : [join, leave];
}

function joinClass(session: Session, keeper: MembershipKeeper): void {
  session.host.takeTerminal(async () => {
    const membership = await (await import('../terminal/prompts.ts')).askToJoin();
    if (membership === undefined) return undefined;
    keeper.join(membership);
    session.notify(`You have joined as ${membership.name}. Press ! to ask for help.`);
    return undefined;
  });
}

function askToLeave(session: Session, keeper: MembershipKeeper, status: string): void {
  confirm(session, {
    name: undefined,
    question: `${status} Leave?`,
    declined: 'You are still in the class.',
    onYes() {
      keeper.leave();
      session.notify('You have left the class.');
    },
  });
}
