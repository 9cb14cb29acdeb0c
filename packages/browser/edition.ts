/** Builds the page. */
export { buildEdition } from './build/edition.ts';
