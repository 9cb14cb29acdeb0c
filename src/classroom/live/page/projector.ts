/** The projector view, for teaching without the slides. */
import { button, el, setText } from '../../../canvas/draw/controls.ts';
import { MAX_RUMOR_LENGTH } from '../notice.ts';
import { ACT_KEYS, effectOf, type Focus } from '../projector-keys.ts';
import type { View } from '../projector-view.ts';
import { ClassPicture } from './class-picture.ts';
import { followEvents } from './events.ts';
import { barsOf, panelOf, totalsOf, type AnswerBar } from './projector-panel.ts';

const byId = (id: string): HTMLElement => document.getElementById(id)!;
const picture = new ClassPicture(byId('ring'), (id) => sendCommand({ do: 'choose', id }));
const words = byId('words') as HTMLInputElement;
let view: View | undefined;

const sendCommand = (command: object): void =>
  void fetch(`/wall/do${location.search}`, { method: 'POST', body: JSON.stringify(command) }).catch(() => {});
const acts = Object.entries(ACT_KEYS).map(([act, [key, label]]) => {
  const control = button(`${label} (${key})`, () => sendCommand({ do: 'act', act }));
  return [act, control] as const;
});
const stopButton = button('Stop (esc)', () => sendCommand({ do: 'act' }));
const hideButton = button('Hide a name (h)', () => sendCommand({ do: 'hide' }));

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
  const { act, poll, phone } = shown;
  const panel = panelOf(shown);
  for (const [id, text] of Object.entries(panel.texts)) setText(byId(id), text);
  for (const [id, isShown] of Object.entries(panel.shown)) byId(id).hidden = !isShown;
  for (const [name, control] of acts) control.setAttribute('aria-pressed', String(name === act));
  stopButton.hidden = act === undefined;
  byId('guesses').replaceChildren(...(poll ? barsOf(poll).map(drawBar) : []));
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
// The deck of 0.2.0 loads this page in a hidden frame, and expects messages that it no longer sends.
if (parent !== window) sendCommand({ do: 'framed' });
followEvents('/wall/events', receive, showClosed);

function receive(data: string): void {
  const payload = JSON.parse(data) as View & { readonly qr?: string };
  if (payload.qr !== undefined) byId('qr').innerHTML = payload.qr;
  else view = payload;
  document.body.classList.remove('closed');
  if (view === undefined) return;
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
