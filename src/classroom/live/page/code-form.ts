/** Exchanges the code on the slide for a ticket, and opens the page that suits the device. */
import { setText } from '../../../canvas/draw/controls.ts';
import { BROWSER_LINK, candidatesIn, JOIN_PATH, joinRequest, type Admission } from '../join-client.ts';

const form = document.getElementById('admission')!;
const field = document.getElementById('code') as HTMLInputElement;
const problem = document.getElementById('trouble')!;

export function showCodeForm(isNeeded: boolean): void {
  const wasHidden = form.hidden;
  form.hidden = !isNeeded;
  if (isNeeded && wasHidden) field.focus();
}

async function submit(): Promise<void> {
  const response = await fetch(JOIN_PATH, { method: 'POST', body: joinRequest(candidatesIn(field.value)) });
  const [link] = BROWSER_LINK.exec(field.value) ?? [];
  if (!response.ok && link !== undefined) return location.assign(link);
  if (!response.ok) return setText(problem, 'That code is wrong. Compare it with the slide.');
  const { ticket, hasEdition } = (await response.json()) as Admission;
  const isForCoding = hasEdition && !matchMedia('(pointer: coarse)').matches;
  location.assign(`${isForCoding ? '/workshop' : '/'}?${ticket}`);
}

form.addEventListener('submit', (event) => {
  event.preventDefault();
  setText(problem, '');
  submit().catch(() => setText(problem, 'The room is not responding. Try again in a moment.'));
});
