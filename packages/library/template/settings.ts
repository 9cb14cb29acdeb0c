/** The tuning that the demos and the README's examples pass to `join`. Its timeout assumes rounds of one second. */
import type { Options } from './options.ts';

export const settings = {} satisfies Partial<Options>;
