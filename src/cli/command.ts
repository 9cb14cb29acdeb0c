/** What a command is, and what a package can add to the workshop. */
import type { Arguments } from '../platform/arguments.ts';
import type { SecondOpinionFor } from '../runner/tests/runner.ts';
import type { Usage } from '../terminal/usage.ts';
import type { UnpackSubmission } from '../update/import/unpack-steps.ts';
import type { WatchExtension } from '../watch/session/page.ts';

export interface Command extends Usage {
  /** Resolves to the exit code. */
  run(args: Arguments, context: Context): Promise<number>;
}

/** Commands by name, loaded when they are asked for. */
export type Commands = Readonly<Record<string, () => Promise<Command>>>;

/** Work that a package does for the commands of others. Each hook has at most one package. */
interface Hooks {
  /** Must agree before a step is done. */
  readonly secondOpinion?: SecondOpinionFor;
  /** Throws if a pull has hidden work from `steps/`. Resolves to a warning about anything else, or an empty string. */
  readonly checkRepository?: (root: string) => Promise<string>;
  /** Reads a zip whose layout `update --from` does not know. */
  readonly unpackSubmission?: UnpackSubmission;
}

/** The default export of a package's `index.ts`. Every command loads that file, so it imports its code on demand. */
export interface Package extends Hooks {
  /** A command replaces one of the same name in the workshop, or in a package above it in the list. */
  readonly commands?: Commands;
  readonly help?: Help;
  readonly watch?: () => Promise<WatchExtension>;
  readonly projects?: readonly Project[];
}

/** The rows of `node rumor help`, by who needs them. Authors get only the commands' names. */
export interface Help {
  readonly learners?: readonly HelpRow[];
  readonly instructors?: readonly HelpRow[];
  readonly authors?: readonly string[];
}

export type HelpRow = readonly [example: string, purpose: string];

/** A folder with a `tsconfig.json` of its own. */
export interface Project {
  readonly folder: string;
  /** The folders in which `npm ci` must have run. */
  readonly installs?: readonly string[];
  /** The name of its Vitest project, if it also has a `vitest.config.ts`. */
  readonly suite?: string;
}

/** What this copy of the workshop can do. */
export interface Context extends Hooks {
  readonly commands: Commands;
  readonly packages: readonly Package[];
}
