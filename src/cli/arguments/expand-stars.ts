import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { filesIn } from '../../course/content/material.ts';

/** The files that `part-*.json` means, or the word itself if there are none. Shells on Windows leave this to us. */
export function expandStars(word: string): string[] {
  if (!basename(word).includes('*') || existsSync(word)) return [word];
  const pattern = new RegExp(
    `^(?!\\.)${basename(word)
      .replace(/[^\w*]/g, '\\$&')
      .replace(/\*+/g, '.*')}$`,
    'i',
  );
  const names = filesIn(dirname(word), '.').filter((name) => pattern.test(name));
  return names.length === 0 ? [word] : names.map((name) => join(dirname(word), name));
}
