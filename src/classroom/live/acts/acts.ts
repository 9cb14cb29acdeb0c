import type { Act } from './act.ts';
import { cut, loss } from './network-faults.ts';
import { lid } from './lid.ts';
import { rumor } from './rumor.ts';

export const ACTS = { rumor, lid, cut, loss } satisfies Readonly<Record<string, Act>>;

export type ActName = keyof typeof ACTS;
