/** Okabe and Ito's colours, which most colour-blind people can tell apart; shapes say the same again. */
export const INK = '#e8edf2';
export const MUTED = '#9fb0c0';
export const FAINT = '#526172';
const GROUND = '#10171f';
export const ORANGE = '#e69f00';
/** Reserved for removed nodes. It is dark so that the nodes a rumor missed stand out among them. */
export const BLUE = '#0072b2';
/** Reserved for the curve of the nodes that a rumor has reached, whether it is hot or has cooled there. */
export const SKY = '#56b4e9';
export const GRAY = '#74869a';
export const VIOLET = '#b39dff';
export const VERMILLION = '#d55e00';
export const PINK = '#cc79a7';
export const GREEN = '#2fb58c';
export const YELLOW = '#f0e442';
