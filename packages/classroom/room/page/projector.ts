/** The projector view, for teaching without the slides. */
import { button, el, setText } from '../../../canvas/dom.ts';
import { Caller, poll, type CallFailure } from '../channel/caller.ts';
import { MAX_RUMOR_LENGTH } from '../notice.ts';
import { ACT_KEYS, effectOf, HIDE_KEY, type Focus } from '../projector-keys.ts';
import type { DeckAnswer, View } from '../projector-view.ts';
import { ClassPicture } from './class-picture.ts';
import { barsOf, panelOf, totalsOf, type AnswerBar } from './projector-panel.ts';

const REFRESH_INTERVAL_MS = 150;

const room = new Caller('', 'projector', location.hash.slice(1));
const byId = (id: string): HTMLElement => document.getElementById(id)!;
const picture = new ClassPicture(byId('ring'), (id) => sendCommand({ do: 'choose', id }));
const words = byId('words') as HTMLInputElement;
let view: View | undefined;
let lastQr = '';

let commands: Promise<unknown> = Promise.resolve();

/** One at a time, so that the rumor's words arrive before the key press that starts it. */
function sendCommand(command: object): void {
  commands = commands.then(() => room.call(command));
}

const acts = Object.entries(ACT_KEYS).map(([act, [key, label]]) => {
  const control = button(`${label} (${key})`, () => sendCommand({ do: 'act', act }));
  return [act, control] as const;
});
const stopButton = button('Stop (esc)', () => sendCommand({ do: 'act' }));
const hideButton = button(`Hide a name (${HIDE_KEY})`, () => sendCommand({ do: 'hide' }));

words.maxLength = MAX_RUMOR_LENGTH;
words.oninput = () => sendCommand({ do: 'words', words: words.value });
byId('legend').append(picture.legend.list);
byId('acts').append(...acts.map(([, control]) => control), stopButton, hideButton);

function showTotals(shown: View): void {
  const rows = totalsOf(shown).map(([title, ...cells]) =>
    el('tr', {}, el('th', {}, title), ...cells.map((cell) => el('td', {}, String(cell)))),
  );
  byId('totals').hidden = rows.length === 0;
  byId('totals').replaceChildren(...rows);
}

function showPanel(shown: View): void {
  const { act, phone } = shown;
  const panel = panelOf(shown);
  for (const [id, text] of Object.entries(panel.texts)) setText(byId(id), text);
  for (const [id, isShown] of Object.entries(panel.shown)) byId(id).hidden = !isShown;
  for (const [name, control] of acts) control.setAttribute('aria-pressed', String(name === act));
  stopButton.hidden = act === undefined;
  byId('guesses').replaceChildren(...(shown.poll ? barsOf(shown.poll).map(drawBar) : []));
  document.body.classList.toggle('replaying', panel.isReplaying);
  byId('qr').title = phone ?? '';
}

function drawBar({ answer, votes, share, isRight }: AnswerBar): HTMLElement {
  const attributes = { class: isRight ? 'right' : '', style: `--share: ${share}` };
  return el('li', attributes, el('span', {}, answer), el('b', {}, votes));
}

addEventListener('keydown', (event) => {
  if (view === undefined) return;
  let focus: Focus = event.target instanceof HTMLButtonElement ? 'button' : 'page';
  if (event.target === words) focus = words.selectionStart === words.value.length ? 'end of field' : 'field';
  const { command, field } = effectOf(event, focus, view);
  if (field !== undefined) words[field]();
  if (command !== undefined) sendCommand(command);
  if (field !== 'blur' && (command ?? field) !== undefined) event.preventDefault();
});
poll(() => room.call<DeckAnswer>({ do: 'view' }), REFRESH_INTERVAL_MS, receive);

function receive(answer: DeckAnswer | CallFailure): void {
  if (typeof answer === 'string') return showClosed();
  if (answer.qr !== lastQr) byId('qr').innerHTML = lastQr = answer.qr;
  if (JSON.stringify(answer.view) === JSON.stringify(view)) return;
  view = answer.view;
  document.body.classList.remove('closed');
  showPanel(view);
  showTotals(view);
  picture.show(view);
}

function showClosed(): void {
  view = undefined;
  document.body.classList.add('closed');
  setText(byId('say'), 'The room is not responding. This page resumes when it is back.');
  setText(byId('left'), '');
}
