/** The projector view. A slide of the deck may show it in a frame, and then forwards the clicker's presses. */
import { button, el, setText } from '../../../canvas/draw/controls.ts';
import type { ActName } from '../acts/acts.ts';
import { MAX_RUMOR_LENGTH } from '../notice.ts';
import type { DeckState, View } from '../projector-view.ts';
import { ClassPicture } from './class-picture.ts';
import { followEvents } from './events.ts';

const PRESSES: Readonly<Record<string, number>> = { PageDown: 1, ' ': 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 };
const ACTS: Readonly<Record<ActName, readonly [key: string, label: string]>> = {
  rumor: ['r', 'Rumor'],
  lid: ['l', 'Close a laptop'],
  cut: ['c', 'Partition'],
  loss: ['x', 'Packet loss'],
};

const isFramed = parent !== window;
const byId = (id: string): HTMLElement => document.getElementById(id)!;
const picture = new ClassPicture(byId('ring'), (id) => sendCommand({ do: 'choose', id }));
const words = byId('words') as HTMLInputElement;
let view: View | undefined;
let qr = '';

const sendCommand = (command: object): void =>
  void fetch(`/wall/do${location.search}`, { method: 'POST', body: JSON.stringify(command) }).catch(() => {});
const acts = Object.entries(ACTS).map(([act, [key, label]]) => {
  const control = button(`${label} (${key})`, () => sendCommand({ do: 'act', act }));
  return [act, control] as const;
});
const stopButton = button('Stop (esc)', () => sendCommand({ do: 'act' }));
const hideButton = button('Hide a name (h)', () => sendCommand({ do: 'hide' }));

words.maxLength = MAX_RUMOR_LENGTH;
words.oninput = () => sendCommand({ do: 'words', words: words.value });
byId('legend').append(picture.legend.list);
// In the deck, the slides choose the demonstration, and any letter starts typing.
if (isFramed) words.placeholder = 'Type your own rumor';
else byId('acts').append(...acts.map(([, control]) => control), stopButton, hideButton);

/** Progress is shown only as totals, so that no learner is singled out for being behind. */
function showTotals({ dots, totals, act }: View): void {
  const finished = dots.flatMap(({ solved = [] }) => solved);
  const steps = [...new Set([...finished, ...totals.map(({ step }) => step)])].sort((a, b) => a - b);
  const row = (title: string, cell: (step: number) => number): HTMLElement =>
    el('tr', {}, el('th', {}, title), ...steps.map((step) => el('td', {}, String(cell(step)))));
  byId('totals').hidden = act !== undefined || steps.length === 0;
  byId('totals').replaceChildren(
    row('Step', (step) => step),
    row('Working', (step) => totals.find((total) => total.step === step)?.working ?? 0),
    row('Solved', (step) => finished.filter((each) => each === step).length),
  );
}

function showPanel(shown: View): void {
  const { say, left, hint, act, asked, guesses, right, replay, part, note, code, phone, workshop } = shown;
  setText(byId('say'), hint ?? say);
  setText(byId('left'), left === undefined || hint !== undefined ? '' : `${left} s left`);
  setText(byId('note'), note);
  setText(byId('asked'), asked ?? '');
  for (const [name, control] of acts) control.setAttribute('aria-pressed', String(name === act));
  stopButton.hidden = act === undefined;
  const isPollOpen = guesses !== undefined && asked === undefined;
  byId('vote').hidden = !isPollOpen;
  setText(byId('voted'), String(guesses?.reduce((sum, [, count]) => sum + count, 0)));
  byId('guesses').hidden = guesses === undefined;
  byId('guesses').replaceChildren(
    ...(guesses ?? []).map(([answer, count], i) =>
      el('li', i === right ? { class: 'right' } : {}, answer, el('b', {}, isPollOpen ? '' : String(count))),
    ),
  );
  words.hidden = !isPollOpen || (act !== 'rumor' && act !== 'loss');
  setText(byId('part'), part ?? '');
  setText(byId('next'), isPollOpen ? '→ Start' : describeReplay(replay));
  document.body.classList.toggle('replaying', replay !== undefined && replay.position > 0);
  byId('join').hidden = code === undefined || asked !== undefined;
  setText(byId('line'), code ?? '');
  setText(byId('workshop'), workshop?.replace('http://', '') ?? '');
  // A demonstration needs the space for its guesses.
  byId('addresses').hidden = code === undefined || act !== undefined;
  byId('qr').title = phone ?? '';
}

function describeReplay(replay: View['replay']): string {
  if (replay === undefined) return '';
  if (replay.position === replay.length) return '→ Finish';
  return replay.position === 0 ? '→ Replay' : `Replay: ${replay.position} of ${replay.length}`;
}

addEventListener('keydown', (event) => {
  const { key, target, ctrlKey, metaKey, altKey, repeat } = event;
  if (ctrlKey || metaKey || altKey || view === undefined) return;
  if (target === words && !key.startsWith('Page')) {
    const isAtEnd = key === 'ArrowRight' && words.selectionStart === words.value.length && !repeat;
    if (key === 'Enter' || key === 'Escape' || isAtEnd) stopTyping();
    if (isAtEnd) sendCommand({ do: 'press', step: 1 });
    return;
  }
  if (isFramed && key.length === 1 && key !== ' ' && !words.hidden) {
    event.preventDefault();
    return type(key);
  }
  if (key === ' ' && target instanceof HTMLButtonElement) return;
  const act = Object.entries(ACTS).find(([, [letter]]) => letter === key.toLowerCase())?.[0];
  const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[key];
  const isBackToReplay = key === 'ArrowLeft' && view.lastAct !== undefined;
  const isPress = key in PRESSES && (view.act !== undefined || step === undefined || isBackToReplay);
  if (isPress && repeat) return;
  if (act !== undefined && !isFramed) sendCommand({ do: 'act', act });
  else if (key === 'Escape') sendCommand({ do: 'act' });
  else if (key.toLowerCase() === 'h') sendCommand({ do: 'hide' });
  else if (key.toLowerCase() === 'w') words.focus();
  else if (isPress) sendCommand({ do: 'press', step: PRESSES[key] });
  else if (step !== undefined) sendCommand({ do: 'step', step });
  else return;
  event.preventDefault();
});
// Only a page that knows the projector's key can frame this one.
addEventListener('message', ({ source, data }: MessageEvent<{ readonly typed?: string }>) => {
  if (source !== parent || !isFramed) return;
  if (data.typed === undefined) sendCommand(data);
  else type(data.typed);
});
parent.postMessage({}, '*');
followEvents('/wall/events', receive, showClosed);

/** Typing afresh replaces the words, which may be a stray letter or have been replaced in the other window. */
function type(character: string): void {
  if (document.activeElement !== words) words.value = '';
  words.focus();
  words.value = (words.value + (words.value === '' ? character.toUpperCase() : character)).slice(0, MAX_RUMOR_LENGTH);
  sendCommand({ do: 'words', words: words.value });
}

function stopTyping(): void {
  words.blur();
  if (isFramed) parent.focus();
}

function receive(data: string): void {
  const payload = JSON.parse(data) as View & { readonly qr?: string };
  if (payload.qr !== undefined) byId('qr').innerHTML = qr = payload.qr;
  else view = payload;
  document.body.classList.remove('closed');
  if (view === undefined) return;
  showPanel(view);
  showTotals(view);
  picture.show(view);
  const { act, dots, replay } = view;
  const isLast = replay !== undefined && replay.position === replay.length;
  const hasClass = dots.some(({ belief }) => belief !== 'dead');
  const state: DeckState = { act, isLast, hasClass, takesWords: !words.hidden, view, qr };
  if (isFramed) parent.postMessage(state, '*');
}

function showClosed(): void {
  view = undefined;
  parent.postMessage({}, '*');
  document.body.classList.add('closed');
  setText(byId('say'), 'The room is not responding. This page resumes when it is back.');
  setText(byId('left'), '');
}
