import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { plainName } from './misnamed-steps.ts';

/** Says so if a file is not there, but one with another letter case or ending is. */
export function tellNearFile(file: string, noun: 'file' | 'folder' = 'file'): string | undefined {
  const near = existsSync(file) ? undefined : nearPath(file);
  return near === undefined ? undefined : `no such ${noun}, but ${near} exists`;
}

function nearPath(path: string): string | undefined {
  if (existsSync(path)) return path;
  const folder = dirname(path) === path ? undefined : nearPath(dirname(path));
  if (folder === undefined) return undefined;
  const names = namesIn(folder);
  const meant = plainName(basename(path));
  const found =
    names.find((name) => plainName(name) === meant) ?? names.find((name) => stemOf(plainName(name)) === stemOf(meant));
  return found === undefined ? undefined : join(folder, found);
}

function stemOf(name: string): string {
  return name.replace(/(?<=.)\.\w+(\.rtf)?$/, '');
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
