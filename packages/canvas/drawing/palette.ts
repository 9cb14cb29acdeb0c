import type { Hue } from '../../../src/recording/views/roles.ts';

/** Okabe and Ito's colours, which most colour-blind people can tell apart; shapes say the same again. */
export const INK = '#e8edf2';
export const MUTED = '#9fb0c0';
export const FAINT = '#526172';
export const GROUND = '#10171f';
const ORANGE = '#e69f00';
const BLUE = '#3a9ad9';
/** Dark, so that the few nodes that a rumor missed stand out among the many that have cooled. */
export const NAVY = '#0072b2';
const CYAN = '#6fdcf0';
export const GRAY = '#74869a';
const VIOLET = '#b39dff';
export const VERMILLION = '#d55e00';
const PINK = '#cc79a7';
export const GREEN = '#2fb58c';
export const YELLOW = '#f0e442';

/** The shade of each hue on the canvas's dark background. */
export const COLORS: Readonly<Record<Hue, string>> = { orange: ORANGE, blue: BLUE, navy: NAVY, cyan: CYAN, red: VERMILLION, pink: PINK, green: GREEN, violet: VIOLET, gray: MUTED, ink: INK };
