/** Import: reads an archive or loose step files. */
import { readSentActivity } from '../../../src/learner/model/record/activity-file.ts';
import type { Intake, IntakeApi } from '../shared/protocol.ts';
import { textOfPart } from './late-parts.ts';
import { LATE_WORKERS } from '../shared/late-workers.ts';
import { receive } from './receive.ts';
import { WorkerClient } from './worker-client.ts';
import { asSentence } from '../../../src/platform/text/sentence.ts';

const MAX_UPLOAD_BYTES = 200 * 2 ** 20;
const intake = new WorkerClient<IntakeApi>(() => textOfPart(LATE_WORKERS.intake), 60_000);

export function importFiles(files: readonly File[]): Promise<void> {
  const names = files.map(({ name }) => name).join(', ');
  return receive(`Reading ${names}…`, async () => {
    const found = await readUploads(files, names);
    const { activity, note } = readSentActivity(found.activity);
    return { code: found.files, backups: [], activity, notes: [...found.notes, note ?? []].flat().map(asSentence) };
  });
}

async function readUploads(files: readonly File[], names: string): Promise<Intake> {
  try {
    if (files.reduce((sum, { size }) => sum + size, 0) > MAX_UPLOAD_BYTES) throw new Error('the limit is 200 MB');
    const uploads = await Promise.all(
      files.map(async (file) => ({ name: file.name, bytes: new Uint8Array(await file.arrayBuffer()) })),
    );
    return await intake.call('read', uploads);
  } catch (error) {
    throw new Error(`Cannot import ${names}: ${(error as Error).message}`, { cause: error });
  }
}
