// @ts-check
/** Importing this module lets the process import TypeScript. It starts in a fraction of the time that tsx takes. */
import { registerHooks } from 'node:module';
import { load, resolve } from './hooks.js';

process.setSourceMapsEnabled(true);
registerHooks({ resolve, load });
