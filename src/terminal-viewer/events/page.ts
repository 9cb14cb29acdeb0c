/** The keys of the terminal's event page. */
import {
  currentEvent,
  goBack,
  goTo,
  goToLastChange,
  narrow,
  step,
  stepHistory,
  stepRound,
  stepToChange,
  type Navigation,
} from '../../playback/events/navigation.ts';
import { searchFilters, type Filter } from '../../playback/events/filter.ts';
import { bindingFor, type Binding } from '../../terminal/bindings.ts';
import { pressInHelp } from '../panels/help.ts';
import { eventRows, fieldRows, type Row } from '../../playback/events/rows.ts';

export interface EventPage {
  readonly navigation: Navigation;
  /** The size of the cluster, if its other nodes can be opened. */
  readonly nodes?: number | undefined;
  /** The selected row. Until the learner selects one, Enter follows the event's first link. */
  readonly cursor?: number | undefined;
  readonly showsFields?: boolean;
  readonly helpPage?: number | undefined;
  /** Present while the learner chooses a filter: what they typed, and how many suggestions they passed over. */
  readonly search?: { readonly text: string; readonly skipped: number } | undefined;
}

/** A key returns undefined to leave the page. */
type EventKey = Binding<EventPage, EventPage, EventPage | undefined>;

/** In menu order. */
export const EVENT_KEYS: readonly EventKey[] = [
  {
    keys: ['left', 'right'],
    help: 'previous or next event',
    label: () => 'event',
    run: (page, key) => move(page, step(page.navigation, key === 'right' ? 1 : -1)),
  },
  { keys: ['return'], help: "follow the line's message or timer", label: followLabel, run: follow },
  {
    keys: ['b'],
    help: 'go back to where you followed it from',
    label: ({ navigation }) => (navigation.trail.length > 0 ? 'return' : undefined),
    run: (page) => move(page, goBack(page.navigation)),
  },
  {
    keys: ['f'],
    help: 'show all fields; enter goes to the event that set one',
    label: ({ showsFields }) => (showsFields ? 'events' : 'fields'),
    run: (page) => ({ ...page, showsFields: !page.showsFields, cursor: undefined }),
  },
  {
    keys: ['/'],
    help: 'show only one field, peer or message type; again to show all',
    label: ({ navigation }) => (navigation.filter === undefined ? 'filter' : 'show all'),
    run: toggleFilter,
  },
  { keys: ['up', 'down'], help: 'select a line, and show all of it', label: () => 'line', run: moveCursor },
  {
    keys: ['tab'],
    aliases: ['shift-tab'],
    help: 'next node',
    label: ({ navigation }) => (navigation.canRecord || navigation.histories.length > 1 ? 'node' : undefined),
    run: (page, key) => move(page, nextNode(page.navigation, page.nodes, key === 'tab' ? 1 : -1)),
  },
  {
    keys: ['p', 'n'],
    help: 'previous or next change, of the selected field if there is one',
    label: () => 'change',
    run: (page, key) => goToChange(page, key === 'n' ? 1 : -1),
  },
  {
    keys: ['[', ']'],
    aliases: ['pageup', 'pagedown'],
    help: 'previous or next round',
    label: () => 'round',
    run: (page, key) => move(page, stepRound(page.navigation, key === ']' || key === 'pagedown' ? 1 : -1)),
  },
  {
    keys: ['home', 'end'],
    help: 'first or last event',
    run: (page, key) => move(page, step(page.navigation, key === 'end' ? Infinity : -Infinity)),
  },
  {
    keys: ['?'],
    help: 'show the keys',
    label: () => 'help',
    run: (page) => ({ ...page, helpPage: 0 }),
  },
  { keys: ['q'], aliases: ['e', 'escape'], help: 'leave the events', label: () => 'back', run: () => undefined },
];

export function rowsOf({ navigation, showsFields }: EventPage): Row[] {
  const event = currentEvent(navigation);
  if (event === undefined) return [];
  const [title, ...details] = eventRows(event);
  const notes = navigation.at!.history.notes.map((text): Row => ({ kind: 'none', text }));
  return [title!, ...(showsFields ? fieldRows(event) : details), ...notes];
}

/** The row that Enter acts on. */
function activeRow(page: EventPage): Row | undefined {
  const rows = rowsOf(page);
  return page.cursor === undefined ? rows.find(({ jump }) => jump !== undefined) : rows[page.cursor];
}

/** Returns undefined when the learner leaves the page. */
export function pressInEvents(page: EventPage, key: string): EventPage | undefined {
  if (page.helpPage !== undefined) return { ...page, helpPage: pressInHelp(page.helpPage, key) };
  if (page.search !== undefined) return pressInSearch(page, key);
  const calm = { ...page, navigation: { ...page.navigation, notice: undefined } };
  const binding = bindingFor(EVENT_KEYS, key, calm);
  return binding === undefined ? calm : binding.run(calm, key);
}

function toggleFilter(page: EventPage): EventPage {
  if (page.navigation.filter === undefined) return { ...page, search: { text: '', skipped: 0 } };
  return { ...page, navigation: narrow(page.navigation, undefined) };
}

function moveCursor(page: EventPage, key: string): EventPage {
  const cursor = (page.cursor ?? 0) + (key === 'down' ? 1 : -1);
  return { ...page, cursor: Math.max(0, Math.min(rowsOf(page).length - 1, cursor)) };
}

function followLabel(page: EventPage): string | undefined {
  const { jump, kind } = activeRow(page) ?? {};
  if (jump === undefined) return kind === 'field' ? 'last change' : undefined;
  return jump.id < 0 ? 'follow timer' : `${jump.to} ${jump.node}`;
}

/** The filters that match the search, starting with the one that Enter applies. */
export function suggestionsOf({ navigation: { at }, search }: EventPage): Filter[] {
  if (at === undefined || search === undefined) return [];
  const found = searchFilters(at.history, search.text);
  const first = search.skipped % Math.max(1, found.length);
  return [...found.slice(first), ...found.slice(0, first)];
}

function pressInSearch(page: EventPage, key: string): EventPage {
  const { text, skipped } = page.search!;
  const withText = (typed: string): EventPage => ({ ...page, search: { text: typed, skipped: 0 } });
  if (key === 'escape') return { ...page, search: undefined };
  if (key === 'return') {
    return {
      ...page,
      search: undefined,
      cursor: undefined,
      navigation: narrow(page.navigation, suggestionsOf(page)[0]),
    };
  }
  if (['tab', 'right', 'down'].includes(key)) return { ...page, search: { text, skipped: skipped + 1 } };
  if (['shift-tab', 'left', 'up'].includes(key)) return { ...page, search: { text, skipped: skipped - 1 } };
  // Terminals send either of these for Backspace.
  if (key === '\x7f' || key === '\b') return withText(text.slice(0, -1));
  if (key === 'space') return withText(`${text} `);
  return key.length === 1 ? withText(text + key) : page;
}

function follow(page: EventPage): EventPage {
  const { jump, kind, path } = activeRow(page) ?? {};
  if (jump !== undefined) return { ...page, navigation: goTo(page.navigation, jump), cursor: undefined };
  if (kind !== 'field') return page;
  return selectPath({ ...page, navigation: goToLastChange(page.navigation, path!), showsFields: false }, path);
}

function goToChange(page: EventPage, direction: 1 | -1): EventPage {
  const path = page.cursor === undefined ? undefined : rowsOf(page)[page.cursor]?.path;
  return selectPath({ ...page, navigation: stepToChange(page.navigation, direction, path) }, path);
}

function selectPath(page: EventPage, path: string | undefined): EventPage {
  const rows = path === undefined ? [] : rowsOf(page);
  const exact = rows.findIndex((row) => row.path === path);
  const near = rows.findIndex(
    (row) => row.path !== undefined && (row.path.startsWith(path!) || path!.startsWith(row.path)),
  );
  const index = exact === -1 ? near : exact;
  return { ...page, cursor: index === -1 ? undefined : index };
}

/** The list of fields keeps its place, so that one can be watched from event to event. */
function move(page: EventPage, navigation: Navigation): EventPage {
  const last = rowsOf({ ...page, navigation }).length - 1;
  const cursor = page.showsFields && page.cursor !== undefined ? Math.min(last, page.cursor) : undefined;
  return { ...page, navigation, cursor };
}

function nextNode(navigation: Navigation, nodes: number | undefined, direction: 1 | -1): Navigation {
  const { at, pending } = navigation;
  if (nodes === undefined || at === undefined) return stepHistory(navigation, direction);
  const node = ((pending ?? at.history).node + direction + nodes) % nodes;
  return goTo(navigation, { node, round: currentEvent(navigation)!.round });
}
