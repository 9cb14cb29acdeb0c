/** Replaces the join page with the browser edition, part by part, so that it works while the rest is downloading. */
import { setText } from '../../../canvas/dom.ts';
import { Caller, type CallFailure } from '../channel/caller.ts';
import type { EditionPart } from '../hosted-client.ts';
import { admission, showCodeForm } from './code-form.ts';
import { appendToPage } from './replace-page.ts';
import { currentTicket, keepTicket } from './ticket.ts';

/** A whole class may be downloading over the same Wi-Fi. */
const PART_TIMEOUT_MS = 60_000;
const RETRY_MS = 1_000;
const NOT_BUILT = 'The browser edition is not built yet. This page opens it once your instructor has built it.';

export async function loadEdition(): Promise<void> {
  const { room, first } = await beginDownload();
  document.open();
  appendToPage(first.text);
  for (let index = 1, isLast = first.isLast; !isLast;) {
    const part = await fetchPart(room, index);
    if (part === 'unreachable') {
      await pause();
      continue;
    }
    // The edition was built again, or another class has begun.
    if (typeof part === 'string' || part.build !== first.build) return location.reload();
    appendToPage(part.text);
    isLast = part.isLast;
    index++;
  }
  document.close();
}

async function beginDownload(): Promise<{ room: Caller; first: EditionPart }> {
  const status = document.getElementById('trouble')!;
  setText(status, 'Loading the workshop …');
  for (;;) {
    const room = new Caller('', 'edition', currentTicket());
    const first = await fetchPart(room, 0);
    if (typeof first === 'object' && first.build !== undefined) return { room, first };
    if (first === 'refused') {
      setText(status, '');
      showCodeForm(true);
      keepTicket((await admission()).ticket);
      showCodeForm(false);
    } else {
      setText(status, typeof first === 'object' ? NOT_BUILT : 'The room is not responding. Reconnecting …');
      await pause();
    }
  }
}

function fetchPart(room: Caller, part: number): Promise<EditionPart | CallFailure> {
  return room.call<EditionPart>({ part }, AbortSignal.timeout(PART_TIMEOUT_MS));
}

function pause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, RETRY_MS));
}
