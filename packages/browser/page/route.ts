/** The URL fragment: `home`, a step number or an article's folder, optionally followed by a place within that page. */
import type { PlayCommand } from './simulation/play-command.ts';

export const WELCOME = 'home';

/** WebKit throws after 100 history changes in 10 seconds, or 30 in older versions. Dragging a slider makes more. */
const BURST = { changes: 50, milliseconds: 30_000 };
const RETRY_MS = 1000;

let recentChanges = 0;
let pending: { state: object; url: string; from: string } | undefined;

export interface LinkedRun extends PlayCommand {
  readonly view?: string | undefined;
}

export interface Route {
  readonly page: string;
  readonly run?: LinkedRun;
  readonly section?: string | undefined;
  /** The name of a screen of the tour, and the reader's guess or setting for it. */
  readonly screen?: string | undefined;
  readonly choice?: string | undefined;
  /** An incident's variant, as it was typed. */
  readonly variant?: string | undefined;
  readonly showsWalkthrough?: boolean;
  readonly skipsOpening?: boolean;
}

export function currentRoute(): Route {
  const [page = '', ...query] = location.hash.slice(1).split('?');
  const parameters = new URLSearchParams(query.join('?'));
  const { play: args, file, view, section, watch: screen, choice, variant } = Object.fromEntries(parameters);
  if (args !== undefined) return { page, run: { args, file, view }, variant };
  return {
    page,
    section,
    screen,
    choice,
    variant,
    showsWalkthrough: parameters.has('walkthrough'),
    skipsOpening: parameters.has('task'),
  };
}

export function linkToTour(step: number, screen?: string): string {
  return `#${step}?watch${screen === undefined ? '' : `=${screen}`}`;
}

export function linkToTask(step: number): string {
  return `#${step}?task`;
}

/** The address of the current page with this run in its simulation. */
export function linkTo({ args, file, view }: LinkedRun): string {
  const parameters = new URLSearchParams({ play: args });
  if (file !== undefined) parameters.set('file', file);
  if (view !== undefined) parameters.set('view', view);
  const { page, variant } = currentRoute();
  if (variant !== undefined) parameters.set('variant', variant);
  return new URL(`#${page}?${parameters.toString().replaceAll('%40', '@')}`, location.href).href;
}

/** The state of the current history entry. WebKit carries it over to an address that replaces the entry. */
export function historyState(): object | null {
  if (pending?.from === location.href) return pending.state;
  const state = history.state as { url?: string } | null;
  return state?.url === location.href ? state : null;
}

/** Adds to the state of the current history entry, and can change its address. After a burst, changes are batched. */
export function updateHistory(change: object, url?: string): void {
  const isScheduled = pending !== undefined;
  const from = location.href;
  const before = pending?.from === from ? pending : { state: historyState(), url: from };
  const state = { ...before.state, ...change };
  if (JSON.stringify(state) === JSON.stringify(before.state) && (url ?? before.url) === before.url) return;
  pending = { state, url: url ?? before.url, from };
  if (isScheduled) return;
  if (recentChanges < BURST.changes) writeHistory();
  else setTimeout(writeHistory, RETRY_MS);
}

function writeHistory(): void {
  const { state, url, from } = pending!;
  pending = undefined;
  if (from !== location.href) return;
  history.replaceState({ ...state, url }, '', url);
  recentChanges++;
  setTimeout(() => recentChanges--, BURST.milliseconds);
}

export function isServedByRoom(): boolean {
  return location.pathname === '/workshop';
}
