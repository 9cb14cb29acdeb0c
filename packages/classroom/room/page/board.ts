/** The instructor's progress board. Names and titles come from learners, so they are only ever added as text nodes. */
import { button, el, setText } from '../../../canvas/dom.ts';
import { detailsOf, needText, summaryOf } from '../board/board-text.ts';
import type { BoardRow, BoardView, DecisionGroup, FailureGroup } from '../board/board.ts';
import { Caller, poll, type CallFailure } from '../channel/caller.ts';

const ROW_CLASS: Partial<Record<BoardRow['need'], string>> = {
  'asked for help': 'urgent',
  stuck: 'urgent',
  'not started': 'urgent',
  'finished a part': 'finished',
  finished: 'finished',
  offline: 'offline',
};
const REFRESH_INTERVAL_MS = 1_000;
const room = new Caller('', 'board', location.hash.slice(1));
const summary = document.getElementById('summary')!;
let shownRequests = '';

function render({ rows, groups, decisions, requests, release }: BoardView): void {
  setText(document.getElementById('release')!, `Version ${release}`);
  setText(summary, summaryOf(rows));
  document.getElementById('rows')!.replaceChildren(...rows.map(renderRow));
  document.getElementById('groups')!.replaceChildren(...groups.map(renderGroup));
  document.getElementById('decisions')!.replaceChildren(...decisions.map(renderDecision));
  renderRequests(requests);
}

/** Unlike the rows, the buttons are redrawn only on a change, so that a click or the focus survives a refresh. */
function renderRequests(requests: BoardView['requests']): void {
  if (JSON.stringify(requests) === shownRequests) return;
  shownRequests = JSON.stringify(requests);
  const buttons = requests.map(({ learner, name }) => button(`Clear request: ${name}`, () => clearHelp(learner)));
  document.getElementById('requests')!.replaceChildren(...buttons);
}

function clearHelp(learner: string): void {
  void room.call<BoardView>({ clearHelp: learner }).then(show);
}

function show(answer: BoardView | CallFailure): void {
  if (typeof answer === 'object') render(answer);
  else setText(summary, 'The room is not responding, so this board is out of date. It resumes when the room is back.');
}

function renderRow(row: BoardRow): HTMLElement {
  const { name, need, status } = row;
  const details =
    status === undefined ? [el('td', { colspan: '5' })] : detailsOf(status).map((text) => el('td', {}, text));
  return el(
    'tr',
    { class: ROW_CLASS[need] ?? '' },
    el('th', { scope: 'row' }, el('bdi', {}, name)),
    el('td', {}, needText(row)),
    ...details,
  );
}

function renderGroup({ step, title, names }: FailureGroup): HTMLElement {
  const heading = `${names.length} in step ${String(step).padStart(2, '0')}`;
  return el('li', {}, el('b', {}, heading), el('span', {}, title), el('small', {}, names.join(', ')));
}

function renderDecision({ title, decided, undecided }: DecisionGroup): HTMLElement {
  const heading = `${decided.length} of ${decided.length + undecided.length} decided`;
  const rest = undecided.length === 0 ? [] : [el('small', {}, `Not yet: ${undecided.join(', ')}`)];
  return el('li', {}, el('b', {}, heading), el('span', {}, title), el('small', {}, decided.join(', ')), ...rest);
}

// In the speaker view, a click must leave the clicker's keys with the deck.
if (parent !== window) addEventListener('mousedown', (event) => event.preventDefault());
document.body.classList.toggle('framed', parent !== window);
poll(() => room.call<BoardView>({}), REFRESH_INTERVAL_MS, show);
