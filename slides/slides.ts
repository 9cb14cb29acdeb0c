// What sections.ts needs from the deck.
export { minutesOf, PATHS, slidesOf, type Path, type Slide } from '../packages/classroom/slides.ts';
