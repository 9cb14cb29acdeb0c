/** Decides which submissions with similar names come from one learner, by the identity that each zip records. */
import { readRecord, RECORD_FILE, type Learner } from '../../../src/course/content/submission-record.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { MOST_OF_A_PERSON } from '../archives/limits.ts';
import { zipEntries } from '../../../src/platform/archives/zip.ts';
import { ownerKey, sharedFolder } from './group-by-name.ts';
import type { Part } from './part.ts';
import type { Person } from './person.ts';
import { decode } from '../../../src/platform/text/encoding.ts';

export interface Upload {
  readonly part: Part;
  readonly person: Person;
}

/** The identity in a zip from `hand-in` or Download, or in the folder that it was extracted to. */
export function learnerOf(content: Part['content']): Learner | undefined {
  try {
    const record = recordOf(content);
    return record && readRecord(decode(record.bytes(MOST_OF_A_PERSON)))?.learner;
  } catch {
    // Reading the submission reports what is wrong with it.
    return undefined;
  }
}

function recordOf(content: Part['content']): Entry | undefined {
  if ('files' in content) return content.other?.([content.files[0]?.root, RECORD_FILE].filter(Boolean).join('/'));
  if (!('archive' in content) || content.archive.kind !== 'file') return undefined;
  return zipEntries(content.archive.bytes(MOST_OF_A_PERSON)).find(({ name }) => name === `steps/${RECORD_FILE}`);
}

/** Labels `homework.zip` with the name that it records. A number, such as `007.zip`, may be the instructor's choice. */
export function withRecordedName(part: Part): Part {
  const [label, ...more] = part.label;
  const isAnonymous =
    label !== undefined && more.length === 0 && ownerKey([label]) === undefined && !/^\d+$/.test(label);
  const name = isAnonymous ? learnerOf(part.content)?.name.replaceAll(/[\\/]/g, '-') : undefined;
  return name ? { ...part, label: [name] } : part;
}

/** The learner's own folder, if all these uploads are in it. */
export function ownFolderOf(uploads: readonly Upload[]): readonly string[] | undefined {
  const folder = sharedFolder(uploads.map(({ person }) => person.label));
  const path = sharedFolder(uploads.map(({ part }) => part.inside.split('/'))) ?? [];
  const isOwn = folder !== undefined && ownerKey(folder) === ownerKey(uploads[0]!.part.label);
  return isOwn && path.includes(folder.at(-1)!) ? folder : undefined;
}

/**
 * Splits uploads with similar names into one list per learner. Equal names prove nothing, so only uploads from the same
 * copy of the workshop are resubmissions. Uploads without an ID stay together if they are in the learner's own folder,
 * or if no answer would be dropped.
 */
export function splitByLearner(uploads: readonly Upload[]): Upload[][] {
  const copies = new Set(uploads.flatMap(({ person }) => identityOf(person) ?? []));
  if (copies.size <= 1 && (ownFolderOf(uploads) !== undefined || !haveDifferentAnswers(uploads))) return [[...uploads]];
  const groups = new Map<string, Upload[]>();
  for (const upload of uploads) {
    const key = identityOf(upload.person) ?? JSON.stringify(answersOf(upload.person) ?? upload.part.inside);
    groups.set(key, [...(groups.get(key) ?? []), upload]);
  }
  return [...groups.values()];
}

/** Two learners may share a computer, so the name must match too. */
function identityOf({ learner }: Person): string | undefined {
  return learner && `${learner.copy} ${ownerKey([learner.name]) ?? ''}`;
}

function haveDifferentAnswers(uploads: readonly Upload[]): boolean {
  const answers = uploads.flatMap(({ person }) => answersOf(person) ?? []);
  const latest = new Map(answers);
  return answers.some(([file, answer]) => latest.get(file) !== answer);
}

/** Each file with the attempt that a catch-up replaced. Undefined if the upload cannot be read. */
function answersOf({ read }: Person): [file: string, answer: string][] | undefined {
  try {
    const { files, record } = read();
    return [...files.keys()].sort().map((file) => [file, files.get(file)! + (record?.get(file)?.attempt ?? '')]);
  } catch {
    return undefined;
  }
}
