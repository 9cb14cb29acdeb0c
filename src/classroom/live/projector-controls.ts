import { fieldsIn } from './badge.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { qrSvg } from './qr.ts';
import type { Wall } from './projector.ts';
import type { Route } from './web.ts';

/** How often the page hears of what is new, in milliseconds. */
const EVERY = 150;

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
