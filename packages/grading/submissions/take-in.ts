import { printableName } from '../../../src/platform/text/printable.ts';
import { withoutExtension } from '../archives/limits.ts';
import { IntakeError } from '../../../src/platform/archives/limits.ts';
import { NoStepsError, estimateAuthorCount } from './ungraded-files.ts';
import { NOBODY_LISTENS, peopleAt, type Listener, type Source } from './people.ts';
import type { Person, Lms } from './person.ts';
import type { Steps } from './read-steps.ts';

/** What somebody handed in: the text of their step files, by names such as `02-push/push.ts`. */
export interface Submission extends Pick<Steps, 'files'>, Partial<Pick<Steps, 'unread' | 'others' | 'record' | 'solutions' | 'release' | 'originals' | 'activity'>> {
  /** What the row is called: the person's name, or that of their folder or archive. */
  readonly name: string;
  /** Where it lies; for what lies in an archive, the path goes on inside. */
  readonly path: string;
  /** What the learning system calls them. */
  readonly id?: string;
  readonly system?: Lms;
  /** When it was handed in, or changed last: `2026-01-31 23:59`. */
  readonly time?: string;
  /** What whoever reads the row should know. */
  readonly note?: string;
  /** A doubt about whose work this is, for the instructor only. */
  readonly identityNote?: string;
  /** Step files that get no score, because their syntax error may come from pasting. */
  readonly garbled?: readonly string[];
  /** The same uploads, with those of another computer taking precedence. The best result counts. */
  readonly alternatives?: readonly Submission[];
  /** Why nothing could be taken in. */
  readonly problem?: string;
}

/** Somebody who has handed in, before anything of it is read. */
export interface Found extends Pick<Submission, 'name' | 'path' | 'id' | 'system' | 'time'>, Pick<Person, 'learner'> {
  readonly read: () => Submission;
}

/**
 * Finds a submission, or one for each person whose steps are in what was handed over. Each is read when it is
 * asked for, so that a class never has to fit into memory. Nothing is written. Never throws.
 *
 * @param among whether it is one of several: then a name from inside never stands alone, so that nobody makes
 *              a row that passes for another's
 */
export function* findPeople(source: Source, among = false, listener: Listener = NOBODY_LISTENS): Generator<Found> {
  const outer = source.name === undefined ? [] : [withoutExtension(source.name)];
  for (const { label, inside, submitter: who, learner, time, note, identityNote, read } of peopleAt(source, listener)) {
    const found = {
      name: onOneLine((label.length === 0 ? outer : among ? [...outer, ...label] : label).join('/')),
      path: onOneLine(source.pathOf(inside)),
      // In somebody's own archive, who is called what is theirs to say: it is no proof of who they are.
      id: who?.id === undefined || label.length !== 1 ? undefined : onOneLine(who.id),
      system: who?.system,
      // Files in an LMS export carry the time of the download.
      time: who?.system === undefined ? time : who.time,
    };
    function toSubmission({ notes = [], alternatives, ...steps }: ReturnType<typeof readAnyway>): Submission {
      const all = [note, ...notes].filter((each) => each !== undefined);
      return { ...found, note: all.length === 0 ? undefined : onOneLine(all.join('; ')), identityNote: identityNote && onOneLine(identityNote), ...steps, alternatives: alternatives?.map(toSubmission) };
    }
    yield { ...found, learner, read: () => toSubmission(readAnyway(read)) };
  }
}

function readAnyway(read: Person['read']): Pick<Steps, 'files' | 'notes'> & Partial<Steps> & Pick<Submission, 'problem'> {
  try {
    return read();
  } catch (error) {
    if (error instanceof NoStepsError && estimateAuthorCount(error.others) === 1) return { files: new Map(), others: error.others };
    const problem = error instanceof IntakeError ? error.message : `it cannot be read: ${(error as Error).message}`;
    return { files: new Map(), problem: printableName(problem) };
  }
}

export function onOneLine(text: string): string {
  return printableName(text).replaceAll(/[\t\n\p{Default_Ignorable_Code_Point}]/gu, '?');
}
