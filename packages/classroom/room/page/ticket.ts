/**
 * A link has the ticket in its fragment, which a browser never sends. The browser edition needs the fragment for its
 * own addresses, so the ticket is then kept in storage.
 */
import * as v from 'valibot';
import { Caller } from '../channel/caller.ts';
import { NO_SEAT } from '../hosted-client.ts';
import { ticketIn } from '../join-client.ts';
import { decodeItem, encodeItem, STORAGE_PREFIX } from '../../../../src/platform/storage-item.ts';

const STORAGE_KEY = `${STORAGE_PREFIX}room-ticket`;
/** The browser edition replaces the join page in the same window, so this reaches it even where storage is blocked. */
const inWindow = globalThis as { roomTicket?: string };

/** Empty if this browser has none. */
export function currentTicket(): string {
  try {
    inWindow.roomTicket ??= decodeItem(v.string(), localStorage.getItem(STORAGE_KEY));
  } catch {
    // Storage is blocked.
  }
  return inWindow.roomTicket ?? '';
}

export function keepTicket(ticket: string): void {
  inWindow.roomTicket = ticket;
  try {
    localStorage.setItem(STORAGE_KEY, encodeItem(ticket));
  } catch {
    // The code is then asked for again after a reload.
  }
}

/** A link from an earlier class, as behind the Back button, must not replace a ticket that the room still accepts. */
export async function keepLinkedTicket(linked: string): Promise<void> {
  const stored = currentTicket();
  const isRival = stored !== '' && stored !== linked;
  if (!isRival || typeof (await new Caller('', 'seat', stored).call(NO_SEAT)) === 'string') keepTicket(linked);
}

/** A link that differs from the open page only in its fragment does not load the page again by itself. */
export function followTicketLinks(): void {
  addEventListener('hashchange', ({ newURL }) => {
    const ticket = ticketIn(newURL);
    if (ticket !== undefined) void keepLinkedTicket(ticket).then(() => location.reload());
  });
}
