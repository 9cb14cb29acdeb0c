/** A phone's page. Its node runs on the instructor's machine for as long as this page keeps polling. */
import { setText } from '../../../canvas/dom.ts';
import { validateName } from '../badge.ts';
import { pollSeat, type SeatAnswer } from '../hosted-client.ts';
import { EDITION_PATH } from '../join-client.ts';
import { admission, showCodeForm } from './code-form.ts';
import { Device, type DeviceStorage } from './device.ts';
import { NewsPanel } from './news-panel.ts';
import { PhoneState } from './phone-state.ts';
import { currentTicket } from './ticket.ts';
import { decodeItem, encodeItem, sameTypeAs, STORAGE_PREFIX } from '../../../../src/platform/storage-item.ts';

/** Holds what a browser that blocks storage could not save. */
const unsaved = new Map<string, unknown>();
const storage: DeviceStorage = {
  load<T>(key: string, fallback: T): T {
    if (unsaved.has(key)) return unsaved.get(key) as T;
    try {
      return decodeItem(sameTypeAs(fallback), localStorage.getItem(STORAGE_PREFIX + key)) ?? fallback;
    } catch {
      return fallback;
    }
  },
  save(key, value) {
    try {
      localStorage.setItem(STORAGE_PREFIX + key, encodeItem(value));
    } catch {
      unsaved.set(key, value);
    }
  },
};

const byId = (id: string): HTMLElement => document.getElementById(id)!;

export function showPhone(): void {
  const form = byId('enter') as HTMLFormElement;
  const field = byId('name') as HTMLInputElement;
  const device = new Device(storage);
  const panel = new NewsPanel((guess) => device.update({ guess }));
  const phone = new PhoneState(device);
  byId('in').prepend(panel.element);
  byId('edition').querySelector('a')!.href = `${EDITION_PATH}#${currentTicket()}`;

  function showStage(): void {
    form.hidden = !phone.asksForName;
    byId('edition').hidden = !phone.offersEdition;
    byId('in').hidden = !phone.hasJoined;
    byId('help').setAttribute('aria-pressed', String(device.badge.help));
  }

  function show(answer: SeatAnswer): void {
    phone.receive(answer);
    if (phone.status) setText(byId('said'), phone.status);
    if (answer === 'unreachable') return;
    showCodeForm(!phone.isAdmitted);
    showStage();
    if (answer !== 'refused' && phone.hasJoined) panel.show(answer, device.badge.guess);
  }

  byId('help').onclick = () => {
    device.update({ help: !device.badge.help });
    showStage();
  };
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
  pollSeat({ ticket: currentTicket() }, () => phone.request(), show);
  void admission().then(({ ticket, hasEdition }) => {
    const isForCoding = hasEdition && !matchMedia('(pointer: coarse)').matches;
    location.assign(`${isForCoding ? EDITION_PATH : '/'}#${ticket}`);
  });
}
