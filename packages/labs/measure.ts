/** Runs an experiment in child processes. */
export { runLab, type LabTable } from './lab/measure.ts';
