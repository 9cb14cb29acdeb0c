/** The format of a slide, for `slides/sections.ts`. It runs in a browser too. */
export { minutesOf, PATHS, slidesOf, type Path, type Slide } from './deck/slide-format.ts';
