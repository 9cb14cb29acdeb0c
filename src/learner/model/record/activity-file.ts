/** The text in which an activity is stored, and in which it travels in a zip. */
import * as v from 'valibot';
import { ACTIVITY_IN_ZIP } from '../../../course/content/submission-record.ts';
import type { Entry } from '../../../platform/archives/entry.ts';
import { decode } from '../../../platform/text/encoding.ts';
import { isNewerThan, readJson, readValue } from '../../../platform/schema.ts';
import { Activity, mergeActivity, NO_ACTIVITY, withoutPrivate } from './activity.ts';

/** Version 1 was the separate stores that `earlier-formats.ts` reads. */
const VERSION = 2;

const MAX_BYTES = 4 * 2 ** 20;

const ActivityFile = v.object({ version: v.literal(VERSION), ...Activity.entries });

export function serializeActivity(activity: Activity): string {
  return JSON.stringify({ version: VERSION, ...activity });
}

/** An invalid entry is left out, and the others are kept. */
export function parseActivity(text: string): Activity | 'newer' | 'invalid' {
  const stored = readJson(v.unknown(), text);
  if (isNewerThan(VERSION, stored)) return 'newer';
  const activity = readValue(ActivityFile, stored);
  return activity === undefined ? 'invalid' : mergeActivity(NO_ACTIVITY, activity);
}

/** Whether a text that {@link parseActivity} accepts has entries that it leaves out. */
export function hasInvalidEntries(text: string): boolean {
  const stored: Record<string, unknown> = JSON.parse(text);
  return Object.entries(readValue(Activity, stored) ?? {}).some(([name, valid]) => {
    const section = stored[name] ?? {};
    return typeof section !== 'object' || Object.keys(section).length !== Object.keys(valid).length;
  });
}

/** Undefined if there is nothing that a submission would carry. */
export function activityForZip(activity: Activity): string | undefined {
  const text = serializeActivity(withoutPrivate(activity));
  return text === serializeActivity(NO_ACTIVITY) ? undefined : text;
}

/** The text of the activity among an archive's files. It is empty if the file is damaged or too large. */
export function activityInArchive(entries: readonly Entry[]): string | undefined {
  const entry = entries.find(({ name, kind }) => kind === 'file' && name.split(/[\\/]/).at(-1) === ACTIVITY_IN_ZIP);
  try {
    const bytes = entry?.bytes(MAX_BYTES);
    return bytes && (bytes.length > MAX_BYTES ? '' : decode(bytes));
  } catch {
    return '';
  }
}

/** Reads an activity that another copy sent. `note` says why it was left out. */
export function readSentActivity(text: string | undefined): { readonly activity: Activity; readonly note?: string } {
  const activity = text === undefined ? NO_ACTIVITY : parseActivity(text);
  if (typeof activity !== 'string') return { activity };
  return { activity: NO_ACTIVITY, note: describeUnimported(activity) };
}

export function describeUnimported(reason: 'newer' | 'invalid'): string {
  const cause = reason === 'newer' ? 'come from a newer version of the workshop' : 'are damaged or larger than 4 MB';
  return `The decisions and results were not imported, because they ${cause}.`;
}
