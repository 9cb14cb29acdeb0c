/** What an archive may contain, and the errors for one that is refused. */
import { Refusal } from '../refusal.ts';

/** A submission that is not taken in. The message says what was found and what is allowed. */
export class IntakeError extends Refusal {
  override readonly name = 'IntakeError';
}

/** One file cannot be read; the others around it can. `why` goes on after the name of the file. */
export class DamagedFile extends IntakeError {
  readonly why: string;

  constructor(name: string, why: string) {
    super(`${name} ${why}`);
    this.why = why;
  }
}

export const KILOBYTE = 1024;
export const MOST_ENTRIES = 50_000;

export function megabytes(bytes: number): string {
  return bytes < KILOBYTE * KILOBYTE
    ? `${Math.ceil(bytes / KILOBYTE)} kB`
    : `${Math.ceil(bytes / KILOBYTE / KILOBYTE)} MB`;
}

const LONGEST_NAME = 255;

/** The folder that an archive was made of, as some file hosts write it: `/` or `./`. */
export function isTop(name: string): boolean {
  return /^\.?[\\/]$/.test(name);
}

/** Throws for a name in an archive that no system has, or that would land outside of the folder it is unpacked to. */
export function checkName(name: string): void {
  const parts = name.split(/[\\/]/);
  if (parts.some((part) => part.length > LONGEST_NAME))
    throw new IntakeError(
      `it contains a file name longer than ${LONGEST_NAME} characters: ${JSON.stringify(name.slice(0, 40))}…`,
    );
  const climbs = parts.includes('..');
  const absolute = /^([\\/]|[A-Za-z]:)/.test(name);
  if (climbs || absolute || name.includes('\0')) {
    throw new IntakeError(
      `the archive was not read because the path ${JSON.stringify(name.slice(0, 120))} points outside it`,
    );
  }
}
