/** What the step tests import from `src/course/scenario/save-replay.ts`. */
import type * as SaveReplay from '../../src/course/scenario/save-replay.ts';
import { checksum } from '../checksum.ts';
import { replaceFile } from '../worker/files.ts';

export const saveReplay: typeof SaveReplay.saveReplay = (step, text) => {
  const name = `.workshop/replays/${step.folder}-${checksum(text)}.json`;
  replaceFile(name, text);
  return name;
};
