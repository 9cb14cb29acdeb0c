import { expect, test } from 'vitest';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import type { Recording } from '../../../../src/recording/recording.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { plainLines } from '../../../../src/terminal-viewer/plain.ts';

test('a run that arrives in pieces is the same as one that arrives whole', async () => {
  const { request } = runForArguments(['7', '--rounds', '25'], 'solutions');
  const pieces: Recording[] = [];
  const { film } = await record(request, undefined, undefined, (piece) => pieces.push(piece));
  expect(pieces[0]).toMatchObject({ isGrowing: true });
  expect(film!.isGrowing).toBeUndefined();
  expect(plainLines(film!)).toEqual(plainLines((await record(request)).film!));
});
