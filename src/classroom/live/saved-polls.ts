/** Keeps a class's votes across a restart. They name members by ID, so they are not part of the summary. */
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { parseFields } from './badge.ts';
import { isQuestion } from './notice.ts';
import type { SavedPoll } from './poll.ts';

const VERSION = 1;

export class SavedPolls {
  readonly #file: string;
  #written = '';

  constructor(file: string) {
    this.#file = file;
  }

  /** Empty if the file belongs to another class, or is damaged. */
  load(classId: number): SavedPoll[] {
    const saved = parseFields(readIfThere(this.#file) ?? '');
    const isCurrent = saved.version === VERSION && saved.classId === classId;
    return isCurrent && Array.isArray(saved.polls) ? saved.polls.filter(isSavedPoll) : [];
  }

  save(classId: number, polls: readonly SavedPoll[]): void {
    const text = JSON.stringify({ version: VERSION, classId, polls });
    if (text === this.#written) return;
    try {
      replaceFile(this.#file, text);
      this.#written = text;
    } catch {
      // In a read-only folder, every start is a new class.
    }
  }
}

function isSavedPoll(value: unknown): value is SavedPoll {
  const { id, question, votes, hands } = Object(value) as Record<string, unknown>;
  const isNumbers = (list: unknown): boolean => Array.isArray(list) && list.every(Number.isSafeInteger);
  return (
    typeof id === 'string' && isQuestion(question) && isNumbers(hands) && Array.isArray(votes) && votes.every(isNumbers)
  );
}
