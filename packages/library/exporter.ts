/** Assembles a learner's library from any source of files. It needs no Node. */
export { learnerSettings } from './export/learner-settings.ts';
export { libraryFiles, TEMPLATE_NAME, type LibraryPlan } from './export/library-files.ts';
export { judgeApplications } from './export/passing-applications.ts';
export { libraryInputs } from './export/workshop-source.ts';
