/** The ways in which one person's whole name can be written. A form is its words in lower case, joined by spaces. */

/** Letters that have no decomposition into a base and an accent. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = { ß: 'ss', đ: 'd', ł: 'l', ø: 'o', æ: 'ae', œ: 'oe', ı: 'i' };
const SPECIAL_LETTER = new RegExp(`[${Object.keys(PLAIN_LETTERS).join('')}]`, 'g');
const APOSTROPHE = /['’ʼ]/g;

export function normalize(text: string): string {
  return text.normalize('NFKC').toLowerCase().trim();
}

export function wordsOf(text: string): string[] {
  return (
    normalize(text)
      .replaceAll(APOSTROPHE, '')
      .match(/[\p{L}\p{N}\p{M}]+/gu) ?? []
  );
}

export function formOf(text: string): string {
  return wordsOf(text).join(' ');
}

/**
 * `parts` are the given and the family name, or else the whole name. Either part may come first, but the words within
 * it keep their order, because Rosa Marin Vidal is not Rosa Vidal Marin.
 */
export function formsOfName(parts: readonly string[]): string[] {
  const units = parts.length > 1 ? parts : (parts[0] ?? '').trim().split(/\s+/);
  const orders = units.map((_, start) => [...units.slice(start), ...units.slice(0, start)].join(' '));
  const forms = orders.flatMap((name) =>
    [name, name.replaceAll(APOSTROPHE, ' '), name.replaceAll('-', '')].map(formOf),
  );
  return [...new Set([...forms, ...forms.map((form) => form.replaceAll(' ', ''))])].filter(Boolean);
}

/** How the form is typed without any accents. For example, `müller` gives `muller` and `mueller`. */
export function withoutAccents(form: string): [string, string] {
  const decomposed = form.replaceAll(SPECIAL_LETTER, (letter) => PLAIN_LETTERS[letter]!).normalize('NFD');
  const strip = (text: string): string => text.replaceAll(/[\u0300-\u036f]/g, '').normalize();
  return [strip(decomposed), strip(decomposed.replaceAll('\u0308', 'e'))];
}

export function hasAccents(form: string): boolean {
  return withoutAccents(form)[0] !== form;
}
