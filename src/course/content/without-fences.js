// @ts-check
// Plain JavaScript, because it is needed before TypeScript can be loaded.

const FENCED = /^ *(`{3,}|~{3,}).*$[^]*?^ *\1\s*?$/gm;

/** Markdown with spaces in place of its code blocks, so that all else stays where it is. @param {string} markdown */
export function withoutFences(markdown) {
  return markdown.replace(FENCED, (block) => block.replace(/./g, ' '));
}
