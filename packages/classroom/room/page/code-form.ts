import { setText } from '../../../canvas/dom.ts';
import { Caller } from '../channel/caller.ts';
import { NO_SEAT, type SeatView } from '../hosted-client.ts';
import { candidatesIn, ticketFor, ticketIn } from '../join-client.ts';

interface Admission {
  readonly ticket: string;
  readonly hasEdition: boolean;
}

const form = document.getElementById('admission')!;
const field = document.getElementById('code') as HTMLInputElement;
const problem = document.getElementById('trouble')!;

export function showCodeForm(isNeeded: boolean): void {
  const wasHidden = form.hidden;
  form.hidden = !isNeeded;
  if (isNeeded && wasHidden) field.focus();
}

/** Resolves once the room has accepted a code or a link from the form. */
export function admission(): Promise<Admission> {
  return new Promise((resolve) => {
    form.onsubmit = (event) => {
      event.preventDefault();
      void check(field.value).then((admitted) => admitted && resolve(admitted));
    };
  });
}

async function check(typed: string): Promise<Admission | undefined> {
  setText(problem, '');
  const linked = ticketIn(typed);
  const room = new Caller('', 'seat', ...(linked === undefined ? candidatesIn(typed).map(ticketFor) : [linked]));
  const answer = await room.call<SeatView>(NO_SEAT);
  if (typeof answer === 'object') return { ticket: room.accepted!, hasEdition: answer.hasEdition === true };
  const isWrong = answer === 'refused';
  setText(
    problem,
    isWrong ? 'That code is wrong. Compare it with the slide.' : 'The room is not responding. Try again in a moment.',
  );
  return undefined;
}
