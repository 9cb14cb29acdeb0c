import { readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readText } from '../../../src/course/content/material.ts';
import { withoutFences } from '../../../src/course/content/without-fences.js';
import { plainName } from '../../../src/course/source/misnamed-steps.ts';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { encodingOf } from '../../../src/platform/text/encoding.ts';
import { checkSources } from './check-sources.ts';
import { DeckError, visibleFilesIn, type Warn } from './deck-files.ts';
import { minutesOf, PATHS, slidesOf, type Path, type Slide } from './slide-format.ts';
import { conflictIn, hasConflict } from '../../../src/course/source/conflict-markers.ts';
import { inCourseOrder, stepOfSection } from './course-slides.ts';
import { isOfAbsentStep } from './deck-content.ts';

const FILE = 'slides/sections.ts';
const EXAMPLE = "each entry must look like { name: 'push' }, followed by one comma";

/** Instructors keep their own sections.ts, so the deck relies on no other export. */
interface Sections {
  readonly SECTIONS: readonly { readonly name: string }[];
  readonly deckOf: (path: Path, texts: Readonly<Record<string, string>>) => Slide[];
}

/** Loads the list of sections. Instructors edit it by hand, and nothing checks its types before it runs. */
async function loadSections(root: string): Promise<Sections> {
  const loaded: Sections = await import(pathToFileURL(join(root, FILE)).href).catch((error: Error) => {
    throw error instanceof ReferenceError || error instanceof TypeError
      ? new DeckError(`${FILE}: ${error.message}; ${EXAMPLE}`)
      : error;
  });
  if (!Array.isArray(loaded.SECTIONS)) throw new DeckError(`${FILE} must export a SECTIONS array`);
  const rows: readonly ({ name?: unknown } | undefined)[] = loaded.SECTIONS;
  const invalidIndex = rows.findIndex((row) => typeof row?.name !== 'string');
  if (invalidIndex >= 0) throw new DeckError(`${FILE}, entry ${invalidIndex + 1} of SECTIONS: ${EXAMPLE}`);
  return loaded;
}

/** The extensions that an editor may give a section file, including none at all. */
const EXTENSIONS = /(\.(mdx?|markdown|txt|rtf))+$|(?<=^[^.]+)$/i;
const BACKUP = /[~#]$|\.(bak|orig|old|save)$/i;
/** Larger files are images or videos. */
const MAX_SECTION_BYTES = 1_000_000;
const CURLY_ATTRIBUTE = /<(?:!-- \.)?[a-z][^<>]*\w=[“”„‘’]/;
const SLIDE_HEADER = /^[ \t]*<!--\s*minutes=/m;
const ADDED = 'was added to the deck; to exclude it, move it out of that folder';
const SEPARATE = 'separate them with an unindented --- line';
const NOT_LISTED = 'was skipped: to include it, list it in slides/sections.ts and set its minutes above 0';

/**
 * The deck is assembled in the browser, so check for invalid or missing sections before it gets there. Returns the
 * names that sections.ts lists.
 */
export async function checkSections(root: string, warn: Warn = print): Promise<string[]> {
  await checkSources(root, warn);
  const texts = readSections(root, warn);
  warnAboutMisplacedSections(root, warn);
  // Load it only after the sources have passed their checks.
  const { deckOf, SECTIONS } = await loadSections(root);
  const isAbsent = (name: string): boolean => isOfAbsentStep(root, `slides/content/${name}.md`);
  for (const { name } of SECTIONS) {
    if (!(name in texts) && name.endsWith('.md')) {
      throw new DeckError(`slides/sections.ts lists ${name}: remove the .md extension`);
    }
    const similarName = Object.keys(texts).find((each) => plainName(each) === plainName(name));
    if (name in texts || similarName === undefined) continue;
    throw new DeckError(
      `slides/sections.ts lists ${name}, but the file is named ${similarName}.md: make the names match`,
    );
  }
  try {
    for (const [name, text] of Object.entries(texts)) {
      const file = `slides/content/${name}.md`;
      const isListed = SECTIONS.some((row) => row.name === name);
      if (isListed || /<!--\s*minutes/.test(text)) {
        const slides = slidesOf(file, text);
        const isShown = slides.map((slide) => PATHS.some((path) => minutesOf(slide, path) > 0));
        const hidden = isListed || isShown.includes(true) ? isShown.indexOf(false) : -1;
        if (hidden >= 0) warn(`${file} has 0 minutes for slide ${hidden + 1}, so that slide was skipped`);
        const joined = slides.findIndex(({ markdown }) => SLIDE_HEADER.test(withoutFences(markdown)));
        if (joined >= 0) warn(`${file} has another slide inside slide ${joined + 1}: ${SEPARATE}`);
      } else warn(`${file} was skipped: a slide must start with a line like <!-- minutes=4 -->`);
    }
    const shown = new Set(PATHS.flatMap((path) => deckOf(path, texts)).map(({ section }) => section));
    for (const [name, text] of Object.entries(texts)) {
      if (SECTIONS.some((row) => row.name === name) || !/<!--\s*minutes/.test(text)) continue;
      if (isAbsent(name) || (stepOfSection(name) !== undefined && shown.has(name))) continue;
      warn(`slides/content/${name}.md ${shown.has(name) ? ADDED : NOT_LISTED}`);
    }
  } catch (error) {
    throw new DeckError((error as Error).message);
  }
  return SECTIONS.map(({ name }) => name);
}

/** Returns each timetable's slides, as the served deck has them. */
export async function readDecks(root: string): Promise<(path: Path) => Slide[]> {
  const texts = readSections(root, () => undefined);
  const { deckOf } = await loadSections(root);
  return (path) =>
    inCourseOrder(deckOf(path, texts), path).filter(
      ({ section }) => !isOfAbsentStep(root, `slides/content/${section}.md`),
    );
}

function print(message: string): void {
  process.stderr.write(`${message}\n`);
}

/** Warns about files that look like sections but are in the wrong folder or have an unknown extension. */
function warnAboutMisplacedSections(root: string, warn: Warn): void {
  const files = filesBelow(join(root, 'slides')).filter((name) => !/(^|\/)(\.|node_modules\/)/.test(name));
  const nested = files.filter((name) => /^content\/.+\/.*\.md$/.test(name));
  for (const name of nested) warn(`slides/${name} was skipped because it is in a subfolder`);
  // `readSections` already warns about files in content/ that have a known extension.
  const isKnown = (name: string): boolean => /^content\/[^/]+$/.test(name) && EXTENSIONS.test(basename(name));
  const misplaced = files
    .filter((name) => !nested.includes(name) && !isKnown(name) && !BACKUP.test(name))
    .map((name) => `slides/${name}`)
    .filter((file) => statSync(join(root, file)).size < MAX_SECTION_BYTES)
    .filter((file) => /^\s*<!--\s*minutes/.test(readText(root, file)));
  for (const file of misplaced) warn(`${file} was skipped: sections must be named slides/content/NAME.md`);
}

function readSections(root: string, warn: Warn): Record<string, string> {
  const names = visibleFilesIn(root, 'slides/content').filter((name) => EXTENSIONS.test(name));
  const texts: Record<string, string> = {};
  for (const name of names) {
    const [file, intendedName] = [`slides/content/${name}`, name.replace(EXTENSIONS, '.md')];
    const text = readText(root, file);
    if (name.endsWith('.md')) {
      // A slide may show a conflict as an example.
      const prose = withoutFences(text);
      if (hasConflict(prose)) throw new DeckError(`${file} ${conflictIn(prose)}`);
      if (/[#?]/.test(name)) throw new DeckError(`${file} cannot be loaded with # or ? in its name: rename it`);
      if (name.includes('%')) warn(`${file} has % in its name, which only slides build can load: rename it`);
      if (encodingOf(readFileSync(join(root, file))) === 'windows-1252' || text.includes('\0')) {
        warn(`${file} is not valid UTF-8, so some characters may look wrong: save it as UTF-8`);
      }
      const curly = prose.split('\n').findIndex((line) => CURLY_ATTRIBUTE.test(line));
      if (curly >= 0) warn(`${file} has curly quotes in a tag on line ${curly + 1}: use straight quotes (")`);
      texts[name.replace(/\.md$/, '')] = text;
    } else if (!names.includes(intendedName) && (/\.(mdx?|markdown)\b/i.test(name) || /<!--\s*minutes/.test(text))) {
      warn(`${file} was skipped: if it is a section, rename it to ${intendedName}`);
    }
  }
  return texts;
}
