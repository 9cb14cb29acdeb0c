import { join } from 'node:path';
import type { InlineConfig } from 'vite';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Handout } from '../../publishing/handouts.ts';

export const PLAYER = 'packages/classroom/player';
export const PLAYER_SCRIPT = `${PLAYER}/main.ts`;

/** Where a built deck and its PDF go. The instructor's own has every solution, so it is kept apart. */
export function outputFolder(handout: Handout | undefined): string {
  return join(ROOT, 'dist', handout === undefined ? 'private-slides' : 'slides');
}

/** What serving and building have in common. */
export function viteConfig(): InlineConfig {
  return {
    configFile: false,
    root: join(ROOT, 'slides'),
    // The page's script is outside Vite's root.
    resolve: { alias: { [`/${PLAYER_SCRIPT}`]: join(ROOT, PLAYER_SCRIPT) } },
    base: './',
    cacheDir: join(ROOT, 'node_modules', '.vite-slides'),
    // Otherwise Vite takes the PostCSS settings of any project in a folder above.
    css: { postcss: {} },
    publicDir: false,
    clearScreen: false,
    logLevel: 'warn',
  };
}
