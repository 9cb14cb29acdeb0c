import { join, line, plural, textOf, widthOf, type Line } from '../../platform/text/line.ts';
import type { Layout } from './layout.ts';
import type { Shortcut } from '../session/page.ts';
import type { View } from '../session/session.ts';
import { resultPage } from '../pages/result.ts';
import { bindingsOn } from '../actions/shortcuts.ts';
import { actionsIn, isWatching } from '../session/state.ts';
import { menuOf } from '../../terminal/bindings.ts';

const MAX_ENTRIES = 4;

/** The few keys that matter now, as far as they fit in one row. Scrolling and the way out are always among them. */
export function footerLine(view: View, layout: Layout, columns: number, unicode: boolean): Line {
  const page = view.page ?? view.home;
  const { isModal = false } = page;
  const isFocused = isModal || (view.page === undefined && isWatching(view.state));
  const bindings = bindingsOn(view, layout);
  const ordered = [...bindings.filter(isEnter), ...bindings.filter((each) => !isEnter(each))];
  const entries = ordered.flatMap((binding) => {
    const isOwn = page.bindings?.includes(binding) === true;
    if (!isOwn && !isEnter(binding) && binding.isAlwaysListed !== true && (isFocused || binding.keys[0] === page.key))
      return [];
    const style = binding.isHighlighted === true ? 'good' : isOwn && page !== resultPage ? 'plain' : 'dim';
    return menuOf([binding], view.state).map((text) => line(text, style));
  });
  const isEnterBack = entries.some((entry) => textOf(entry) === 'enter back');
  // The next thing and scrolling stay, however narrow the window is.
  const kept = [
    ...(menuOf(ordered.filter(isEnter), view.state).length > 0 ? entries.splice(0, 1) : []),
    ...scrollEntry(layout, unicode, page.bindings?.some(({ keys }) => keys.includes('down')) === true),
  ];
  const hasMenu = page.isExclusive !== true || (page.entries ?? []).length > 0;
  // A low window has no row to point out the experiments.
  const detour = page === resultPage && !isFocused ? actionsIn(view.state)?.detour : undefined;
  const menu = detour === undefined ? '? menu' : `? ${detour.name}, and more`;
  const names = [hasMenu && menu, !isEnterBack && (view.page === undefined ? 'q quit' : 'q back')];
  const last = names.filter((name) => name !== false).map((name) => line(name, 'dim'));
  for (const entry of isModal ? entries : entries.slice(0, MAX_ENTRIES)) {
    if (widthOf(inRow([...kept, entry, ...last])) > columns) break;
    kept.push(entry);
  }
  return inRow([...kept, ...last]);
}

function isEnter({ keys }: Shortcut): boolean {
  return keys[0] === 'return';
}

function scrollEntry({ linesBelow, isPictureBelow, position }: Layout, unicode: boolean, usesArrows: boolean): Line[] {
  if (usesArrows && (linesBelow > 0 || position > 0)) return [line(linesBelow > 0 ? 'pgdn more' : 'pgup back', 'bold')];
  const down = unicode ? '↓' : 'down:';
  if (linesBelow > 0) return [line(`${down} ${plural(linesBelow, 'more line')}`, 'bold')];
  if (isPictureBelow === true) return [line(`${down} picture`, 'bold')];
  return position > 0 ? [line(`${unicode ? '↑' : 'up:'} scroll back`, 'bold')] : [];
}

function inRow(entries: readonly Line[]): Line {
  return join(...entries.flatMap((entry, i) => [line(i === 0 ? ' ' : '  ', 'dim'), entry]));
}
