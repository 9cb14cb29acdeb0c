import type { Command } from '../../../src/cli/command.ts';
import { buildKit, kit as kitWithoutPage } from '../../publishing/commands.ts';
import { buildEdition } from '../build/edition.ts';

/** Adds the browser edition to the offline kit. */
export const kit: Command = { ...kitWithoutPage, run: (args) => buildKit(args, buildEdition) };
