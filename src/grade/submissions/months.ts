/** How the months begin in Dutch, French, German, Portuguese and Spanish, where that is not as in English. */
const MONTHS = Object.entries({
  Jan: /^ene/i,
  Feb: /^f[eé]v/i,
  Mar: /^(maa|mrt|mär)/i,
  Apr: /^a[bv]r/i,
  May: /^m[ae]i/i,
  Jun: /^juin/i,
  Jul: /^juil/i,
  Aug: /^(ao[uû]|ago)/i,
  Sep: /^set/i,
  Oct: /^o[ku]t/i,
  Dec: /^(déc|dez|dic)/i,
});

/** `31 de enero de 2026` as `Date` reads it: `31 Jan 2026`. */
export function inEnglish(day: string): string {
  return day
    .normalize()
    .replaceAll(' de ', ' ')
    .replaceAll(/\p{L}+/gu, (word) => MONTHS.find(([, start]) => start.test(word))?.[0] ?? word);
}
