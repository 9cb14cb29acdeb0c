// @ts-check
// Checks the packages that contain native binaries. Plain JavaScript that imports only Node built-ins.
import { closeSync, existsSync, fstatSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolders } from './packages.js';

const ELF_64 = '\x7fELF\x02\x01';
const [HEADER_BYTES, SECTION_TABLE_AT] = [64, 40];

/** These are optional dependencies, so npm reports success even if their download fails. @param {string} root */
export function missingBinaries(root) {
  return forThisLibc(binaryFolders(root)).filter((folder) => !existsSync(join(root, folder)));
}

/** Drops the packages that are built for the other C library of Linux. @param {string[]} folders */
export function forThisLibc(folders) {
  const other = thisLibc() === 'musl' ? '-gnu' : '-musl';
  return folders.filter((folder) => !folder.includes(other));
}

/** As npm names it. Only Linux has one. */
export function thisLibc() {
  if (process.platform !== 'linux') return undefined;
  return hasGlibc() ? 'glibc' : 'musl';
}

function hasGlibc() {
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (process.report.getReport());
  return header.glibcVersionRuntime !== undefined;
}

/** Detects an interrupted install, which may have left truncated files. @param {string} root */
export function isInstallIncomplete(root) {
  /** @param {string} name */
  const has = (name) => existsSync(join(root, 'node_modules', name));
  // Package managers write these last.
  if (has('vitest') && !['.bin', '.package-lock.json', '.modules.yaml', '.yarn-integrity'].some(has)) return true;
  if (process.platform !== 'linux') return false;
  const folders = binaryFolders(root)
    .map((folder) => join(root, folder))
    .filter((folder) => existsSync(folder));
  const files = folders.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  return files.filter((file) => file.endsWith('.node')).some(isTruncated);
}

/** @param {string} root */
function binaryFolders(root) {
  return packageFolders(root).filter((folder) => folder.includes(`${process.platform}-${process.arch}`));
}

/**
 * Linux loads a truncated library without an error, then kills the process. The ELF section table comes last, so an
 * offset past the end of the file reveals truncation.
 * @param {string} file
 */
function isTruncated(file) {
  const header = Buffer.alloc(HEADER_BYTES);
  let fd;
  try {
    fd = openSync(file, 'r');
    readSync(fd, header);
    const isLibrary = header.toString('latin1').startsWith(ELF_64);
    return isLibrary && header.readBigUInt64LE(SECTION_TABLE_AT) > fstatSync(fd).size;
  } catch {
    // An unreadable file gets its own error message when it is loaded.
    return false;
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
}
