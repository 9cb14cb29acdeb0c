import { memoize } from '../../platform/text/memoize.ts';

const STRING_OR_COMMENT = /((['"`])(?:\\.|(?!\2)[^\\\n])*\2)|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g;

export function replaceComments(code: string, replace: (comment: string) => string): string {
  return code.replace(STRING_OR_COMMENT, (text, string: string | undefined) => string ?? replace(text));
}

/** Code with its comments taken out. Every line keeps its number. */
export function withoutComments(code: string): string {
  return replaceComments(code, (text) => text.replace(/.+/g, ''));
}

/** Replaces comments with spaces, so that every offset stays the same. */
export function blankComments(code: string): string {
  return replaceComments(code, blank);
}

/** Replaces both comments and strings with spaces. */
export const blankText = memoize((code: string): string => {
  return code.replace(STRING_OR_COMMENT, blank);
});

function blank(text: string): string {
  return text.replace(/.+/g, (line) => ' '.repeat(line.length));
}
