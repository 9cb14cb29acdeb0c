/** The keys of watch mode. Everything else is in its menu. */
import { available, keysOf } from '../../terminal/bindings.ts';
import { keysEntry } from '../pages/help.ts';
import { hintShortcut, notesShortcut } from '../pages/hint.ts';
import { mapShortcut } from '../pages/map.ts';
import type { Layout } from '../screen/layout.ts';
import { playbackShortcuts } from '../screen/picture.ts';
import { pageKey, type Overlay, type Page, type Shortcut } from '../session/page.ts';
import type { WatchState } from '../session/state.ts';
import { showMenu } from './menu.ts';
import { next } from './next.ts';
import { eventsShortcut } from './show-events.ts';
import { view } from './step-actions.ts';

interface Shown {
  readonly state: WatchState;
  readonly home: Page;
  readonly page?: Page | undefined;
  readonly overlay?: Overlay | undefined;
}

type Screen = Omit<Layout, 'linesBelow'>;

/** Stands for any screen with a picture, in the help and the manual. */
const ANY_SCREEN: Screen = { lines: [], position: 0, lastPosition: 0, nextPosition: 0, run: 'standard' };

const close: Shortcut = { ...pageKey(['return'], 'back', (session) => session.show(undefined)), isAlwaysListed: true };

const quit: Shortcut = {
  keys: ['q'],
  aliases: ['escape'],
  help: 'go back, or quit',
  run(session, key) {
    // A page that was only printed cannot be closed.
    if (key === 'q' && (session.page === undefined || session.host.plain)) session.host.quit();
    else session.show(undefined);
  },
};

/** The keys without an overlay. */
export const WATCH_KEYS: readonly Shortcut[] = shortcutsOn({ content: () => [] }, ANY_SCREEN);

/** In the footer's order: a narrow window drops the last ones. Plain mode has no screen. */
function shortcutsOn(page: Page, screen: Screen | undefined): Shortcut[] {
  const keys = keysEntry((isPlain) => shortcutsOn(page, isPlain ? undefined : ANY_SCREEN));
  const menu: Shortcut = { keys: ['?'], help: 'open the menu', run: (session) => showMenu(session, page, keys) };
  const scroll = screen === undefined ? [] : [scrollShortcut(screen)];
  if (page.isExclusive === true) return [menu, ...scroll];
  const playback = screen?.run === undefined ? [] : playbackShortcuts(screen.run);
  return [next, hintShortcut, notesShortcut, eventsShortcut, view, ...playback, mapShortcut, menu, ...scroll, quit];
}

/** The keys that work now, the page's own first. Both the dispatch and the footer use this list. */
export function bindingsOn({ page, home, state, overlay }: Shown, screen: Screen | undefined): Shortcut[] {
  const shown = page ?? home;
  const banner = screen === undefined ? [] : bannerKeys(overlay, shown);
  const isClosable = screen !== undefined && page !== undefined && page.isInFlow !== true && page.isExclusive !== true;
  const own = available([...banner, ...(shown.bindings ?? [])], state);
  // A page that uses the arrow keys can still be scrolled with the others.
  const taken = own.flatMap(keysOf).filter((key) => key !== 'up' && key !== 'down');
  const usual = shortcutsOn(shown, screen).map((each) => (each === next && isClosable ? close : each));
  const others = available([...usual.slice(0, 1), ...(overlay?.keys ?? []), ...usual.slice(1)], state);
  return [...own, ...others.filter(({ keys }) => !keys.some((key) => taken.includes(key)))];
}

/** A banner's keys do what it says, even on a page that has another use for them. */
function bannerKeys(overlay: Overlay | undefined, page: Page): Shortcut[] {
  const banner = overlay?.banner;
  if (banner === undefined) return [];
  const hide: Shortcut = { keys: ['escape'], help: 'hide the banner', run: () => banner.hide() };
  return page.isExclusive === true ? [hide] : [hide, ...banner.keys];
}

/** Space scrolls too, unless there is a run to pause. */
function scrollShortcut({ position, nextPosition, lastPosition, lines, run }: Screen): Shortcut {
  const targets: Readonly<Record<string, number>> = {
    up: position - 1,
    down: position + 1,
    pageup: position - lines.length,
    pagedown: nextPosition,
    home: 0,
    end: lastPosition,
    ...(run === undefined && { space: nextPosition }),
  };
  return {
    keys: ['up', 'down'],
    aliases: Object.keys(targets).slice(2),
    help: 'scroll',
    keepsNotice: true,
    run: (session, key) => session.scrollTo(Math.max(0, Math.min(targets[key]!, lastPosition))),
  };
}
