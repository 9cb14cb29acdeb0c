/** Uses a release's commands as a learner and an instructor would, and returns what they store. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strToU8 } from 'fflate';
import type { Files } from '../../../../test/stored/archives.ts';
import {
  ANSWER,
  ATTEMPT,
  FIRST_STEP,
  HALF_DONE,
  LEARNER,
  ROOM_SECRET,
  SECOND_STEP,
  THIRD_STEP,
} from '../../../../test/stored/work.ts';
import { ROOT_PLACEHOLDER, WRONG_ANSWER } from '../../../../test/stored/work.ts';
import { ReleaseCopy } from './release-copy.ts';

const inWorkshop = (...names: string[]): string[] => names.map((name) => `.workshop/${name}`);

export async function recordFolder(copy: ReleaseCopy): Promise<Files> {
  // A failing simulation leaves a scenario file.
  copy.save(FIRST_STEP, WRONG_ANSWER);
  copy.run('step', '1');
  copy.save(FIRST_STEP, ANSWER);
  copy.save(SECOND_STEP, ATTEMPT);
  const watch = copy.terminal('start');
  await watch.press('', /Step 2\b.*failing/);
  await watch.close();
  copy.run('hint', '2');
  copy.run('catch-up', '3');
  copy.save(THIRD_STEP, HALF_DONE);
  copy.run('step', '3');
  copy.run('list');
  const incident = copy.terminal('incident 1');
  await incident.press('', /Bad routes/);
  await incident.press('\r', /Dashboard/);
  await incident.press('h', /Hint 1/);
  await incident.close();
  const stores = inWorkshop('state.json', 'backups', 'replays', 'list.json', 'record.json', 'copy-id');
  return copy.collect(FIRST_STEP, SECOND_STEP, THIRD_STEP, 'steps/submission.json', ...stores);
}

/** Call this after `recordFolder`. */
export function recordSubmission(copy: ReleaseCopy): Uint8Array {
  copy.run('hand-in', 'zoe');
  return readFileSync(join(copy.root, 'zoe.zip'));
}

/** Call this after `recordSubmission`. */
export function recordReport(copy: ReleaseCopy): Files {
  const report = copy.run('grade', 'zoe.zip', '--json', '--shard', '1/1', '--steps', '1-3');
  return { 'report.json': strToU8(report.replaceAll(copy.root, ROOT_PLACEHOLDER)) };
}

/** Of the student edition's recordings, only the one of step 03's own run is kept. */
export function recordCourse(copy: ReleaseCopy): Files {
  copy.run('publish', '../students', '--solutions', '1');
  const edition = new ReleaseCopy(join(copy.root, '..', 'students'));
  const files = Object.entries(edition.collect('edition')).filter(([name]) => !/demos\/(?!03-)/.test(name));
  return { ...copy.collect('course.json'), ...Object.fromEntries(files) };
}

/** A class with one poll, and a learner in the same folder who joins it. */
export async function recordRoom(copy: ReleaseCopy): Promise<Files> {
  const room = copy.terminal(`room --host 127.0.0.1 --port 7946 --secret ${ROOM_SECRET}`);
  await room.press('', /Started a new class/);
  const watch = copy.terminal('start 3 --no-open');
  await watch.press('', /Step 3\b.*failing/);
  await watch.choose('?', 'Join a class', /code/i);
  await watch.press(`127.0.0.1 ${ROOM_SECRET}\r`, /name/i);
  await watch.press(`${LEARNER}\r`, /You have joined/);
  await room.press('g', /How often/);
  await watch.press('', /Class poll/);
  await watch.press('2', /You voted/);
  await watch.close();
  await room.close();
  const files = copy.collect(...inWorkshop('room.json', 'summaries', 'class-polls.json'));
  const [joined] = inWorkshop('joined.json') as [string];
  files[joined] = strToU8(copy.read(joined).replace(copy.root, ROOT_PLACEHOLDER));
  return files;
}
