/** When a classroom serves this page, the learner can join it and appear on the instructor's progress board. */
import { lessons } from 'generated:page';
import { button, el } from '../../canvas/dom.ts';
import { isDecision } from '../../../src/course/claims/decision.ts';
import { madeDecisions } from '../../../src/learner/model/findings.ts';
import {
  validateName,
  SHARING_NOTICE,
  NO_SEAT,
  pollSeat,
  Device,
  NewsPanel,
  currentTicket,
  followTicketLinks,
  type SeatAnswer,
  type SeatRequest,
} from '../../classroom/client.ts';
import type { StepOutcome } from '../../../src/runner/tests/outcome.ts';
import { statusAt, StatusTracker, type TrackedStatus } from '../../../src/runner/tests/status-tracker.ts';
import type { Lesson } from '../shared/protocol.ts';
import { activityStore } from '../shared/record-storage.ts';
import { byId } from './dom.ts';
import { on } from './events.ts';
import { isServedByRoom } from './route.ts';
import { savePage } from './saved-page.ts';
import { courseLessons, isCaughtUp, isStarter, workOn } from './store.ts';
import { hasPassed, standingOfStep } from './testing.ts';
import { download } from './download.ts';
import { load, save } from './storage.ts';

const FAILURES_UNTIL_LOST = 3;
const DECISIONS = courseLessons.flatMap(({ experiments }) => experiments.filter(isDecision));

let device: Device;
const tracker = new StatusTracker();
let status: TrackedStatus | undefined;
let failures = 0;
let shown = '';
const helpButton = button('I need help', () => setHelp(!device.badge.help));
const panel = new NewsPanel((guess) => device.update({ guess }), { canHide: true });

export function setUpRoom(openLesson: () => Lesson | undefined): void {
  if (!isServedByRoom()) return;
  byId('room').classList.add('served');
  device = new Device({ load, save });
  on('resultsChanged', (lesson, outcome, gap) => {
    if (lesson === openLesson()) track(lesson, outcome, gap);
  });
  followTicketLinks();
  pollSeat({ ticket: currentTicket() }, request, show);
}

function request(): SeatRequest {
  const { seat, badge } = device;
  if (badge.name === '') return NO_SEAT;
  const solved = lessons.filter(isSolved).map(({ number }) => number);
  return {
    seat,
    badge: { ...badge, solved },
    progress: {
      status: status && statusAt(status, Date.now()),
      decided: madeDecisions(DECISIONS, activityStore.read()),
    },
  };
}

/** A step that was caught up does not count, even after an edit. */
function isSolved(lesson: Lesson): boolean {
  return standingOfStep(lesson) === 'done' && !isCaughtUp(lesson);
}

function track(lesson: Lesson, outcome: StepOutcome, gap: string | undefined): void {
  const { source } = workOn(lesson);
  const isCaughtUp = hasPassed(lesson) && !isSolved(lesson);
  const tested = { outcome, gap, revision: source, isStarter: isStarter(lesson, source), isCaughtUp };
  status = tracker.track(tested, Date.now());
}

function show(answer: SeatAnswer): void {
  const { name, help = false, guess } = device.badge;
  failures = answer === 'unreachable' ? failures + 1 : 0;
  if (answer === 'unreachable') {
    if (failures >= FAILURES_UNTIL_LOST) render('No room', lostNotice);
  } else if (answer === 'refused') {
    render('Class', () => [el('p', {}, 'To join the class, ', el('a', { href: '/' }, 'enter its code'), '.')]);
  } else if (name === '') {
    render('Join', joinForm);
  } else {
    setHelp(help && answer.isHelpCleared !== true);
    render(name, membership, true);
    panel.show(answer, guess);
  }
}

/**
 * The header gets a button with this label, which shows or hides a card. A card that needs attention opens by itself.
 * It is redrawn only on a change, so that typing and focus survive each poll.
 */
function render(label: string, content: () => Node[], isMember = false): void {
  if (`${isMember} ${label}` === shown) return;
  shown = `${isMember} ${label}`;
  const card = el('div', { class: 'card' }, ...content(), takeHomeNotice());
  const toggle = button(label, () => setOpen(card.hidden === true));
  function setOpen(isOpen: boolean): void {
    card.hidden = !isOpen;
    toggle.ariaExpanded = String(isOpen);
  }
  function close(): void {
    setOpen(false);
    toggle.focus();
  }
  card.append(button('Hide', close, 'link'));
  byId('room').onkeydown = ({ key }) => {
    if (key === 'Escape' && !card.hidden) close();
  };
  const hadFocus = byId('room').contains(document.activeElement);
  setOpen(!isMember);
  byId('room').replaceChildren(...(isMember ? [panel.element, helpButton] : []), toggle, card);
  if (hadFocus) toggle.focus();
}

function takeHomeNotice(): HTMLElement {
  const text = 'Your work is stored under this address, which stops working after class. ';
  return el('p', {}, text, button('Save for home', savePage));
}

function lostNotice(): Node[] {
  const text =
    'The room is not responding. You can keep working, but save a copy before you close or reload this tab. ';
  return [el('p', {}, el('span', { role: 'alert' }, text), button('Download', download, 'primary'))];
}

function joinForm(): Node[] {
  const name = el('input', { 'aria-label': 'Your name', placeholder: 'Your name' });
  const problem = el('span', { role: 'alert' });
  const controls = el('p', {}, name, ' ', el('button', {}, 'Join the class'), ' ', problem);
  const form = el('form', {}, controls, el('p', {}, SHARING_NOTICE.join(' ')));
  form.onsubmit = (event) => {
    event.preventDefault();
    problem.textContent = validateName(name.value) ?? '';
    if (problem.textContent === '') setName(name.value);
  };
  return [form];
}

function setName(name: string): void {
  device.update({ name });
  setHelp(false);
}

function setHelp(help: boolean): void {
  if (help !== device.badge.help) device.update({ help });
  helpButton.setAttribute('aria-pressed', String(help));
}

function membership(): Node[] {
  const leave = button('Leave', () => setName(''));
  return [el('p', {}, `You are in the class as ${device.badge.name}. `, leave)];
}
