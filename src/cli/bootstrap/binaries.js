// @ts-check
// The packages that hold a program for this machine. Plain JavaScript, with imports from Node alone.
import { closeSync, existsSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolders } from './packages.js';

const ELF_64 = '\x7fELF\x02\x01';
const [HEADER_BYTES, SECTION_TABLE_AT] = [64, 40];

/** These are optional to npm, so it ends well when their download breaks off. @param {string} root */
export function missingBinaries(root) {
  const isMusl = process.platform === 'linux' && !hasGlibc();
  const needed = binaryFolders(root).filter((folder) => !folder.includes(isMusl ? '-gnu' : '-musl'));
  return needed.filter((folder) => !existsSync(join(root, folder)));
}

function hasGlibc() {
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (process.report.getReport());
  return header.glibcVersionRuntime !== undefined;
}

/** Was an install cut off, so that files may end in their middle? @param {string} root */
export function isCutOff(root) {
  /** @param {string} name */
  const has = (name) => existsSync(join(root, 'node_modules', name));
  // npm and the others write these last.
  if (has('vitest') && !['.bin', '.package-lock.json', '.modules.yaml', '.yarn-integrity'].some(has)) return true;
  if (process.platform !== 'linux') return false;
  const folders = binaryFolders(root)
    .map((folder) => join(root, folder))
    .filter((folder) => existsSync(folder));
  const files = folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  return files.filter((file) => file.endsWith('.node')).some(endsEarly);
}

/** @param {string} root */
function binaryFolders(root) {
  return packageFolders(root).filter((folder) => folder.includes(`${process.platform}-${process.arch}`));
}

/**
 * Linux loads half a library without complaint, and then kills the process. Its section table should come last.
 * @param {string} file
 */
function endsEarly(file) {
  const header = Buffer.alloc(HEADER_BYTES);
  let open;
  try {
    open = openSync(file, 'r');
    readSync(open, header);
    const isLibrary = header.toString('latin1').startsWith(ELF_64);
    return isLibrary && header.readBigUInt64LE(SECTION_TABLE_AT) > fstatSync(open).size;
  } catch {
    // A file that we may not read gets its own message when it is loaded.
    return false;
  } finally {
    if (open !== undefined) closeSync(open);
  }
}
