import { describe, expect, test } from 'vitest';
import { textOf, widthOf } from '../../../src/platform/text/line.ts';
import { whyLines } from '../../../src/view/explain-belief.ts';
import { drawFrame } from '../../../src/terminal-viewer/layout/frame.ts';
import { drawViewer } from '../../../src/terminal-viewer/playing/show.ts';
import { frameContext } from '../../../src/terminal-viewer/panels/context.ts';
import { openViewer, type Viewer } from '../../../src/terminal-viewer/playing/viewer.ts';
import { filmOf } from './films.ts';
import { press } from '../../../src/terminal-viewer/playing/viewer-keys.ts';

const SIZES = [
  { columns: 60, rows: 8 },
  { columns: 81, rows: 10 },
  { columns: 117, rows: 12 },
  { columns: 80, rows: 24 },
  { columns: 200, rows: 50 },
];
const lossy = filmOf('detection', { loss: 0.25 });
const recordings = [filmOf('push'), filmOf('merge'), filmOf('decay'), lossy, filmOf('detection', { nodes: 160 })];

describe.each(SIZES)('at $columns by $rows', (size) => {
  function screenOf(viewer: Viewer): string {
    const lines = drawViewer(viewer, size, true);
    expect(lines.length).toBeLessThan(size.rows);
    expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(size.columns);
    return lines.map(textOf).join('\n');
  }

  test('a grid keeps its legend, with and without a selected node', () => {
    for (const recording of recordings) {
      for (const mark of [undefined, 5]) {
        const screen = screenOf(openViewer(recording, { round: 6, mark, canRerun: true }));
        const { legend } = frameContext(recording, 6, size, { unicode: true, mark }).glyphs;
        // In the narrowest window, the symbol of unaffected nodes gives way to the others.
        const needed = legend.filter(({ count, style }) => count > 0 && (style !== 'dim' || size.columns >= 80));
        for (const { text, meaning } of needed) {
          expect(screen).toContain(`${text} ${meaning}`);
        }
        if (size.rows >= 10) expect(screen).toContain('q quit');
      }
    }
  });

  test('"why" explains the belief in the status line, and scrolling down shows every row', () => {
    for (const mark of [2, 5, 9, 12]) {
      let viewer = openViewer(lossy, { round: 10, mark, canRerun: true });
      const [, peer] = /considers node (\d+) dead/.exec(screenOf(viewer))!;
      viewer = press(viewer, 'y', size);
      let seen = screenOf(viewer);
      expect(seen).toContain(`know that ${peer} is dead`);
      const rows = whyLines(lossy, 10, mark, size.columns - 1, true).map(textOf);
      for (const row of rows) {
        expect(seen).toContain(row.slice(0, size.columns - 1));
        viewer = press(viewer, 'down', size);
        seen += screenOf(viewer);
      }
    }
  });

  test.runIf(size.rows >= 10)('a real cluster shows all of its eight nodes', () => {
    const cluster = {
      ...filmOf('detection', { nodes: 8, faults: [{ type: 'crash', node: 3, at: 2 }] }),
      cluster: { paused: [] },
    };
    const options = {
      unicode: true,
      brief: true,
      mark: 0,
      caption: { text: 'Node 3 was killed.', isCurrent: true },
      keys: ['q quit'],
    };
    const screen = drawFrame(cluster, 12, size, options).map(textOf).join('\n');
    expect(screen.match(/node \d +(DOWN|up,? +dead: 3)/g)).toHaveLength(8);
  });
});
