import { encode } from 'uqr';

/** Scanners need a blank margin of four modules. */
const QUIET_ZONE = 4;

/** The QR code that phones scan to join, as inline SVG. The page's CSS sets its colors. */
export function qrSvg(text: string): string {
  const { data, size } = encode(text, { ecc: 'L', maskPattern: 0, border: QUIET_ZONE });
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  const attributes = `viewBox="0 0 ${size} ${size}" role="img" aria-label="QR code: join by phone"`;
  const path = `<path shape-rendering="crispEdges" d="${squares.join('')}"/>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${attributes}>${path}</svg>`;
}
