/** The command that another package extends. */
export { buildKit, kit } from './commands/kit.ts';
