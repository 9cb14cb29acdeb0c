import * as v from 'valibot';
import type { Handler } from './channel/endpoint.ts';
import type { DeckAnswer } from './projector-view.ts';
import type { Projector } from './projector.ts';
import { qrSvg } from './qr.ts';
import { Act, SlideState } from './slide-state.ts';
import { ifValid, Integer, readValue, type Shape } from '../../../src/platform/schema.ts';

/** A command of the projector view or the deck. A `slide` command also has the fields of a `SlideState`. */
export const Control = v.looseObject({
  do: v.picklist(['page', 'view', 'slide', 'act', 'press', 'hide', 'choose', 'step', 'words']),
  act: ifValid(Act),
  step: v.fallback(v.picklist([1, -1]), 1),
  words: ifValid(v.string()),
});
type Control = Shape<typeof Control>;

/** `page` is the HTML of the projector view. */
export function projectorControls(
  projector: Projector,
  page: string,
  onSlide: (slide: SlideState) => void,
): Handler<Control> {
  let qr = { url: '', svg: qrSvg('') };

  function qrFor(url = ''): string {
    if (url !== qr.url) qr = { url, svg: qrSvg(url) };
    return qr.svg;
  }

  /** For a slide's state, returns whether the room follows it. */
  function run(fields: Control): boolean | undefined {
    const { do: command, act, step, words } = fields;
    const id = readValue(Integer, fields.id);
    if (words !== undefined) projector.setRumor(words);
    if (command === 'act') projector.act(act);
    if (command === 'press') projector.press(step, act);
    if (command === 'hide' && id !== undefined) projector.select(id);
    if (command === 'choose') projector.select(id);
    if (command === 'step') projector.moveSelection(step);
    if (command === 'hide') projector.toggleName();
    if (command !== 'slide') return undefined;
    const slide = readValue(SlideState, fields);
    if (slide === undefined) return false;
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
