/** What a student edition has in place of the solutions, and what an instructor is told about a handout. */
export { startersToPublish } from './edition/edition-files.ts';
export { recordDemos } from './edition/record-demos.ts';
export { endingClusters, recordDays, recordTrials } from './edition/record-trials.ts';
export { courseWarnings, problemsOfHandouts } from './handout/check-handouts.ts';
export { describeUndeclared } from './handout/notes.ts';
