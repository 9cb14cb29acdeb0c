/** An in-memory workshop folder, so that the modules that read solutions, hints and replays run unchanged. */
import { files as material } from 'generated:files';
import type { Files } from '../protocol.ts';
import { relative } from './path.ts';

export const ROOT = '/';
let files = new Map<string, string>();

export function mount(work: Files): void {
  files = new Map(Object.entries({ ...material, ...work }));
}

export function filesBelow(folder: string): Files {
  const prefix = `${relative(ROOT, folder)}/`;
  return Object.fromEntries([...files].filter(([name]) => name.startsWith(prefix)));
}

export function readdirSync(folder: string): string[] {
  return Object.keys(filesBelow(folder)).map((name) => relative(folder, name));
}

export function existsSync(path: string): boolean {
  return files.has(relative(ROOT, path)) || readdirSync(path).length > 0;
}

export function readFileSync(path: string, encoding?: 'utf8'): string | Uint8Array {
  const text = readText(path);
  return encoding === undefined ? new TextEncoder().encode(text) : text;
}

export function readText(path: string): string {
  const text = files.get(relative(ROOT, path));
  if (text === undefined) throw Object.assign(new Error(`${path} does not exist`), { code: 'ENOENT' });
  return text;
}

export function replaceFile(path: string, content: string | Uint8Array): void {
  files.set(relative(ROOT, path), typeof content === 'string' ? content : new TextDecoder().decode(content));
}

/** A folder exists as soon as a file is in it. */
export function mkdirSync(): void {}

export function jsonIn(bytes: Uint8Array): unknown {
  return JSON.parse(new TextDecoder().decode(bytes));
}

export function suggestSimilarFile(): string {
  return 'this page has no such file';
}
