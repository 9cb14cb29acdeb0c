/**
 * The comments of an earlier starter may be today's hints, so a course that limits hints publishes only a hash of each
 * such line. An update needs the text as its merge base, and finds it in the learner's own file.
 */
import { replaceComments } from '../content/without-comments.ts';

const PLACEHOLDER = /\[withheld [0-9a-z]+\]/g;
/** One line of a comment, without its delimiters. */
const COMMENT_TEXT = /[^\s/*](?:.*[^\s/*])?/g;

/** Replaces each comment line that the `current` starter lacks. Markers and earlier placeholders stay. */
export function withholdComments(starter: string, current: string): string {
  const isPublic = (text: string): boolean => current.includes(text) || /^(--- your code |\[withheld )/.test(text);
  return replaceComments(starter, (comment) =>
    comment.replace(COMMENT_TEXT, (text) => (isPublic(text) ? text : placeholderFor(text))),
  );
}

/** Puts back the withheld lines that `source` has. To a merge, the others look like deleted comments. */
export function restoreComments(starter: string, source: string): string {
  if (starter.search(PLACEHOLDER) === -1) return starter;
  const known = new Map<string, string>();
  replaceComments(source, (comment) => {
    for (const text of comment.match(COMMENT_TEXT) ?? []) known.set(placeholderFor(text), text);
    return comment;
  });
  return starter.replace(PLACEHOLDER, (placeholder) => known.get(placeholder) ?? placeholder);
}

/** Uses FNV-1a, because browsers have no synchronous hash. Published editions depend on these exact values. */
function placeholderFor(text: string): string {
  let hash = 0x811c9dc5;
  for (const character of text) hash = Math.imul(hash ^ character.codePointAt(0)!, 0x01000193);
  return `[withheld ${(hash >>> 0).toString(36)}]`;
}
