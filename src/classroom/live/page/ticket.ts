/**
 * A link has the ticket in its fragment, which a browser never sends. The browser edition needs the fragment for its
 * own addresses, so the ticket is then kept in storage.
 */
import { ticketIn } from '../join-client.ts';

const STORAGE_KEY = 'rumor-has-it:room-ticket';
const VERSION = 1;
/** The browser edition replaces the join page in the same window, so this reaches it even where storage is blocked. */
const inWindow = globalThis as { roomTicket?: string };

/** Empty if this browser has none. */
export function currentTicket(): string {
  try {
    inWindow.roomTicket ??= (JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '') as { value: string }).value;
  } catch {
    // Nothing is stored, or storage is blocked.
  }
  return inWindow.roomTicket ?? '';
}

export function keepTicket(ticket: string): void {
  inWindow.roomTicket = ticket;
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify({ version: VERSION, value: ticket }));
  } catch {
    // The code is then asked for again after a reload.
  }
}

/** A link that differs from the open page only in its fragment does not load the page again by itself. */
export function followTicketLinks(): void {
  addEventListener('hashchange', ({ newURL }) => {
    const ticket = ticketIn(newURL);
    if (ticket === undefined) return;
    keepTicket(ticket);
    location.reload();
  });
}
