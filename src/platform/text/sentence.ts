export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Adds a capital, and a period unless the text already ends a sentence. */
export function asSentence(text: string): string {
  return capitalized(text) + (/[.?!]$/.test(text) ? '' : '.');
}
