import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { ROOT } from '../../platform/fs/root.ts';
import { builtEdition, NOT_BUILT } from '../browser/edition.ts';

export interface Page {
  readonly type: string;
  readonly text: string;
}

const PAGE_FOLDER = join(import.meta.dirname, 'page');

/** Read on each request, so that it can be built while the room is open. */
const BROWSER_EDITION: Page = {
  type: 'text/html; charset=utf-8',
  get text() {
    return builtEdition() ?? NOT_BUILT;
  },
};

/** The pages that every machine in the room can fetch, by path. None of the scripts contains step code. */
export async function buildPages(): Promise<ReadonlyMap<string, Page>> {
  const [projectorScript, phoneScript] = await Promise.all([
    bundle(`import ${JSON.stringify(join(PAGE_FOLDER, 'projector.ts'))};`),
    bundle(`import ${JSON.stringify(join(PAGE_FOLDER, 'phone.ts'))};`),
  ]);
  return new Map([
    ['/wall', html('projector.html')],
    ['/wall.js', script(projectorScript)],
    ['/scene.css', styleSheet(join(ROOT, 'src/canvas/draw/scene.css'))],
    ['/class-picture.css', styleSheet(join(PAGE_FOLDER, 'class-picture.css'))],
    ['/', html('phone.html')],
    ['/workshop', BROWSER_EDITION],
    ['/phone.js', script(phoneScript)],
  ]);
}

/** Kept apart from the other pages, which every machine in the room can fetch. */
export async function buildBoardPages(): Promise<ReadonlyMap<string, Page>> {
  const code = await bundle(`import ${JSON.stringify(join(import.meta.dirname, 'page', 'board.ts'))};`);
  return new Map([
    ['/board', html('board.html')],
    ['/board.js', script(code)],
  ]);
}

function html(name: string): Page {
  return { type: 'text/html; charset=utf-8', text: readFileSync(join(PAGE_FOLDER, name), 'utf8') };
}

function styleSheet(file: string): Page {
  return { type: 'text/css', text: readFileSync(file, 'utf8') };
}

function script(text: string): Page {
  return { type: 'text/javascript; charset=utf-8', text };
}

async function bundle(contents: string): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: ROOT },
    write: false,
    bundle: true,
    minify: true,
    format: 'esm',
    platform: 'browser',
    target: 'es2022',
    charset: 'utf8',
    tsconfigRaw: {},
  });
  return outputFiles[0]!.text;
}
