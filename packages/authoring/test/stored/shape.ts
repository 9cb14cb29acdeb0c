import { gunzipSync, strFromU8 } from 'fflate';
import type { Files } from '../../../../test/stored/archives.ts';

/** The names of the files, and the keys and types in their JSON, without what varies from one run to the next. */
export function shapeOf(files: Files): string {
  const lines = Object.entries(files).flatMap(([name, bytes]) => {
    if (name.endsWith('checksums.json')) return [name];
    const text = strFromU8(name.endsWith('.gz') ? gunzipSync(bytes) : bytes);
    return /\.json(\.gz)?$/.test(name) ? pathsIn(JSON.parse(text), generalize(name)) : [generalize(name)];
  });
  return [...new Set(lines)].sort().join('\n');
}

function generalize(name: string): string {
  return name
    .replace(/(?<=\/(replays|demos)\/).*/, '*')
    .replace(/\d\d-[a-z-]+(\/[a-z-]+\.ts)?/g, 'STEP')
    .replace(/\d+/g, '0');
}

function pathsIn(value: unknown, path: string): string[] {
  // Browser storage holds JSON in strings.
  if (typeof value === 'string' && value.startsWith('{"version"')) return pathsIn(JSON.parse(value), path);
  if (typeof value !== 'object' || value === null) return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, each]) => pathsIn(each, `${path}.${generalize(key)}`));
}
