import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { classifyMissingName } from '../../../../src/host/failure/failure.ts';
import { adviceOnMissing } from '../../../../src/course/source/lost-import.ts';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { WORKSHOP, filesOnDisk } from '../../../../src/course/source/files-on-disk.ts';

const lostImport = (message: string, file?: string) => adviceOnMissing(WORKSHOP, classifyMissingName(message), file);
const lostMethod = (message: string, root: string) => adviceOnMissing(filesOnDisk(root), classifyMissingName(message));

test("Safari's wording gets the same advice", () => {
  expect(lostImport("ReferenceError: Can't find variable: selectPeers", '02-push/push.ts')[0]).toContain('Add it back');
});

test('a name that the starter imported is told with its import', () => {
  expect(lostImport('ReferenceError: selectPeers is not defined', 'steps/02-push/push.ts')).toEqual([
    "Your editor may have removed this import on save. Add it back: import { selectPeers } from '../01-peer-selection/select-peers.ts';",
  ]);
  expect(lostImport("handle({ type: 'round' }) threw ReferenceError: createPushNode is not defined", '03-merge/merge.ts')[0]).toContain('createNode as createPushNode');
});

test('a name that was never imported is not', () => {
  expect(lostImport('ReferenceError: selectPeer is not defined', 'steps/02-push/push.ts')).toEqual([]);
  expect(lostImport('TypeError: selectPeers is not a function', 'steps/02-push/push.ts')).toEqual([]);
  expect(lostImport('ReferenceError: selectPeers is not defined', undefined)).toEqual([]);
});

test('a method that a rewritten step lacks is named with that step', () => {
  const root = temporaryFolder();
  for (const folder of ['steps', 'solutions']) cpSync(join(ROOT, 'solutions'), join(root, folder), { recursive: true });
  const message = 'TypeError: this.detector.welcome is not a function';
  expect(lostMethod(message, root)).toEqual([]);
  writeFileSync(join(root, 'steps/05-failure-detection/failure-detection.ts'), 'export interface Detector {\n  welcome(peer: number): void;\n}');
  expect(lostMethod(message, root)).toEqual([expect.stringMatching(/^Your step 05 has no `welcome`.*node rumor undo/)]);
  expect(lostMethod('TypeError: peers.shuffle is not a function', root)).toEqual([]);
});
