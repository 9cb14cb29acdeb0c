/** What JavaScript, browsers and Node offer that a run's seed does not determine. A platform may lack any of it. */

export interface Source {
  /** As a learner writes it. */
  readonly name: string;
  readonly owner: object;
  readonly key: string;
  readonly instead: string;
  readonly isTimer?: boolean;
  /** Whether this call gives the code no reading of a clock. */
  readonly isHarmless?: (args: readonly unknown[], isNew: boolean) => boolean;
}

interface BuiltIns {
  readonly 'node:module': { syncBuiltinESMExports(): void };
  readonly 'node:crypto': object;
  readonly 'node:os': object;
}

const USE_RANDOM = 'unseeded, so the run would not be reproducible. Use the `random` you are given';
const USE_ROUNDS =
  'not available, because nodes run on simulated time. Use rounds or a timer effect, or `this.world.after` in step 08';

const DATE: Partial<Source> = { name: 'new Date()', isHarmless: (args, isNew) => isNew && args.length > 0 };

export const SOURCES: readonly Source[] = [
  ...globals('Math', 'random', { instead: USE_RANDOM }),
  ...globals('crypto', 'getRandomValues randomUUID', { instead: USE_RANDOM }),
  ...exportsOf('crypto', /^(random|generate.*Sync$)/, USE_RANDOM),
  ...globals('', 'setTimeout setInterval setImmediate', { isTimer: true }),
  ...globals('Date', 'now'),
  ...globals('', 'Date', DATE),
  ...globals('Date.prototype', 'constructor', DATE),
  ...globals('Temporal.Now', 'instant zonedDateTimeISO plainDateTimeISO plainDateISO plainTimeISO'),
  ...globals('Intl.DateTimeFormat.prototype', 'format formatToParts', { isHarmless: ([date]) => date !== undefined }),
  ...globals('performance', 'now timeOrigin mark measure toJSON nodeTiming eventLoopUtilization'),
  ...globals('Event.prototype', 'timeStamp'),
  ...globals('File.prototype', 'lastModified'),
  ...globals('process.hrtime', 'bigint'),
  ...globals('process', 'hrtime', { isHarmless: isConsoleTimer }),
  ...globals('process', 'uptime cpuUsage threadCpuUsage resourceUsage'),
  ...exportsOf('os', /^uptime$/, USE_ROUNDS),
];

/** Undefined outside Node. */
export function builtIn<Name extends keyof BuiltIns>(name: Name): BuiltIns[Name] | undefined {
  const { process } = globalThis as { process?: { getBuiltinModule?(name: string): unknown } };
  return process?.getBuiltinModule?.(name) as BuiltIns[Name] | undefined;
}

/** `path` leads from the global object to the owner of `keys`. They are clocks, unless `details` says otherwise. */
function globals(path: string, keys: string, details: Partial<Source> = {}): Source[] {
  const parts = path === '' ? [] : path.split('.');
  const owner = parts.reduce<object | undefined>((each, key) => Object(each)[key], globalThis);
  if (owner === undefined) return [];
  const nameOf = (key: string): string => [...parts.filter((part) => part !== 'prototype'), key].join('.');
  return keys.split(' ').map((key) => ({ name: nameOf(key), owner, key, instead: USE_ROUNDS, ...details }));
}

function exportsOf(module: 'crypto' | 'os', pattern: RegExp, instead: string): Source[] {
  const owner = builtIn(`node:${module}`) ?? {};
  const keys = Object.keys(owner).filter((key) => pattern.test(key));
  return keys.map((key) => ({ name: `${module}.${key}`, owner, key, instead }));
}

/** Node's `console.time` calls `process.hrtime`, but only prints what it measures. */
function isConsoleTimer(): boolean {
  return new Error().stack?.includes('node:internal/util/debuglog') === true;
}
