import { join, line, plural, widthOf, type Line } from '../../../terminal/line.ts';
import type { Layout } from './layout.ts';
import type { View } from '../session/session.ts';
import { bindingsOn } from '../actions/shortcuts.ts';
import { menuOf } from '../../../terminal/bindings.ts';

/** The keys that fit in one row. Scrolling and the way out are always among them. */
export function menuLine(view: View, layout: Layout, columns: number, unicode: boolean): Line {
  const page = view.page ?? view.home;
  const { isModal = false } = page;
  const entries = bindingsOn(page, view.state, layout).flatMap((binding) => {
    const isOwn = page.bindings?.includes(binding) === true;
    if (!isOwn && binding.isAlwaysListed !== true && (isModal || binding.keys[0] === page.key)) return [];
    const style = binding.isHighlighted === true ? 'good' : isOwn ? 'plain' : 'dim';
    return menuOf([binding], view.state).map((text) => line(text, style));
  });
  const kept = scrollEntry(layout, unicode);
  const last = [
    ...(isModal ? [] : [line('? help', 'dim')]),
    line(view.page === undefined ? 'q quit' : 'q back', 'dim'),
  ];
  for (const entry of entries) {
    if (widthOf(inRow([...kept, entry, ...last])) > columns) break;
    kept.push(entry);
  }
  return inRow([...kept, ...last]);
}

function scrollEntry({ linesBelow, position }: Layout, unicode: boolean): Line[] {
  if (linesBelow > 0) return [line(`${unicode ? '↓' : 'down:'} ${plural(linesBelow, 'more line')}`, 'bold')];
  return position > 0 ? [line(`${unicode ? '↑' : 'up:'} scroll back`, 'bold')] : [];
}

function inRow(entries: readonly Line[]): Line {
  return join(...entries.flatMap((entry, i) => [line(i === 0 ? ' ' : '  ', 'dim'), entry]));
}
