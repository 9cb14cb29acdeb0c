/** Hyphens, dashes and minus signs that are not the one on the keyboard. */
const DASH = '[\\u2010-\\u2015\\u2212]';
const OF_A_FLAG = new RegExp(`^${DASH}+(?=\\p{L})`, 'u');
/** In `20@3-8`, `0-3@5` and `20-200`. Names of files keep theirs. */
const OF_A_STRETCH = new RegExp(`(?<=@\\d+|(?:^|=)\\d+(?=.\\d+$))${DASH}(?=\\d)|(?<=\\d)${DASH}(?=\\d+@)`, 'gu');

/** Slides, chats and word processors make a long dash of two hyphens, and people copy commands from there. */
export function withPlainDashes(word: string): string {
  return word.replace(OF_A_FLAG, '--').replace(OF_A_STRETCH, '-');
}
