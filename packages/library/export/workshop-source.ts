import type { ModuleCompiler } from '../../../src/course/source/module-problems.ts';

/** What the exporter reads: the workshop's folder in the terminal, and what the page holds in the browser. */
export interface WorkshopSource {
  /** Paths have slashes, and start at the top of the workshop. Undefined if there is no such file. */
  read(path: string): Uint8Array | undefined;
  /** The names in a folder, sorted. */
  list(folder: string): string[];
  readonly compiler: Pick<ModuleCompiler, 'toJavaScript' | 'builtInExports'>;
}

/** The library code around the steps. It also runs in place. */
export const TEMPLATE_FOLDER = 'packages/library/template';
/** The codec and the socket, which the library shares with the workshop's own clusters. */
const DATAGRAM_FOLDER = 'src/datagram';
const OTHER_FILES = ['LICENSE', 'src/gossip/types.ts'];

/** The files that are exported under their own paths. */
export function sharedFiles({ list }: Pick<WorkshopSource, 'list'>): string[] {
  return [...OTHER_FILES, ...list(DATAGRAM_FOLDER).map((name) => `${DATAGRAM_FOLDER}/${name}`)];
}

/** Everything that the exporter reads besides the steps. */
export function libraryInputs(source: Pick<WorkshopSource, 'list'>): string[] {
  return [...sharedFiles(source), ...source.list(TEMPLATE_FOLDER).map((name) => `${TEMPLATE_FOLDER}/${name}`)];
}
