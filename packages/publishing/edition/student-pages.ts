/** Adapts the Markdown pages to a student edition, which has its own README and lacks some link targets. */
import { posix } from 'node:path';

export const STUDENT_README = 'docs/student-edition.md';
/** Code is matched first, so that `handlers[0](event)` is not taken for a link. */
const CODE_OR_LINK = /(`+)[^]*?\1|(!?)\[([^\]\n]*)\]\((?![\w+.-]+:|\/)([^)#\s]+)(#[^)\s]*)?\)/g;

/** Returns the adapted pages. A link to a file that students do not get becomes plain text. */
export function studentPages(files: ReadonlyMap<string, Buffer>, withheld: readonly string[]): Map<string, Buffer> {
  const included = [...files.keys()];
  function adapt(name: string, isReadme: boolean): Buffer {
    const original = files.get(name)!;
    const text = original.toString().replace(CODE_OR_LINK, (match, ...groups: (string | undefined)[]) => {
      const [, image = '', label = '', path, anchor = ''] = groups;
      if (path === undefined) return match;
      const target = posix.join(name, '..', path).replace(/\/$/, '');
      const isInTarget = (file: string): boolean => file === target || file.startsWith(`${target}/`);
      if (!included.some(isInTarget) && withheld.some(isInTarget))
        return target.startsWith('solutions/') ? `${label} (not released yet)` : label;
      return isReadme ? `${image}[${label}](${target}${anchor})` : match;
    });
    return text === original.toString() ? original : Buffer.from(text);
  }
  const pages = new Map(included.filter((name) => name.endsWith('.md')).map((name) => [name, adapt(name, false)]));
  if (files.has(STUDENT_README)) pages.set('README.md', adapt(STUDENT_README, true));
  return pages;
}
