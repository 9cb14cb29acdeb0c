import { readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Sections from '../../../slides/sections.ts';
import { readText } from '../../course/content/material.ts';
import { withoutFences } from '../../course/content/without-fences.js';
import { plainName } from '../../course/source/misnamed-steps.ts';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { encodingOf } from '../../platform/fs/decode.ts';
import { checkSources } from './check-sources.ts';
import { DeckError, namesIn, type Tell } from './deck-files.ts';
import { conflictIn, hasConflict } from '../../course/source/conflict-markers.ts';

const FILE = 'slides/sections.ts';
const EXAMPLE = "each entry must look like { name: 'push' }, followed by one comma";

/** Loads the list of sections. Instructors edit it by hand, and nothing checks its types before it runs. */
async function loadSections(root: string): Promise<typeof Sections> {
  const loaded: typeof Sections = await import(pathToFileURL(join(root, FILE)).href).catch((error: Error) => {
    throw error instanceof ReferenceError || error instanceof TypeError
      ? new DeckError(`${FILE}: ${error.message}; ${EXAMPLE}`)
      : error;
  });
  if (!Array.isArray(loaded.SECTIONS)) throw new DeckError(`${FILE} must export a SECTIONS array`);
  const rows: readonly ({ name?: unknown } | undefined)[] = loaded.SECTIONS;
  const wrong = rows.findIndex((row) => typeof row?.name !== 'string');
  if (wrong >= 0) throw new DeckError(`${FILE}, entry ${wrong + 1} of SECTIONS: ${EXAMPLE}`);
  return loaded;
}

/** What editors make of the ending of a section. */
const ENDINGS = /(\.(mdx?|markdown|txt|rtf))+$|(?<=^[^.]+)$/i;
const BACKUP = /[~#]$|\.(bak|orig|old|save)$/i;
/** In bytes. Larger files are images or films. */
const LARGEST_SECTION = 1_000_000;
const CURLY_ATTRIBUTE = /<(?:!-- \.)?[a-z][^<>]*\w=[“”„‘’]/;
const HEAD = /^[ \t]*<!--\s*minutes=/m;
const ADDED = 'was added to the deck; to exclude it, move it out of that folder';
const SEPARATE = 'separate them with an unindented --- line';
const WITHOUT_ROW = 'was skipped: to include it, list it in slides/sections.ts and set its minutes above 0';

/** The deck is put together in the browser. This refuses beforehand what would be wrong or missing there. */
export async function checkSections(root: string, tell: Tell = print): Promise<void> {
  await checkSources(root, tell);
  const texts = sectionsIn(root, tell);
  tellOfStrays(root, tell);
  // Only now is it known that they can be loaded.
  // Instructors bring their sections.ts from older versions, so we use only what it has always exported.
  const { deckOf, SECTIONS } = await loadSections(root);
  const { minutesOf, PATHS, slidesOf } = await import('../../../slides/slides.ts');
  for (const { name } of SECTIONS) {
    if (!(name in texts) && name.endsWith('.md')) {
      throw new DeckError(`slides/sections.ts lists ${name}: remove the .md extension`);
    }
    const instead = Object.keys(texts).find((each) => plainName(each) === plainName(name));
    if (name in texts || instead === undefined) continue;
    throw new DeckError(`slides/sections.ts lists ${name}, but the file is named ${instead}.md: make the names match`);
  }
  try {
    for (const [name, text] of Object.entries(texts)) {
      const file = `slides/content/${name}.md`;
      const hasRow = SECTIONS.some((row) => row.name === name);
      if (hasRow || /<!--\s*minutes/.test(text)) {
        const slides = slidesOf(file, text);
        const isShown = slides.map((slide) => PATHS.some((path) => minutesOf(slide, path) > 0));
        const hidden = hasRow || isShown.includes(true) ? isShown.indexOf(false) : -1;
        if (hidden >= 0) tell(`${file} has 0 minutes for slide ${hidden + 1}, so that slide was skipped`);
        const joined = slides.findIndex(({ markdown }) => HEAD.test(withoutFences(markdown)));
        if (joined >= 0) tell(`${file} has another slide inside slide ${joined + 1}: ${SEPARATE}`);
      } else tell(`${file} was skipped: a slide must start with a line like <!-- minutes=4 -->`);
    }
    const shown = new Set(PATHS.flatMap((path) => deckOf(path, texts)).map(({ section }) => section));
    for (const [name, text] of Object.entries(texts)) {
      if (SECTIONS.some((row) => row.name === name) || !/<!--\s*minutes/.test(text)) continue;
      tell(`slides/content/${name}.md ${shown.has(name) ? ADDED : WITHOUT_ROW}`);
    }
  } catch (error) {
    throw new DeckError((error as Error).message);
  }
}

function print(sentence: string): void {
  process.stderr.write(`${sentence}\n`);
}

/** Names the files that look like a section, but lie in the wrong folder or have an ending that we do not know. */
function tellOfStrays(root: string, tell: Tell): void {
  const files = filesBelow(join(root, 'slides')).filter((name) => !/(^|\/)(\.|node_modules\/)/.test(name));
  const below = files.filter((name) => /^content\/.+\/.*\.md$/.test(name));
  for (const name of below) tell(`slides/${name} was skipped because it is in a subfolder`);
  // What lies in content/ with an ending that we know has its own sentence.
  const isKnown = (name: string): boolean => /^content\/[^/]+$/.test(name) && ENDINGS.test(basename(name));
  const strays = files
    .filter((name) => !below.includes(name) && !isKnown(name) && !BACKUP.test(name))
    .map((name) => `slides/${name}`)
    .filter((file) => statSync(join(root, file)).size < LARGEST_SECTION)
    .filter((file) => /^\s*<!--\s*minutes/.test(readText(root, file)));
  for (const file of strays) tell(`${file} was skipped: sections must be named slides/content/NAME.md`);
}

function sectionsIn(root: string, tell: Tell): Record<string, string> {
  const names = namesIn(root, 'slides/content').filter((name) => ENDINGS.test(name));
  const texts: Record<string, string> = {};
  for (const name of names) {
    const [file, meant] = [`slides/content/${name}`, name.replace(ENDINGS, '.md')];
    const text = readText(root, file);
    if (name.endsWith('.md')) {
      // A slide may show a conflict as an example.
      const prose = withoutFences(text);
      if (hasConflict(prose)) throw new DeckError(`${file} ${conflictIn(prose)}`);
      if (/[#?]/.test(name)) throw new DeckError(`${file} cannot be loaded with # or ? in its name: rename it`);
      if (name.includes('%')) tell(`${file} has % in its name, which only slides build can load: rename it`);
      if (encodingOf(readFileSync(join(root, file))) === 'windows-1252' || text.includes('\0')) {
        tell(`${file} is not valid UTF-8, so some characters may look wrong: save it as UTF-8`);
      }
      const curly = prose.split('\n').findIndex((line) => CURLY_ATTRIBUTE.test(line));
      if (curly >= 0) tell(`${file} has curly quotes in a tag on line ${curly + 1}: use straight quotes (")`);
      texts[name.replace(/\.md$/, '')] = text;
    } else if (!names.includes(meant) && (/\.(mdx?|markdown)\b/i.test(name) || /<!--\s*minutes/.test(text))) {
      tell(`${file} was skipped: if it is a section, rename it to ${meant}`);
    }
  }
  return texts;
}
