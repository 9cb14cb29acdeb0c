/** Reads a submission as the grader does. It runs in a browser too. */
export { tarEntries } from './archives/tar.ts';
export { looksLikeArchive } from './submissions/detect-archive.ts';
export { archiveEntries, type Source } from './submissions/people.ts';
export { findPeople, type Submission } from './submissions/take-in.ts';
