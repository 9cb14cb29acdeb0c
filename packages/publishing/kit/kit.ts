import { createWriteStream, existsSync, mkdtempSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { jsonIn } from '../../../src/course/source/read-json.ts';
import { fileTrouble } from '../../../src/platform/fs/file-errors.ts';
import { makeFolder } from '../../../src/platform/fs/files.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { draftOf, moveFile } from '../../../src/platform/fs/replace-file.ts';
import { zip, type ZipEntry } from '../../../src/platform/fs/zip-writer.ts';
import { npm } from '../../../src/platform/process/run-npm.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { EDITION_NAME } from '../handout/built-page.ts';
import { ANY_REGISTRY, neededPackages, PROCESSORS, SYSTEMS, withAddresses, withoutCopy, type Lockfile } from './lock.ts';
import type { Handout } from '../handout/handout.ts';
import { stampOf } from '../handout/limits.ts';
import { courseTestCopies } from '../../../src/course/source/edited-tests.ts';

/** What whoever unpacks the kit reads first. */
const KIT_README = `Rumor Has It: the offline kit
=============================

This kit contains everything you need for the workshop except Node itself
(26 or newer, https://nodejs.org). It works on Linux, macOS and
Windows, on x64 and arm64, without network access.

Copy this whole folder to your machine, open a terminal in it, and run:

    cd rumor-has-it
    npm start

The first start installs the packages from the cache folder, so keep that
folder next to rumor-has-it. If PowerShell blocks npm, use npm.cmd instead.
To check your setup, run:

    node rumor doctor

The manual is in rumor-has-it/docs.
`;
const PAGE_README = `
No Node? Open rumor-has-it/dist/${EDITION_NAME} in a browser instead.
`;

export interface KitOptions {
  readonly handout: Handout;
  /** The student edition's files, to pack instead of the whole handout. */
  readonly edition?: ReadonlyMap<string, Buffer>;
  /** The browser edition's HTML, if this copy can build it. */
  readonly page?: string | undefined;
  /** The archive to write. */
  readonly file: string;
  readonly say: (what: string) => void;
}

export interface KitReport {
  readonly file: string;
  readonly megabytes: number;
  readonly packages: number;
  readonly files: number;
}

/**
 * Explorer unpacks nothing whose path has more than 259 characters, and makes a folder named after the archive
 * first. What npm calls its copies takes 157 of them, so all that we name ourselves is short.
 */
export const KIT_NAME = 'rumor-kit';
const TOP = 'kit';
const CACHE = 'cache';

/** The kit cannot be made as it has to be. */
class KitError extends Refusal {
  override readonly name = 'KitError';
}

/** Makes one archive for a USB stick: the repository, and an npm cache with what it needs on every system. */
export async function makeKit({ handout, edition, page, file, say }: KitOptions): Promise<KitReport> {
  const { root } = handout;
  for (const name of ['package-lock.json', '.npmrc']) {
    if (existsSync(join(root, name))) continue;
    throw new KitError(`the kit needs ${name}, which is missing: copy generated/unpacked/${name}.txt to ${name}`);
  }
  const files = edition ?? new Map(handout.names.map((name) => [name, handout.read(name)]));
  const lock = jsonIn(handout.read('package-lock.json'), 'package-lock.json') as Lockfile;
  const needed = neededPackages(lock);
  const folder = mkdtempSync(join(tmpdir(), 'rumor-kit-'));
  const cache = join(folder, CACHE);
  try {
    say(`fetching ${needed.length} packages for ${SYSTEMS.join(', ')} on ${PROCESSORS.join(' and ')}`);
    // In the repository, because its .npmrc may name a registry.
    await npm(['cache', 'add', '--cache', cache, ...needed.map(({ name, version }) => `${name}@${version}`)], root);
    const lost = withoutCopy(cache, needed).map(({ name, version }) => `${name}@${version}`);
    if (lost.length > 0) throw new KitError(`package-lock.json does not match the registry for ${lost.join(', ')}, so the kit would fail to install`);
    dropAddresses(cache);
    const forNpm = new Map([
      ['package.json', handout.text('package.json')],
      ['package-lock.json', `${JSON.stringify(withAddresses(lock), null, 2)}\n`],
      ['.npmrc', `${handout.text('.npmrc').trimEnd()}\n${ANY_REGISTRY}\n`],
    ]);
    say('testing an offline install');
    await rehearse(folder, cache, forNpm);
    say('packing');
    const entries = [
      ...contentsOf(files, forNpm),
      ...filesBelow(cache, `${TOP}/${CACHE}`),
      { name: `${TOP}/${CACHE}/${stampOf(handout.limits)}`, read: () => Buffer.alloc(0) },
      { name: `${TOP}/README.txt`, read: () => Buffer.from(page === undefined ? KIT_README : KIT_README + PAGE_README) },
    ];
    if (page !== undefined) entries.push({ name: `${TOP}/rumor-has-it/dist/${EDITION_NAME}`, read: () => Buffer.from(page) });
    for (const { name, text } of edition ? [] : courseTestCopies(root))
      entries.push({ name: `${TOP}/rumor-has-it/${name}`, read: () => Buffer.from(text) });
    await writeArchive(file, entries);
    return { file, megabytes: Math.ceil(statSync(file).size / 2 ** 20), packages: needed.length, files: entries.length };
  } finally {
    removeFolder(folder);
  }
}

/** Half an archive never has the name of a whole one. */
async function writeArchive(file: string, entries: readonly Content[]): Promise<void> {
  const draft = draftOf(file);
  try {
    makeFolder(dirname(file));
    await pipeline(Readable.from(zip(readAll(entries))), createWriteStream(draft));
    moveFile(draft, file);
  } catch (error) {
    throw fileTrouble(error, file) ?? error;
  } finally {
    removeFolder(draft);
  }
}

/**
 * The cache keeps what it was told under the addresses of this machine's registry. Nobody needs
 * that: packages are found by their checksums. It would only make the kit larger, and tell tales.
 */
function dropAddresses(cache: string): void {
  for (const name of ['_cacache/index-v5', '_cacache/tmp', '_logs']) removeFolder(join(cache, name));
}

/** Installs from the kit, without a network, as whoever unpacks it does. */
async function rehearse(folder: string, cache: string, forNpm: ReadonlyMap<string, string>): Promise<void> {
  const trial = join(folder, 'trial');
  mkdirSync(trial, { recursive: true });
  for (const [name, text] of forNpm) writeFileSync(join(trial, name), text);
  await npm(['ci', '--offline', '--ignore-scripts', '--no-audit', '--no-fund', '--cache', cache], trial);
  removeFolder(trial);
}

interface Content {
  readonly name: string;
  readonly read: () => Uint8Array;
}

function* contentsOf(files: ReadonlyMap<string, Buffer>, forNpm: ReadonlyMap<string, string>): Generator<Content> {
  for (const [name, bytes] of files) {
    const text = forNpm.get(name);
    yield { name: `${TOP}/rumor-has-it/${name}`, read: () => (text === undefined ? bytes : Buffer.from(text)) };
  }
}

function* filesBelow(folder: string, name: string): Generator<Content> {
  for (const item of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, item.name);
    if (item.isDirectory()) yield* filesBelow(path, `${name}/${item.name}`);
    else if (item.isFile()) yield { name: `${name}/${item.name}`, read: () => readFileSync(path) };
  }
}

function* readAll(contents: readonly Content[]): Generator<ZipEntry> {
  for (const { name, read } of contents) yield { name, bytes: read() };
}
