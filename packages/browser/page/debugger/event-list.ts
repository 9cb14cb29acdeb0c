/** A node's events, with the selected one expanded. Everything that comes from learner code is inserted as text. */
import { button, el, setText } from '../../../canvas/dom.ts';
import { readGaps } from '../../../../src/course/content/gap-state.ts';
import { gapsIn } from '../../../../src/course/content/gaps.ts';
import { sentenceOf } from '../../../../src/platform/text/brief.ts';
import { changeSummary, timeOf, type NodeEvent, type NodeHistory } from '../../../../src/recording/events/history.ts';
import { filtersOf, type Filter } from '../../../../src/playback/events/filter.ts';
import {
  currentEvent,
  goBack,
  goTo,
  goToLastChange,
  listedIndexes,
  moveTo,
  narrow,
  refuse,
  step,
  stepToChange,
  withHistory,
  type Destination,
  type Navigation,
} from '../../../../src/playback/events/navigation.ts';
import { eventRows, fieldRows, type Row } from '../../../../src/playback/events/rows.ts';
import type { Files } from '../../shared/protocol.ts';
import { byId, withInlineCode } from '../dom.ts';
import { markExecuted, revealLine } from '../editor/editor.ts';
import { on } from '../events.ts';
import { lessonAt } from '../store.ts';
import { asSentence } from '../../../../src/platform/text/sentence.ts';

/** How many events are listed on each side of the selected one. */
const NEIGHBORS = 40;

export interface EventSource {
  /** The code that ran. */
  readonly files: Files;
  readonly record?: (destination: Destination) => Promise<NodeHistory>;
}

export class EventList {
  readonly element: HTMLElement;
  navigation: Navigation | undefined;
  readonly #onMove: () => void;
  readonly #isInFront: () => boolean;
  readonly #position = el('span', { class: 'position', role: 'status' });
  readonly #list = el('ol', { tabindex: '0', 'aria-label': 'Events. The up and down arrow keys select one.' });
  readonly #notes = el('p', { class: 'notes', role: 'status' });
  readonly #back = button('Return', () => this.#move(goBack), '', 'Return to the previous event you followed');
  readonly #fields = button('Fields', () => this.#toggleFields());
  readonly #filter = el('select', { 'aria-label': 'Show only one field, message type or peer' });
  readonly #expected = el('p', { class: 'expected', tabindex: '0' });
  /** The history whose filters are offered. */
  #filtered: NodeHistory | undefined;
  #source: EventSource = { files: {} };
  #recordingFor: EventSource | undefined;
  #showsFields = false;

  /** `onMove` is called when the learner selects another event. */
  constructor(onMove: () => void, isInFront: () => boolean) {
    this.#isInFront = isInFront;
    this.#onMove = onMove;
    const stepper = (label: string, name: string, move: (navigation: Navigation) => Navigation): HTMLElement =>
      Object.assign(
        button(label, () => this.#move(move), '', name),
        { title: name },
      );
    const toolbar = el(
      'div',
      { class: 'row' },
      stepper('«', 'Previous change', (navigation) => stepToChange(navigation, -1)),
      stepper('‹', 'Previous event', (navigation) => step(navigation, -1)),
      stepper('›', 'Next event', (navigation) => step(navigation, 1)),
      stepper('»', 'Next change', (navigation) => stepToChange(navigation, 1)),
      this.#position,
      this.#back,
      this.#filter,
      this.#fields,
    );
    this.element = el('div', { class: 'events' }, this.#expected, toolbar, this.#list, this.#notes);
    this.#filter.onchange = () =>
      this.#move((navigation) => narrow(navigation, (this.#filter.value as Filter | '') || undefined));
    this.#list.onkeydown = (event) => {
      const by = { ArrowUp: -1, ArrowDown: 1, Home: -Infinity, End: Infinity }[event.key];
      if (by === undefined) return;
      event.preventDefault();
      this.#move((navigation) => step(navigation, by));
    };
    // A hidden list has no height, and loses its scroll position.
    new ResizeObserver(() => {
      const selected = this.#list.querySelector<HTMLElement>('[aria-current]');
      if (selected !== null) this.#list.scrollTop = this.#topFor(selected);
    }).observe(this.#list);
    on('dockChanged', () => this.#markLines(false));
  }

  /** Replaces the run. Without a navigation, the list is empty and says `why`. `reportsMove` calls `onMove`. */
  open(
    navigation: Navigation | undefined,
    source: EventSource,
    { why = 'Recording…', reportsMove = false } = {},
  ): void {
    this.#source = source;
    this.#update(navigation, reportsMove);
    if (navigation === undefined) setText(this.#notes, why);
  }

  focus(): void {
    this.#list.focus({ preventScroll: true });
  }

  /** Moves without calling `onMove`. */
  show(navigation: Navigation): void {
    this.#update(navigation, false);
  }

  #move(move: (navigation: Navigation) => Navigation): void {
    if (this.navigation !== undefined) this.#update(move(this.navigation), true);
  }

  #toggleFields(): void {
    this.#showsFields = !this.#showsFields;
    this.#render();
  }

  #update(navigation: Navigation | undefined, isByLearner: boolean): void {
    this.navigation = navigation;
    this.#render();
    this.#markLines(true);
    if (navigation?.pending) void this.#record(navigation.pending, isByLearner);
    else if (isByLearner) this.#onMove();
  }

  /** One recording at a time: a destination that is chosen meanwhile comes next. */
  async #record(destination: Destination, isByLearner: boolean): Promise<void> {
    const source = this.#source;
    if (this.#recordingFor === source) return;
    this.#recordingFor = source;
    const result = await source.record!(destination).catch(sentenceOf);
    if (this.#recordingFor === source) this.#recordingFor = undefined;
    const { navigation } = this;
    if (source !== this.#source || navigation === undefined) return;
    this.#update(
      typeof result === 'string' ? refuse(navigation, result) : withHistory(navigation, result),
      isByLearner,
    );
  }

  #markLines(reveals: boolean): void {
    // On a small screen, the marks are for when the learner switches to the code.
    if (!this.#isInFront()) return;
    const event = this.navigation?.pending ? undefined : this.navigation && currentEvent(this.navigation);
    markExecuted(event ? writtenLines(event, this.#source.files) : {}, this.#source.files, reveals);
  }

  #render(): void {
    const { at, pending, notice, expected, trail = [] } = this.navigation ?? {};
    const hadFocus = this.#list.contains(document.activeElement) || document.activeElement === this.#back;
    this.#expected.hidden = expected === undefined;
    this.#expected.replaceChildren(el('b', {}, 'Expected '), ...withInlineCode(expected ?? ''));
    this.#back.hidden = trail.length === 0;
    this.#fields.ariaPressed = String(this.#showsFields);
    const notes = pending ? ['Recording…'] : [...(notice ? [asSentence(notice)] : []), ...(at?.history.notes ?? [])];
    setText(this.#notes, notes.join(' '));
    if (at === undefined || pending) {
      setText(this.#position, '');
      this.#list.replaceChildren();
    } else {
      const { history, index } = at;
      setText(this.#position, `Event ${index + 1} of ${history.events.length}`);
      this.#showFilters(history);
      const listed = this.#showsFields ? [index] : listedIndexes(this.navigation!);
      const place = listed.indexOf(index);
      const shown = listed.slice(Math.max(0, place - NEIGHBORS), place + NEIGHBORS + 1);
      const items = shown.map((each) =>
        each === index ? this.#expanded(history.events[each]!) : this.#collapsed(history, each),
      );
      const { scrollTop } = this.#list;
      this.#list.replaceChildren(...items);
      this.#list.scrollTop = this.#showsFields ? scrollTop : this.#topFor(items[shown.indexOf(index)]!);
    }
    if (hadFocus) this.#list.focus({ preventScroll: true });
  }

  #showFilters(history: NodeHistory): void {
    const { filter } = this.navigation!;
    if (history !== this.#filtered) {
      this.#filtered = history;
      const filters = new Set([...filtersOf(history), ...(filter === undefined ? [] : [filter])]);
      const options = [...filters].map((value) => el('option', { value }, value));
      this.#filter.replaceChildren(el('option', { value: '' }, 'All events'), ...options);
    }
    this.#filter.value = filter ?? '';
  }

  /** Centers the selected event, or starts at its title if it is too tall for that. */
  #topFor({ offsetTop, offsetHeight }: HTMLElement): number {
    return offsetTop - Math.max(0, (this.#list.clientHeight - offsetHeight) / 2);
  }

  #collapsed(history: NodeHistory, index: number): HTMLElement {
    const { round, title } = history.events[index]!;
    const summary = changeSummary(history.events[index]!);
    const item = el(
      'li',
      { class: summary === '' ? '' : 'changes' },
      el('span', { class: 'when' }, `r${round}`),
      title,
    );
    if (summary !== '') item.append(el('span', { class: 'change summary' }, summary));
    item.onclick = () => this.#move((navigation) => moveTo(navigation, history, index));
    return item;
  }

  #expanded(event: NodeEvent): HTMLElement {
    const [title, ...details] = eventRows(event);
    const rows = [title!, ...(this.#showsFields ? fieldRows(event) : details)].map((row) => this.#row(row));
    const footer = el('p', { class: 'none' }, asSentence(timeOf(event)), ...this.#lineLinks(event));
    return el('li', { 'aria-current': 'step' }, ...rows, footer);
  }

  #row({ kind, text, jump, path }: Row): HTMLElement {
    const row = el('p', { class: kind }, text);
    if (jump !== undefined) {
      const label = jump.id < 0 ? 'Follow timer' : `Go to ${jump.to}`;
      row.append(
        ' ',
        button(label, () => this.#move((navigation) => goTo(navigation, jump)), 'link'),
      );
    } else if (kind === 'field') {
      const why = (): void => {
        this.#showsFields = false;
        this.#move((navigation) => goToLastChange(navigation, path!));
      };
      row.append(' ', button('Why?', why, 'link', `Why? Go to the event that set ${path}`));
    }
    return row;
  }

  /** Reference code has no editor, so only the learner's files are listed. */
  #lineLinks(event: NodeEvent): (string | Node)[] {
    const lines = writtenLines(event, this.#source.files);
    const openPath = byId('filename').textContent;
    const links = rangesIn(lines[openPath] ?? []).flatMap(([first, last]) => {
      const label = first === last ? String(first) : `${first}–${last}`;
      return [' ', button(label, () => revealLine(first), 'link', `Show line ${label}`)];
    });
    const others = Object.keys(lines).filter((path) => path.startsWith('steps/') && path !== openPath);
    return [
      ...(links.length === 0 ? [] : [' Ran lines', ...links, '.']),
      ...(others.length === 0 ? [] : [` Also ran ${others.map((path) => path.split('/').at(-1)).join(', ')}.`]),
    ];
  }
}

/** The reference solution runs in place of an unwritten gap, whose TODO must not look as if it ran. */
function writtenLines(event: NodeEvent, files: Files): NodeEvent['lines'] {
  const entries = Object.entries(event.lines).map(([path, numbers]): [string, number[]] => {
    const source = files[path] ?? '';
    const unwritten = readGaps(source, lessonAt(path)?.starter ?? source).filter(({ state }) => state === 'unwritten');
    const open = gapsIn(source).filter(({ task }) => unwritten.some((gap) => gap.task === task));
    return [
      path,
      numbers.filter((line) => !open.some(({ from, lines }) => line >= from && line < from + lines.length)),
    ];
  });
  return Object.fromEntries(entries);
}

function rangesIn(numbers: readonly number[]): [first: number, last: number][] {
  const ranges: [number, number][] = [];
  for (const number of numbers.toSorted((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last?.[1] === number - 1) last[1] = number;
    else ranges.push([number, number]);
  }
  return ranges;
}
