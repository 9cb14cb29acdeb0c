// Plain JavaScript, because it is needed before TypeScript can be loaded.

const FENCED = /^ *(`{3,}|~{3,}).*$[^]*?^ *\1\s*?$/gm;

/** Markdown with its code blocks emptied. Every line keeps its number. @param {string} markdown */
export function withoutFences(markdown) {
  return markdown.replace(FENCED, (block) => block.replace(/.+/g, ''));
}
