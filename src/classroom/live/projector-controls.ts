import { parseFields } from './badge.ts';
import type { DeckAnswer } from './projector-view.ts';
import type { Projector } from './projector.ts';
import { qrSvg } from './qr.ts';
import { parseActName, parseSlideState, type SlideState } from './slide-state.ts';
import type { Route } from './web-server.ts';

const REFRESH_INTERVAL_MS = 150;
/** The view is repeated this often, so that the page can tell a quiet room from a frozen one. */
const REPEAT_INTERVAL_MS = 3_000;
/** The deck has another origin, or is a file. Only a page that knows the key gets this header. */
const ANY_ORIGIN = { 'access-control-allow-origin': '*' };

interface DeckListeners {
  readonly onSlide: (slide: SlideState) => void;
  readonly onOutdatedDeck: () => void;
}

/** The projector page's event stream, and the commands of that page and the deck. Both require `key` in the URL. */
export function projectorRoutes(
  projector: Projector,
  key: string,
  { onSlide, onOutdatedDeck }: DeckListeners,
): Readonly<Record<string, Route>> {
  let qr = { url: '', svg: qrSvg('') };

  function qrFor(url = ''): string {
    if (url !== qr.url) qr = { url, svg: qrSvg(url) };
    return qr.svg;
  }

  /** For a slide's state, returns whether the room follows it. */
  function run(fields: Readonly<Record<string, unknown>>): boolean | undefined {
    const { do: command, id, step, words } = fields;
    const act = parseActName(fields.act);
    if (typeof words === 'string') projector.setRumor(words);
    if (command === 'act') projector.act(act);
    if (command === 'press') projector.press(step === -1 ? -1 : 1, act);
    if (command === 'hide' && Number.isSafeInteger(id)) projector.select(id as number);
    if (command === 'choose') projector.select(Number.isSafeInteger(id) ? (id as number) : undefined);
    if (command === 'step') projector.moveSelection(step === -1 ? -1 : 1);
    if (command === 'hide') projector.toggleName();
    if (command === 'framed') onOutdatedDeck();
    // A slide's state is a superset of what `poll` has always taken.
    if (command !== 'slide' && command !== 'poll') return undefined;
    const slide = parseSlideState(fields);
    // The deck of 0.3.0 cannot tell one class from the next.
    if (slide.timetable !== undefined && slide.classId === undefined) onOutdatedDeck();
    const isLeading = projector.showSlide(slide);
    if (isLeading) onSlide(slide);
    return isLeading;
  }

  return {
    '/wall/events': {
      open(query, send) {
        if (!query.has(key)) return undefined;
        let lastView = '';
        let lastQr = '';
        const sendChanges = (): void => {
          const view = projector.view();
          const svg = qrFor(view.phone);
          const json = JSON.stringify(view);
          if (svg !== lastQr) send(JSON.stringify({ qr: svg }));
          if (json !== lastView) send(json);
          lastQr = svg;
          lastView = json;
        };
        sendChanges();
        const timers = [
          setInterval(sendChanges, REFRESH_INTERVAL_MS),
          setInterval(() => send(lastView), REPEAT_INTERVAL_MS),
        ];
        return () => timers.forEach(clearInterval);
      },
    },
    '/wall/do': {
      post(query, text) {
        if (!query.has(key)) return false;
        const fields = parseFields(text);
        const isLeading = run(fields);
        if (fields.do !== 'slide' && fields.do !== 'view') return { status: 204, headers: ANY_ORIGIN };
        const view = projector.view();
        const answer: DeckAnswer = { view, isLeading, qr: qrFor(view.phone) };
        return { status: 200, json: answer, headers: ANY_ORIGIN };
      },
    },
  };
}
