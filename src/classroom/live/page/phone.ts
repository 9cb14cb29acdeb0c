/** A phone's page. Its node runs on the instructor's machine for as long as this page keeps polling. */
import { setText } from '../../../canvas/draw/controls.ts';
import { validateName, type Badge } from '../badge.ts';
import { pollSeat, randomSeat, SEAT_PATH, type SeatAnswer } from '../hosted-client.ts';
import { NewsPanel } from './news-panel.ts';

/** Holds the learner's name while they ask for help, so that a reloaded page rejoins with the request. */
const HELP_KEY = `help${location.search}`;

const byId = (id: string): HTMLElement => document.getElementById(id)!;
const form = byId('enter') as HTMLFormElement;
const field = byId('name') as HTMLInputElement;
let badge: Badge = { name: '' };
const panel = new NewsPanel((guess) => (badge = { ...badge, guess }));
byId('in').prepend(panel.element);

function join(): void {
  const reason = validateName(field.value);
  setText(byId('trouble'), reason ?? '');
  if (reason !== undefined) return;
  form.hidden = true;
  byId('in').hidden = false;
  badge = { ...badge, name: field.value };
  // A phone keeps its seat when the page is reloaded.
  const seat = sessionStorage.getItem('seat') ?? randomSeat();
  sessionStorage.setItem('seat', seat);
  pollSeat(`${SEAT_PATH}${location.search}`, () => ({ seat, badge, isPhone: true }), show);
}

function show(answer: SeatAnswer): void {
  if (answer === 'refused') return setText(byId('said'), 'This invitation is no longer valid. Scan the code again.');
  if (answer === 'unreachable') return setText(byId('said'), 'The room is not responding. Reconnecting …');
  const { others, suspect, dead } = answer;
  const unhealthy = [`${suspect} suspected`, `${dead} declared dead`].filter((each) => !each.startsWith('0'));
  const peers = `You are a node. Known peers: ${others} (${unhealthy.join(', ') || 'all alive'}).`;
  setText(byId('said'), others < 1 ? 'Joining …' : peers);
  panel.show(answer);
}

function setHelp(help: boolean): void {
  badge = { ...badge, help };
  byId('help').setAttribute('aria-pressed', String(help));
  if (help) sessionStorage.setItem(HELP_KEY, field.value);
  else sessionStorage.removeItem(HELP_KEY);
}

byId('help').onclick = () => setHelp(!badge.help);
form.addEventListener('submit', (event) => {
  event.preventDefault();
  join();
});
// Until the listener exists, the browser itself would submit the form.
form.querySelector('button')!.disabled = false;

const waitingName = sessionStorage.getItem(HELP_KEY);
if (waitingName !== null) {
  field.value = waitingName;
  setHelp(true);
  join();
}
