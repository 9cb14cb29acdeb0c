/** Checks the slides before a class. */
export { problemOfSlides } from './deck/check-deck.ts';
export { lacksCloneAddress } from './deck/clone-address.ts';
export { isOfAbsentStep } from './deck/deck-content.ts';
export { describeOwnTimetables } from './deck/own-timetables.ts';
