import { fieldsIn } from './badge.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { qrCode } from './qr.ts';
import type { Wall } from './projector.ts';
import type { Route } from './web.ts';

/** How often the page hears of what is new, in milliseconds. */
const EVERY = 150;
/** Light modules around a code, so that a camera finds its edge. */
const QUIET = 4;

/** What the wall's page hears, and what it asks for. Only who has the key in its address is heard. */
export function controlWall(wall: Wall, key: string): Readonly<Record<string, Route>> {
  return {
    '/wall/events': {
      open(query, send) {
        if (!query.has(key)) return undefined;
        let [told, coded] = ['', ''];
        const tell = (): void => {
          const view = wall.view();
          const { phone = '' } = view;
          if (phone !== coded) send(JSON.stringify({ qr: qrSvg((coded = phone)) }));
          const now = JSON.stringify(view);
          if (now !== told) send((told = now));
        };
        tell();
        const timer = setInterval(tell, EVERY);
        return () => clearInterval(timer);
      },
    },
    '/wall/do': {
      take(query, text) {
        if (!query.has(key)) return false;
        const { do: what, act, id, step } = fieldsIn(text);
        if (what === 'act')
          wall.act(typeof act === 'string' && Object.hasOwn(ACTS, act) ? (act as ActName) : undefined);
        if (what === 'choose') wall.choose(Number.isSafeInteger(id) ? (id as number) : undefined);
        if (what === 'step') wall.step(step === -1 ? -1 : 1);
        if (what === 'hide') wall.hide();
        return true;
      },
    },
  };
}

function qrSvg(text: string): string {
  const modules = qrCode(text);
  const size = modules.length + 2 * QUIET;
  const dark = modules.flatMap((row, y) => row.flatMap((is, x) => (is ? [`M${x + QUIET} ${y + QUIET}h1v1h-1z`] : [])));
  const attributes = `viewBox="0 0 ${size} ${size}" role="img" aria-label="QR code: join by phone"`;
  return `<svg ${attributes} shape-rendering="crispEdges"><path d="${dark.join('')}"/></svg>`;
}
