/** The URL fragment: `home`, a step number or an article's folder, optionally followed by a section or a run. */
import type { PlayCommand } from '../../src/canvas/model/play-command.ts';

export const WELCOME = 'home';

/** WebKit throws after 100 history changes in 10 seconds, or 30 in older versions. Dragging a slider makes more. */
const BURST = { changes: 50, milliseconds: 30_000 };
const RETRY_MS = 1000;

let recentChanges = 0;
let pending: { state: object; url: string; from: string } | undefined;

export interface LinkedRun extends PlayCommand {
  readonly view?: string | undefined;
}

export function currentRoute(): { page: string; run?: LinkedRun; section?: string | undefined } {
  const [page = '', ...query] = location.hash.slice(1).split('?');
  const parameters = new URLSearchParams(query.join('?'));
  const args = parameters.get('play');
  if (args === null) return { page, section: parameters.get('section') ?? undefined };
  return { page, run: { args, file: parameters.get('file') ?? undefined, view: parameters.get('view') ?? undefined } };
}

/** The address of the current page with this run in its simulation. */
export function linkTo({ args, file, view }: LinkedRun): string {
  const parameters = new URLSearchParams({ play: args });
  if (file !== undefined) parameters.set('file', file);
  if (view !== undefined) parameters.set('view', view);
  return new URL(`#${currentRoute().page}?${parameters.toString().replaceAll('%40', '@')}`, location.href).href;
}

/** The state of the current history entry. WebKit carries it over to an address that replaces the entry. */
export function historyState(): object | null {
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
