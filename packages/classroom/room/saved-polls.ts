/** Keeps a class's votes across a restart. They name members by ID, so they are not part of the summary. */
import * as v from 'valibot';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { SavedPoll } from './poll.ts';
import { readJson, validItems } from '../../../src/platform/schema.ts';

const VERSION = 1;
const PollsFile = v.object({ version: v.literal(VERSION), classId: v.number(), polls: validItems(SavedPoll) });

export class SavedPolls {
  readonly #file: string;
  #written = '';

  constructor(file: string) {
    this.#file = file;
  }

  /** Empty if the file belongs to another class, or is damaged. */
  load(classId: number): readonly SavedPoll[] {
    const saved = readJson(PollsFile, readIfThere(this.#file));
    return saved?.classId === classId ? saved.polls : [];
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
