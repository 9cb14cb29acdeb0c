/** Import: reads one learner's files with the grader's intake, so that both accept the same submissions. */
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { looksLikeArchive, archiveEntries, findPeople, type Source, type Submission } from '../../grading/intake.ts';
import { activityInArchive } from '../../../src/learner/model/record/activity-file.ts';
import type { Intake, IntakeApi, Upload } from '../shared/protocol.ts';
import { serve } from './serve.ts';

/** Matches code and data below `steps/`, wherever that folder is. */
const IN_STEPS = /(?:^|\/)(steps(?:\/[^./][^/]*)+\.(?:[cm]?[jt]s|json))$/;

serve<IntakeApi>({
  read(uploads) {
    const source = sourceOf(uploads);
    const all = [...findPeople(source)].map(({ read }) => read());
    const [submission, another] = all.filter(({ files }) => files.size > 0);
    if (another !== undefined) {
      throw new Error(`it has the work of several people, such as ${submission!.name} and ${another.name}`);
    }
    if (submission === undefined) throw new Error(all[0]?.problem ?? unreadIn(all[0])[0] ?? 'it has no step files');
    const { entries } = source.open();
    return { ...intakeOf(submission), activity: activityInArchive(entries) };
  },
});

/** One archive, or else a folder with the uploaded files. */
function sourceOf(uploads: readonly Upload[]): Source {
  const entries = uploads.map(({ name, bytes }): Entry => ({
    name,
    kind: 'file',
    inCodePage: false,
    bytes: () => new Uint8Array(bytes),
  }));
  const archive = entries.length === 1 ? entries.find(looksLikeArchive) : undefined;
  const name = archive?.name ?? 'upload';
  return {
    name,
    pathOf: (inside) => [name, ...inside].join('/'),
    open: () => ({ isFolder: !archive, entries: archive ? archiveEntries(name, archive.bytes(Infinity)) : entries }),
  };
}

function intakeOf(submission: Submission): Pick<Intake, 'files' | 'notes'> {
  const { record, note, others = [] } = submission;
  const files: Record<string, Intake['files'][string]> = {};
  const skipped: string[] = [];
  for (const { path, helper } of others) {
    const inSteps = IN_STEPS.exec(path)?.[1];
    if (inSteps !== undefined && helper !== undefined) files[inSteps] = { source: helper };
    else skipped.push(path);
  }
  for (const [name, source] of submission.files) files[`steps/${name}`] = { ...record?.get(name), source };
  const notes = [note ?? [], unreadIn(submission)].flat();
  if (skipped.length > 0) notes.push(`not imported: ${skipped.join(', ')}`);
  return { files, notes };
}

function unreadIn(submission: Submission | undefined): string[] {
  return [...(submission?.unread ?? [])].map(([name, why]) => `${name} ${why}`);
}
