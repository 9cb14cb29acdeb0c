/** The tuning that the demos and the README's examples pass to `join`. Any timeout assumes one-second rounds. */
import type { Options } from './options.ts';

export const settings = {} satisfies Partial<Options>;
