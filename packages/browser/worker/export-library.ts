/** Runs the library's exporter on the files of this worker. */
import { strToU8 } from 'fflate';
import { libraryFiles } from '../../library/exporter.ts';
import { gunzipJson } from '../shared/gunzip-json.ts';
import type { LibraryPart, PagePlan } from '../shared/protocol.ts';
import { filesBelow, replaceFile, WORKSHOP } from './files.ts';
import { SUCRASE } from './module-compiler.ts';

/** `packed` is the page's `LIBRARY_PART`. */
export async function exportLibrary(
  packed: string,
  plan: PagePlan,
  release: string,
): Promise<ReadonlyMap<string, Uint8Array>> {
  const { files, chalk } = gunzipJson(packed) as LibraryPart;
  for (const [path, text] of Object.entries(files)) replaceFile(path, text);
  function read(path: string): Uint8Array | undefined {
    const text = WORKSHOP.read(path);
    return text === undefined ? undefined : strToU8(text);
  }
  function list(folder: string): string[] {
    const names = Object.keys(filesBelow(folder)).map((path) => path.slice(folder.length + 1));
    return names.filter((name) => !name.includes('/')).sort();
  }
  return libraryFiles({ read, list, compiler: SUCRASE }, { ...plan, versions: { workshop: release, chalk } });
}
