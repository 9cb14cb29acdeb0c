/** The paths of the style sheets in `styles.css`, for a page that needs only some, or needs one early. */
export const STYLE_SHEETS = {
  cards: 'packages/canvas/drawing/cards.css',
  playground: 'packages/canvas/playground/view/playground.css',
  scene: 'packages/canvas/drawing/scene.css',
  trials: 'packages/canvas/drawing/trials.css',
} as const;
