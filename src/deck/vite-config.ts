import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { InlineConfig } from 'vite';
import type { Handout } from '../distribution/handout/handout.ts';

/** The repository's folder. */
export const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Where a built deck and its PDF go. The instructor's own has every solution, so it is kept apart. */
export function outputFolder(handout: Handout | undefined): string {
  return join(ROOT, 'dist', handout === undefined ? 'private-slides' : 'slides');
}

/** What serving and building have in common. */
export function viteConfig(): InlineConfig {
  return {
    configFile: false,
    root: fileURLToPath(new URL('../../slides/', import.meta.url)),
    base: './',
    cacheDir: fileURLToPath(new URL('../../node_modules/.vite-slides/', import.meta.url)),
    // Otherwise Vite takes the PostCSS settings of any project in a folder above.
    css: { postcss: {} },
    publicDir: false,
    clearScreen: false,
    logLevel: 'warn',
  };
}
