import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ANY_REGISTRY } from '../../kit/lock.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';

interface LockFile {
  readonly packages: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

const read = <T>(name: string): T => JSON.parse(readFileSync(join(ROOT, name), 'utf8')) as T;
const lock = read<LockFile>('package-lock.json');

const settings = readFileSync(join(ROOT, '.npmrc'), 'utf8');

// The offline kit needs addresses, and tells npm to replace them.
test('the lock file names no registry', () => {
  const addresses = Object.values(lock.packages).flatMap(({ resolved }) => resolved ?? []);
  expect(settings.includes(ANY_REGISTRY) ? [] : addresses).toEqual([]);
});

test('each Linux binary names its C library', () => {
  const binaries = Object.entries(lock.packages).filter(([path]) => /-(gnu|musl)$/.test(path));
  expect(binaries.map(([path]) => path)).toContain('node_modules/@rolldown/binding-linux-x64-musl');
  for (const [path, { libc }] of binaries) expect(libc, path).toEqual([path.endsWith('-gnu') ? 'glibc' : 'musl']);
});

test('the lock file knows what package.json declares', () => {
  expect(lock.packages['']!['dependencies']).toEqual(read<{ dependencies: object }>('package.json').dependencies);
});
