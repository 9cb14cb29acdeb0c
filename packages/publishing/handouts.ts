/** What may leave an instructor's copy. Whatever builds a handout reads the course through a `Handout`. */
export { cloneAddress, UNKNOWN } from './edition/repository.ts';
export { enforceCourse } from './handout/builds.ts';
export { builtEdition, EDITION_FILE, isEditionCurrent } from './handout/built-page.ts';
export { Handout } from './handout/handout.ts';
export { stampOf } from './handout/limits.ts';
