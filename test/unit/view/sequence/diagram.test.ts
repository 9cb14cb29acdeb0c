import { expect, test } from 'vitest';
import { textOf } from '../../../../src/platform/text/line.ts';
import { drawSequence, type Row } from '../../../../src/view/sequence/diagram.ts';

function drawn(nodes: readonly number[], rows: readonly Row[], width?: number): string[] {
  return drawSequence({ nodes, rows }, width).map(textOf);
}

test('draws full arrows for delivered messages and partial ones for the rest, in both directions', () => {
  const arrows = (['arrives', 'lost', 'leaves', 'comes'] as const).flatMap((fate): Row[] => [
    { round: 1, from: 0, to: 2, text: 'ping', fate },
    { round: 1, from: 2, to: 0, text: 'ping', fate },
  ]);
  expect(drawn([0, 1, 2], arrows, 40)).toEqual([
    '         node 0    node 1    node 2',
    'round 1  |------ ping ------>|',
    '         |<------ ping ------|',
    '         |-- to 2: ping --X  |',
    '         |  X-- to 0: ping --|',
    '         |-- to 2: ping ...  |',
    '         |  ... to 0: ping --|',
    '         |... from 0: ping ->|',
    '         |<- from 2: ping ...|',
  ]);
});

test('a round is named once, and nothing is drawn below a node that has crashed', () => {
  const rows: Row[] = [
    { round: 1, node: 1, text: '# crashes', ends: true },
    { round: 1, node: 0, text: '* its timer goes off' },
    { round: 2, node: 0, text: '* 1 is dead' },
  ];
  expect(drawn([0, 1], rows).map((row) => row.trimEnd())).toEqual([
    '         node 0                        node 1',
    'round 1  |                             # crashes',
    '         * its timer goes off',
    'round 2  * 1 is dead',
  ]);
});

test('user text is printable, and gets rows of its own instead of being cut', () => {
  const value = 'a\u001b[2Jb\n\u{1F600} and a great deal more than there is room for';
  const [, ...lines] = drawn(
    [0, 1, 2],
    [
      { round: 1, from: 0, to: 1, text: value, fate: 'arrives' },
      { round: 1, node: 1, text: value },
    ],
  );
  expect(lines).toEqual([
    'round 1  | a?[2Jb ? and a great deal more than there is room for',
    '         |--------------------->|                      |',
    '         |                      a?[2Jb ? and a great deal more than there is',
    '         |                        room for             |',
  ]);
});

test('keeps non-ASCII letters in a UTF-8 terminal, and aligns wide ones', () => {
  const rowsWith = (text: string): Row[] => [
    { round: 1, from: 0, to: 1, text, fate: 'arrives' },
    { round: 1, from: 1, to: 0, text, fate: 'lost' },
    { round: 1, node: 0, text },
  ];
  const lines = drawSequence({ nodes: [0, 1], rows: rowsWith('Grüße世界\u001b') }, 80, true).map(textOf);
  expect(lines).toEqual(drawn([0, 1], rowsWith('123456789?')).map((row) => row.replace('123456789', 'Grüße世界')));
});
