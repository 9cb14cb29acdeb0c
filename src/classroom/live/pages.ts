import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { ROOT } from '../../platform/fs/root.ts';
import { builtEdition, NOT_BUILT } from '../browser/edition.ts';

export interface Page {
  readonly type: string;
  readonly text: string;
}

const PAGE = join(import.meta.dirname, 'page');

/** Read on each request, so that it can be built while the room is open. */
const BROWSER_EDITION: Page = {
  type: 'text/html; charset=utf-8',
  get text() {
    return builtEdition() ?? NOT_BUILT;
  },
};

/** The pages that every machine in the room can fetch, by path. None of the scripts contains step code. */
export async function buildPages(): Promise<ReadonlyMap<string, Page>> {
  const [wallScript, phoneScript] = await Promise.all([
    bundled(`import ${JSON.stringify(join(PAGE, 'wall.ts'))};`),
    bundled(`import ${JSON.stringify(join(PAGE, 'phone.ts'))};`),
  ]);
  return new Map([
    ['/wall', html('wall.html')],
    ['/wall.js', script(wallScript)],
    ['/', html('phone.html')],
    ['/workshop', BROWSER_EDITION],
    ['/phone.js', script(phoneScript)],
  ]);
}

/** Kept apart from the other pages, which every machine in the room can fetch. */
export async function buildBoardPages(): Promise<ReadonlyMap<string, Page>> {
  const code = await bundled(`import ${JSON.stringify(join(import.meta.dirname, 'page', 'board.ts'))};`);
  return new Map([
    ['/board', html('board.html')],
    ['/board.js', script(code)],
  ]);
}

function html(name: string): Page {
  return { type: 'text/html; charset=utf-8', text: readFileSync(join(PAGE, name), 'utf8') };
}

function script(text: string): Page {
  return { type: 'text/javascript; charset=utf-8', text };
}

async function bundled(contents: string): Promise<string> {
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
