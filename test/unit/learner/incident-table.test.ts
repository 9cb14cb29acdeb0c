import { expect, test } from 'vitest';
import { pageLines } from '../../../src/learner/incidents/pages.ts';
import { textOf } from '../../../src/platform/text/line.ts';

test('a table that is too wide wraps its headings and its first column, and keeps each figure in its row', () => {
  const table = {
    headings: ['Remedy', 'Stale values, averaged over the run'],
    rows: [['h) Cap gossip at half the link', '7.4']],
  };
  expect(pageLines({ title: '', table }, { columns: 40, unicode: true }).map(textOf)).toEqual([
    ' Remedy                    Stale values,',
    '                           averaged over',
    '                                 the run',
    ' h) Cap gossip at half               7.4',
    ' the link',
  ]);
});
