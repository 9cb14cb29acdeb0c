/** The projector view, for teaching without the slides. */
import { button, el, setText } from '../../../canvas/draw/controls.ts';
import { MAX_RUMOR_LENGTH } from '../notice.ts';
import { ACT_KEYS, effectOf, type Focus } from '../projector-keys.ts';
import type { PollView, View } from '../projector-view.ts';
import { ClassPicture } from './class-picture.ts';
import { followEvents } from './events.ts';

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
  const { say, left, hint, act, hasStarted, poll, replay, part, note, code, phone, browser } = shown;
  setText(byId('say'), hint ?? say);
  setText(byId('left'), left === undefined || hint !== undefined ? '' : `${left} s left`);
  setText(byId('note'), note);
  setText(byId('asked'), hasStarted ? poll!.text.split('. ').at(-1)! : '');
  for (const [name, control] of acts) control.setAttribute('aria-pressed', String(name === act));
  stopButton.hidden = act === undefined;
  const isPollOpen = poll?.isOpen === true;
  byId('vote').hidden = !isPollOpen;
  setText(byId('voted'), `${poll?.counts.reduce((sum, count) => sum + count, 0)} of ${poll?.eligible}`);
  byId('guesses').hidden = poll === undefined;
  byId('guesses').replaceChildren(...(poll === undefined ? [] : drawAnswers(poll)));
  words.hidden = !isPollOpen || (act !== 'rumor' && act !== 'loss');
  setText(byId('part'), part ?? '');
  setText(byId('next'), act !== undefined && !hasStarted ? '→ Start' : describeReplay(replay));
  document.body.classList.toggle('replaying', replay !== undefined && replay.position > 0);
  byId('join').hidden = code === undefined || hasStarted;
  setText(byId('line'), code ?? '');
  setText(byId('browser'), browser ?? '');
  // A demonstration needs the space for its guesses.
  byId('addresses').hidden = code === undefined || act !== undefined;
  byId('qr').title = phone ?? '';
}

/** The votes stay hidden while the poll is open. */
function drawAnswers({ answers, counts, isOpen, right }: PollView): HTMLElement[] {
  return answers.map((answer, i) => {
    const share = isOpen ? 0 : counts[i]! / Math.max(1, ...counts);
    const attributes = { class: i === right ? 'right' : '', style: `--share: ${share}` };
    return el('li', attributes, el('span', {}, answer), el('b', {}, isOpen ? '' : String(counts[i])));
  });
}

function describeReplay(replay: View['replay']): string {
  if (replay === undefined) return '';
  if (replay.position === replay.length) return '→ Finish';
  return replay.position === 0 ? '→ Replay' : `Replay: ${replay.position} of ${replay.length}`;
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
