/** The command that another package extends. */
export { check, namesWork } from './commands/check.ts';
