/** A phone's page. Its node runs on the instructor's machine for as long as this page keeps polling. */
import { setText } from '../../../canvas/draw/controls.ts';
import { validateName } from '../badge.ts';
import { pollSeat, SEAT_PATH, type SeatAnswer } from '../hosted-client.ts';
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
let stopPolling: (() => void) | undefined;
byId('in').prepend(panel.element);

/** Joins or leaves, as the stored name says. Another tab may have changed it. */
function followName(): void {
  const hasJoined = device.badge.name !== '';
  form.hidden = hasJoined;
  byId('in').hidden = !hasJoined;
  if (hasJoined) {
    const url = `${SEAT_PATH}${location.search}`;
    stopPolling ??= pollSeat(url, () => ({ seat: device.seat, badge: device.badge, isPhone: true }), show);
  } else {
    stopPolling?.();
    stopPolling = undefined;
  }
}

function show(answer: SeatAnswer): void {
  if (answer === 'refused') return setText(byId('said'), 'This invitation is no longer valid. Scan the code again.');
  if (answer === 'unreachable') return setText(byId('said'), 'The room is not responding. Reconnecting …');
  const { name, help = false, guess } = device.badge;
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
  followName();
};
form.addEventListener('submit', (event) => {
  event.preventDefault();
  const reason = validateName(field.value);
  setText(byId('trouble'), reason ?? '');
  if (reason === undefined) device.update({ name: field.value });
  followName();
});
addEventListener('storage', followName);
followName();
// Until the listener exists, the browser itself would submit the form.
form.querySelector('button')!.disabled = false;
