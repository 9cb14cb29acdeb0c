import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { unescape } from 'node:querystring';
import { isFile } from '../../course/helpers.ts';

/** The path of an image: in Markdown, inline or as a reference, and in HTML, with or without quotes. */
const IMAGE = new RegExp(
  [
    /(?<=\]\(<?|^\[.+\]: +<?)(?![< ])(?:[^\n"<>()]|\([^\n()]*\))+?/,
    /(?<=src=")[^\n"]+?/,
    /(?<=src=')[^\n']+?/,
    /(?<=src=)[^\s"'>]+?/,
  ].map(({ source }) => String.raw`${source}\.(?:png|jpe?g|gif|webp|avif|bmp|svg)(?=[ "')>]|$)`).join('|'),
  'gim',
);

const ON_THE_WEB = /^(https?:)?\/\//i;

/** Puts the images of a section into its text, since the built deck is one file. They lie beside it, or in `slides`. */
export function withImages(root: string, section: string, warn: (sentence: string) => void): string {
  return section.replace(IMAGE, (path) => {
    if (ON_THE_WEB.test(path)) return path;
    const name = unescape(path).replaceAll('\\', '/');
    const file = ['slides', 'slides/content'].map((folder) => join(root, folder, name)).find(isFile);
    if (file === undefined) {
      warn(`the image ${path} is left out: slides/content has no file of that name (capitals count)`);
      return path;
    }
    const type = extname(file).slice(1).toLowerCase().replace('jpg', 'jpeg').replace('svg', 'svg+xml');
    return `data:image/${type};base64,${readFileSync(file, 'base64')}`;
  });
}
