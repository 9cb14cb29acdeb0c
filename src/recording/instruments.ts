import { CardLog } from './cards/card-log.ts';
import { EventRecorder, notePrinted } from './events/event-recorder.ts';

/** What a session needs to look inside nodes. The tour leaves it out, to show its first picture sooner. */
export const INSTRUMENTS = { EventRecorder, CardLog, notePrinted };
