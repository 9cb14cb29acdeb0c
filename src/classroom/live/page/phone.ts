/** A phone's page. Its node runs on the instructor's machine for as long as this page keeps polling. */
import { setText } from '../../../canvas/draw/controls.ts';
import { validateName } from '../badge.ts';
import { pollSeat, SEAT_PATH, type SeatAnswer, type SeatRequest } from '../hosted-client.ts';
import { showCodeForm } from './code-form.ts';
import { Device, type DeviceStorage } from './device.ts';
import { NewsPanel } from './news-panel.ts';

/** The browser edition's storage format, so that a device with both pages open is one member. */
const [PREFIX, VERSION] = ['rumor-has-it:', 1];
/** Holds what a browser that blocks storage could not save. */
const unsaved = new Map<string, unknown>();
const storage: DeviceStorage = {
  load<T>(key: string, fallback: T): T {
    if (unsaved.has(key)) return unsaved.get(key) as T;
    try {
      const { value } = JSON.parse(localStorage.getItem(PREFIX + key) ?? '') as { value: T };
      return typeof value === typeof fallback ? value : fallback;
    } catch {
      return fallback;
    }
  },
  save(key, value) {
    try {
      localStorage.setItem(PREFIX + key, JSON.stringify({ version: VERSION, value }));
    } catch {
      unsaved.set(key, value);
    }
  },
};

const byId = (id: string): HTMLElement => document.getElementById(id)!;
const form = byId('enter') as HTMLFormElement;
const field = byId('name') as HTMLInputElement;
const device = new Device(storage);
const panel = new NewsPanel((guess) => device.update({ guess }));
let isAdmitted = false;
let hasEdition = false;
byId('in').prepend(panel.element);
byId('edition').querySelector('a')!.href = `/workshop${location.search}`;

/** Before the learner has a name, the request holds nothing about them, and only checks the ticket. */
function request(): SeatRequest {
  const { seat, badge } = device;
  return badge.name === '' ? { seat: '', badge } : { seat, badge, isPhone: true };
}

/** The stored name says whether the learner has joined. Another tab may have changed it. */
function showStage(): void {
  const hasName = device.badge.name !== '';
  form.hidden = !isAdmitted || hasName;
  byId('edition').hidden = form.hidden || !hasEdition;
  byId('in').hidden = !isAdmitted || !hasName;
}

function show(answer: SeatAnswer): void {
  if (answer === 'unreachable') return setText(byId('said'), 'The room is not responding. Reconnecting …');
  isAdmitted = answer !== 'refused';
  hasEdition ||= answer !== 'refused' && answer.hasEdition === true;
  showCodeForm(!isAdmitted);
  showStage();
  const { name, help = false, guess } = device.badge;
  if (answer === 'refused' || name === '') return;
  setText(byId('said'), answer.others < 1 ? 'Joining …' : `You are in the class as ${name}.`);
  setHelp(help && answer.isHelpCleared !== true);
  panel.show(answer, guess);
}

function setHelp(help: boolean): void {
  if (help !== device.badge.help) device.update({ help });
  byId('help').setAttribute('aria-pressed', String(help));
}

byId('help').onclick = () => setHelp(!device.badge.help);
byId('leave').onclick = () => {
  device.update({ name: '', help: false });
  showStage();
};
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const reason = validateName(field.value);
  setText(byId('trouble'), reason ?? '');
  if (reason === undefined) device.update({ name: field.value });
  showStage();
});
addEventListener('storage', showStage);
pollSeat(`${SEAT_PATH}${location.search}`, request, show);
