import { existsSync } from 'node:fs';
import { dirname, extname, join } from 'node:path';
import { transform, type TransformFailure } from 'esbuild';
import { readText } from '../../../src/course/content/material.ts';
import { describeMissingFile } from '../../../src/platform/fs/missing-file.js';
import { DeckError, visibleFilesIn, type Warn } from './deck-files.ts';
import { diagnoseSlideSource } from '../../../src/course/source/diagnose.ts';
import { describeDiagnosis } from '../../../src/course/source/diagnosis.ts';
import { importedPaths } from '../../../src/course/source/imports.ts';
import { PLAYER, PLAYER_SCRIPT } from './vite-config.ts';

const FOLDERS = ['slides', PLAYER, ...['element', 'model', 'stage'].map((name) => `${PLAYER}/${name}`)];
const REQUIRED_FILES = ['slides/index.html', PLAYER_SCRIPT, 'slides/sections.ts', 'slides/theme.css'];

/** Throws a DeckError if a script or stylesheet of the deck is missing or unreadable. */
export async function checkSources(root: string, warn: Warn): Promise<void> {
  for (const file of REQUIRED_FILES) requireFile(root, file);
  for (const folder of FOLDERS) {
    const sources = visibleFilesIn(root, folder).filter((name) => /\.(ts|css|html)$/.test(name));
    for (const name of sources) await checkSource(root, `${folder}/${name}`, warn);
  }
}

function requireFile(root: string, file: string): void {
  if (!existsSync(join(root, file))) throw new DeckError(describeMissingFile(root, join(root, file)));
}

async function checkSource(root: string, file: string, warn: Warn): Promise<void> {
  const text = readText(root, file);
  const diagnosis = diagnoseSlideSource(join(root, file));
  if (diagnosis !== undefined) throw new DeckError(describeDiagnosis(diagnosis, file));
  if (file.endsWith('.ts')) await checkCode(root, file, text);
  if (file.endsWith('.css')) await checkStyles(file, text, warn);
}

async function checkCode(root: string, file: string, text: string): Promise<void> {
  const { code } = await transform(text, { loader: 'ts' });
  // Imports from outside the file's folder are not part of the deck, and those with a query are resolved by Vite.
  const paths = importedPaths(code).filter(
    (path) => path.startsWith('./') && extname(path) !== '' && !path.includes('?'),
  );
  for (const path of paths) requireFile(root, join(dirname(file), path));
}

/** Only warns, because browsers tolerate most CSS errors. If the build fails on one, it gives no line number. */
async function checkStyles(file: string, text: string, warn: Warn): Promise<void> {
  const { errors = [], warnings = [] }: Partial<TransformFailure> = await transform(text, { loader: 'css' }).catch(
    (error: Partial<TransformFailure>) => error,
  );
  const first = [...errors, ...warnings.filter(({ id }) => id === 'css-syntax-error')][0];
  const location = first?.notes[0]?.location ?? first?.location;
  if (location) warn(`${file}, line ${location.line}: ${first!.text}`);
}
