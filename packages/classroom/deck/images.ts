import { readFileSync } from 'node:fs';
import { basename, extname, isAbsolute, join } from 'node:path';
import { unescape } from 'node:querystring';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { withoutFences } from '../../../src/course/content/without-fences.js';

const MIME_TYPES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['png', 'gif', 'webp', 'avif', 'bmp'].map((extension) => [extension, `image/${extension}`])),
  ...Object.fromEntries(['jpg', 'jpeg', 'jfif'].map((extension) => [extension, 'image/jpeg'])),
  svg: 'image/svg+xml',
};

const ATTRIBUTE = String.raw`(?:src|poster|data-background(?:-image|-video)?) ?= ?`;

/** The path of an image: in Markdown, inline or as a reference, and in HTML or CSS, with or without quotes. */
const IMAGE = new RegExp(
  [
    String.raw`(?<=!\[[^\]\n]*\]\( ?<?|^\[.+\]: +<?)(?![< ])(?:[^\n"<>()]|\([^\n()]*\))+?`,
    String.raw`(?<=${ATTRIBUTE}"|url\(")[^\n"]+?`,
    String.raw`(?<=${ATTRIBUTE}'|url\(')[^\n']+?`,
    String.raw`(?<=${ATTRIBUTE}|url\()[^\s"'>)]+?`,
  ]
    .map((start) => String.raw`${start}\.[a-z]\w{2,3}(?:[?#][^\s"')>]*)?(?=[ "')>]|$)`)
    .join('|'),
  'gim',
);
/** A query or fragment after the file name, such as GitHub's `?raw=true`. */
const QUERY = /(?<=\.\w{3,4})[?#].*/;

const INLINE_CODE = /(`+)[^`\n].*?\1|<code\b[^]*?<\/code>/g;
const REMOTE_URL = /^(?!file:)(\w{2,}:|\/\/)/i;

/** Embeds a section's images as data URLs, because the built deck is a single file. */
export function inlineImages(
  root: string,
  section: string,
  warn: (message: string) => void,
  mayEmbed: (file: string) => boolean = () => true,
): string {
  const prose = withoutFences(section).replace(INLINE_CODE, (code) => ' '.repeat(code.length));
  return section.replace(IMAGE, (path: string, offset: number) => {
    const isExample = !prose.startsWith(path, offset);
    if (isExample || path.startsWith('data:')) return path;
    const name = unescape(path.replace(QUERY, '')).replaceAll('\\', '/');
    const type = MIME_TYPES[extname(name).slice(1).toLowerCase()];
    if (REMOTE_URL.test(path)) {
      if (type !== undefined) warn(`${path} needs network access: to show it offline, use a copy in slides/content`);
      return path;
    }
    const file = candidatePaths(root, name).find(isFile);
    if (file !== undefined && !mayEmbed(file)) {
      warn(`${path} was omitted from the built deck: the course keeps it back`);
      return '';
    }
    if (file !== undefined && type !== undefined) return `data:${type};base64,${readFileSync(file, 'base64')}`;
    const reason = file === undefined ? describeMissing(root, name) : 'it is not an image';
    warn(`${path} was omitted from the built deck: ${reason}`);
    return path;
  });
}

/** A path may be absolute, or relative to the deck, the section or the repository root. */
function candidatePaths(root: string, name: string): string[] {
  const path = name.replace(/^file:\/\/(\/(?=[a-z]:))?/i, '');
  const inRepository = ['slides', 'slides/content', '.'].map((folder) => join(root, folder, path));
  return isAbsolute(path) ? [...inRepository, path] : inRepository;
}

function describeMissing(root: string, name: string): string {
  const stem = (path: string): string | undefined => basename(path).toLowerCase().split('.')[0];
  const files = filesBelow(join(root, 'slides/content'));
  const similar = files.find((file) => stem(file) === stem(name) && !file.endsWith('.md'));
  return similar === undefined ? 'slides/content has no file with that exact name' : `the file is named ${similar}`;
}
