import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { transform, type TransformFailure } from 'esbuild';
import { readText } from '../../course/content/material.ts';
import { tellMissingFile } from '../../platform/fs/missing-file.js';
import { DeckError, namesIn, type Tell } from './deck-files.ts';
import { diagnoseSlideSource } from '../../course/source/diagnose.ts';
import { describeDiagnosis } from '../../course/source/diagnosis.ts';

const FOLDERS = ['slides', 'slides/element', 'slides/model', 'slides/stage'];
const NEEDED = ['slides/index.html', 'slides/main.ts', 'slides/sections.ts'];
/** Only what lies in the same folder or below it: the rest is not the deck's. */
const IMPORT = /^import (?:.* from )?['"](\.\/[^'"?]+\.\w+)['"]/gm;

/** Refuses code and styles of the deck that are missing or cannot be read. */
export async function checkSources(root: string, tell: Tell): Promise<void> {
  for (const file of NEEDED) refuseIfMissing(root, file);
  for (const folder of FOLDERS) {
    const sources = namesIn(root, folder).filter((name) => /\.(ts|css|html)$/.test(name));
    for (const name of sources) await checkSource(root, `${folder}/${name}`, tell);
  }
}

function refuseIfMissing(root: string, file: string): void {
  if (!existsSync(join(root, file))) throw new DeckError(tellMissingFile(root, join(root, file)));
}

async function checkSource(root: string, file: string, tell: Tell): Promise<void> {
  const text = readText(root, file);
  const diagnosis = diagnoseSlideSource(join(root, file));
  if (diagnosis !== undefined) throw new DeckError(describeDiagnosis(diagnosis, file));
  if (file.endsWith('.ts')) await checkCode(root, file, text);
  if (file.endsWith('.css')) await checkStyles(file, text, tell);
}

async function checkCode(root: string, file: string, text: string): Promise<void> {
  const { code } = await transform(text, { loader: 'ts' });
  for (const [, imported] of code.matchAll(IMPORT)) refuseIfMissing(root, join(dirname(file), imported!));
}

/** Browsers forgive most mistakes in styles, so this only warns. Where the build does not, it names no line. */
async function checkStyles(file: string, text: string, tell: Tell): Promise<void> {
  const { errors = [], warnings = [] }: Partial<TransformFailure> = await transform(text, { loader: 'css' }).catch(
    (error: Partial<TransformFailure>) => error,
  );
  const first = [...errors, ...warnings.filter(({ id }) => id === 'css-syntax-error')][0];
  const place = first?.notes[0]?.location ?? first?.location;
  if (place) tell(`${file}, line ${place.line}: ${first!.text}`);
}
