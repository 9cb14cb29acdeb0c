import { existsSync } from 'node:fs';

/**
 * Tab in PowerShell 5 completes a folder as `'..\my work\'`, and the last backslash then escapes the closing quote.
 * We get `..\my work"`, with the rest of the command line in the same word.
 */
export function withoutStrayQuote(word: string): string[] {
  const [, folder, rest = ''] = /^([^"]+)"( [^"]*)?$/.exec(word) ?? [];
  if (folder === undefined || !existsSync(folder) || existsSync(word)) return [word];
  return [folder, ...rest.split(' ').filter(Boolean)];
}
