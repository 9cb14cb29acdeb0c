import { readFileSync } from 'node:fs';
import { basename, extname, isAbsolute, join } from 'node:path';
import { unescape } from 'node:querystring';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { withoutFences } from '../../course/content/without-fences.js';

const TYPES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['png', 'gif', 'webp', 'avif', 'bmp'].map((ending) => [ending, `image/${ending}`])),
  ...Object.fromEntries(['jpg', 'jpeg', 'jfif'].map((ending) => [ending, 'image/jpeg'])),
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
/** What follows the name of the file, such as GitHub's `?raw=true`. */
const QUERY = /(?<=\.\w{3,4})[?#].*/;

const INLINE_CODE = /(`+)[^`\n].*?\1|<code\b[^]*?<\/code>/g;
const ON_THE_WEB = /^(?!file:)(\w{2,}:|\/\/)/i;

/** Puts the images of a section into its text, since the built deck is one file. */
export function withImages(root: string, section: string, warn: (sentence: string) => void): string {
  const prose = withoutFences(section).replace(INLINE_CODE, (code) => ' '.repeat(code.length));
  return section.replace(IMAGE, (path: string, at: number) => {
    const isExample = !prose.startsWith(path, at);
    if (isExample || path.startsWith('data:')) return path;
    const name = unescape(path.replace(QUERY, '')).replaceAll('\\', '/');
    const type = TYPES[extname(name).slice(1).toLowerCase()];
    if (ON_THE_WEB.test(path)) {
      if (type !== undefined) warn(`${path} needs network access: to show it offline, use a copy in slides/content`);
      return path;
    }
    const file = placesOf(root, name).find(isFile);
    if (file !== undefined && type !== undefined) return `data:${type};base64,${readFileSync(file, 'base64')}`;
    const why = file === undefined ? tellMissing(root, name) : 'it is not an image';
    warn(`${path} was omitted from the built deck: ${why}`);
    return path;
  });
}

/** A path may start at the deck, at the section, at the top of the repository, or at the top of the disk. */
function placesOf(root: string, name: string): string[] {
  const path = name.replace(/^file:\/\/(\/(?=[a-z]:))?/i, '');
  const inRepository = ['slides', 'slides/content', '.'].map((folder) => join(root, folder, path));
  return isAbsolute(path) ? [...inRepository, path] : inRepository;
}

function tellMissing(root: string, name: string): string {
  const stem = (path: string): string | undefined => basename(path).toLowerCase().split('.')[0];
  const files = filesBelow(join(root, 'slides/content'));
  const near = files.find((file) => stem(file) === stem(name) && !file.endsWith('.md'));
  return near === undefined ? 'slides/content has no file with that exact name' : `the file is named ${near}`;
}
