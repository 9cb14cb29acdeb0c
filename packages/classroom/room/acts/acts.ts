/** The live demonstrations that the instructor can start from the projector view. */
import type { Act } from './act.ts';
import { cut, loss } from './network-faults.ts';
import { lid } from './closed-laptop.ts';
import { rumor } from './rumor.ts';

export const ACTS = { rumor, lid, cut, loss } satisfies Readonly<Record<string, Act>>;

export type ActName = keyof typeof ACTS;
