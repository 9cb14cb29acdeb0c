import { available, helpLines, nameOf } from '../../terminal/bindings.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { textBlock } from '../screen/layout.ts';
import type { Entry, Shortcut, Viewport } from '../session/page.ts';
import { CHARSET_HELP } from '../../terminal/colour.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';

const INTRODUCTION = 'Save the file to run its tests and see what your code does.';
const BACKUPS =
  'Catch-up and reset back up your files to .workshop/backups first. ' +
  'Run `node rumor undo` to restore the latest backup.';

/** Lists the keys that `shortcuts` returns, so a new one needs no text here. */
export function keysEntry(shortcuts: (isPlain: boolean) => readonly Shortcut[]): Entry {
  return {
    name: ENTRIES.keys,
    run: (session) =>
      session.show({
        content: (state, viewport) => [textBlock(pageLines(available(shortcuts(viewport.plain), state), viewport))],
      }),
  };
}

function pageLines(shortcuts: readonly Shortcut[], { columns, plain, compact }: Viewport): Line[] {
  const blank = compact ? [] : [[]];
  // A screen reader would read across two columns.
  const keys = plain
    ? shortcuts.map((each) => line(`  ${nameOf(each)}  ${each.plainHelp ?? each.help}`))
    : helpLines(shortcuts, columns);
  const control = plain ? 'Ctrl-C always quits.' : 'Ctrl-C always quits, and Ctrl-L repaints the screen.';
  return [
    line(`  ${INTRODUCTION}`),
    ...blank,
    ...keys,
    ...blank,
    line(`  ${BACKUPS}`),
    line(`  ${control}`),
    line(`  ${CHARSET_HELP}`),
  ];
}
