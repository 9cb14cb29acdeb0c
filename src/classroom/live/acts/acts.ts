import type { Act } from './act.ts';
import { cut } from './partition.ts';
import { lid } from './lid.ts';
import { loss } from './loss.ts';
import { rumor } from './rumor.ts';

export const ACTS = { rumor, lid, cut, loss } satisfies Readonly<Record<string, Act>>;

export type ActName = keyof typeof ACTS;
