/** Builds the room's own pages, each as one HTML document. None contains step code, or anything from a lesson. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { BUNDLED_COURSE } from '../../../src/course/declarations/bundled-course.ts';
import { STYLE_SHEETS } from '../../canvas/runs.ts';

const PAGE_FOLDER = join(import.meta.dirname, 'page');

/** The only page that needs no credential. It fetches any other through an encrypted request. */
export function buildJoinPage(): Promise<string> {
  return buildPage('phone.html', 'join.ts');
}

export function buildProjectorPage(): Promise<string> {
  const styles = [join(ROOT, STYLE_SHEETS.scene), join(PAGE_FOLDER, 'class-picture.css')];
  return buildPage('projector.html', 'projector.ts', styles);
}

export function buildBoardPage(): Promise<string> {
  return buildPage('board.html', 'board.ts');
}

async function buildPage(page: string, script: string, styles: readonly string[] = []): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [join(PAGE_FOLDER, script)],
    write: false,
    bundle: true,
    minify: true,
    format: 'esm',
    platform: 'browser',
    target: 'es2022',
    charset: 'utf8',
    tsconfigRaw: {},
    plugins: [BUNDLED_COURSE],
  });
  const css = styles.map((file) => readFileSync(file, 'utf8')).join('\n');
  return readFileSync(join(PAGE_FOLDER, page), 'utf8')
    .replace('<!-- styles -->', () => `<style>${css}</style>`)
    .replace('<!-- script -->', () => `<script type="module">${outputFiles[0]!.text}</script>`);
}
