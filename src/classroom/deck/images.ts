import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { unescape } from 'node:querystring';
import { isFile } from '../../course/helpers.ts';

const TYPES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['png', 'gif', 'webp', 'avif', 'bmp'].map((ending) => [ending, `image/${ending}`])),
  ...Object.fromEntries(['jpg', 'jpeg', 'jfif'].map((ending) => [ending, 'image/jpeg'])),
  svg: 'image/svg+xml',
};

/** The path of an image: in Markdown, inline or as a reference, and in HTML, with or without quotes. */
const IMAGE = new RegExp(
  [
    /(?<=!\[[^\]\n]*\]\(<?|^\[.+\]: +<?)(?![< ])(?:[^\n"<>()]|\([^\n()]*\))+?/,
    /(?<=src=")[^\n"]+?/,
    /(?<=src=')[^\n']+?/,
    /(?<=src=)[^\s"'>]+?/,
  ].map(({ source }) => String.raw`${source}\.[a-z]\w{2,3}(?=[ "')>]|$)`).join('|'),
  'gim',
);

const ON_THE_WEB = /^(\w{2,}:|\/\/)/;

/** Puts the images of a section into its text, since the built deck is one file. They lie beside it, or in `slides`. */
export function withImages(root: string, section: string, warn: (sentence: string) => void): string {
  return section.replace(IMAGE, (path) => {
    if (ON_THE_WEB.test(path)) return path;
    const name = unescape(path).replaceAll('\\', '/');
    const file = ['slides', 'slides/content'].map((folder) => join(root, folder, name)).find(isFile);
    const type = TYPES[extname(name).slice(1).toLowerCase()];
    if (file !== undefined && type !== undefined) return `data:${type};base64,${readFileSync(file, 'base64')}`;
    const why = file === undefined ? 'slides/content has no file of exactly that name' : 'it is not an image';
    warn(`${path} is left out of the built deck: ${why}`);
    return path;
  });
}
