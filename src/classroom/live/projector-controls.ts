import type { Handler } from './channel/endpoint.ts';
import type { DeckAnswer } from './projector-view.ts';
import type { Projector } from './projector.ts';
import { qrSvg } from './qr.ts';
import { parseActName, parseSlideState, type SlideState } from './slide-state.ts';

/** The commands of the projector view and the deck. `page` is the HTML of that view. */
export function projectorControls(projector: Projector, page: string, onSlide: (slide: SlideState) => void): Handler {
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
    if (command !== 'slide') return undefined;
    const slide = parseSlideState(fields);
    const isLeading = projector.showSlide(slide);
    if (isLeading) onSlide(slide);
    return isLeading;
  }

  return (fields) => {
    if (fields.do === 'page') return { html: page };
    const isLeading = run(fields);
    if (fields.do !== 'slide' && fields.do !== 'view') return {};
    const view = projector.view();
    const answer: DeckAnswer = { view, isLeading, qr: qrFor(view.phone) };
    return answer;
  };
}
