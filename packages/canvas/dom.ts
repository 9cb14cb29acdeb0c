/** Elements and controls. */
export { confirmingButton } from './drawing/confirming-button.ts';
export { button, el, keepKeys, knobControl, setText, type KnobControl } from './drawing/controls.ts';
export { knobOf, type Knob } from './drawing/knobs.ts';
export { numberField, readField } from './drawing/number-field.ts';
export { slidersFor } from './drawing/sliders.ts';
export { prefersStillness, Ticker } from './drawing/ticker.ts';
