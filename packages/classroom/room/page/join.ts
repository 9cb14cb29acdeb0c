/** The script of the room's only public page. Its address says which page the visitor wants. */
import { Caller } from '../channel/caller.ts';
import { EDITION_PATH, PROJECTOR_PATH, ticketIn } from '../join-client.ts';
import { loadEdition } from './load-edition.ts';
import { showPhone } from './phone.ts';
import { appendToPage } from './replace-page.ts';
import { followTicketLinks, keepLinkedTicket } from './ticket.ts';

/** Returns whether the key in the address was accepted. */
async function loadProjectorView(): Promise<boolean> {
  const answer = await new Caller('', 'projector', location.hash.slice(1)).call<{ html: string }>({ do: 'page' });
  if (typeof answer === 'string') return false;
  document.open();
  appendToPage(answer.html);
  document.close();
  return true;
}

const linkedTicket = ticketIn(location.href);
if (linkedTicket !== undefined) await keepLinkedTicket(linkedTicket);
followTicketLinks();
if (location.pathname === EDITION_PATH) {
  if (linkedTicket !== undefined)
    history.replaceState(null, '', EDITION_PATH + location.hash.replace(`#${linkedTicket}`, ''));
  void loadEdition();
} else if (location.pathname === PROJECTOR_PATH) {
  void loadProjectorView().then((isLoaded) => isLoaded || location.replace('/'));
} else {
  showPhone();
}
