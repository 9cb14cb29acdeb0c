import { helpLines, nameOf } from '../../terminal/bindings.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { textBlock } from '../screen/layout.ts';
import type { Shortcut, Viewport } from '../session/page.ts';
import type { WatchState } from '../session/state.ts';
import { CHARSET_HELP } from '../../terminal/colour.ts';

const INTRODUCTION = 'Save the file to run its tests and see what your code does.';
const BACKUPS =
  'Catch-up and reset back up your files to .workshop/backups first. ' +
  'Run `node rumor undo` to restore the latest backup.';

/** Lists the shortcuts that `available` returns, so a new one needs no entry here. */
export function helpShortcut(available: (state: WatchState, isPlain: boolean) => readonly Shortcut[]): Shortcut {
  return {
    keys: ['?'],
    help: 'show the keys',
    run(session) {
      session.show({
        key: '?',
        content: (state, viewport) => [textBlock(pageLines(available(state, viewport.plain), viewport))],
      });
    },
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
