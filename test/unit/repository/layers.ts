import { modulesIn, type Export, type Module, type Finding } from './modules.ts';
import { checkBrowserBoundary } from './browser-boundary.ts';
import { checkPackages } from './package-borders.ts';
import { listedPackages } from '../../../src/cli/bootstrap/package-list.js';

/**
 * The rooms of `src`, and on which each of them stands. A room stands on rooms above it in this list
 * only, so no chain of imports leads back.
 */
const ROOMS: Readonly<Record<string, readonly string[]>> = {
  gossip: [],
  platform: [],
  datagram: ['gossip'],
  host: ['gossip', 'platform'],
  sim: ['gossip', 'platform', 'host'],
  wire: ['gossip', 'platform', 'datagram', 'host'],
  terminal: ['platform'],
  recording: ['gossip', 'platform', 'host', 'sim'],
  view: ['gossip', 'platform', 'host', 'terminal', 'recording'],
  course: ['gossip', 'platform', 'host', 'sim', 'terminal', 'recording'],
  playback: ['gossip', 'platform', 'host', 'sim', 'recording', 'view', 'course'],
  'terminal-viewer': ['gossip', 'platform', 'host', 'sim', 'terminal', 'recording', 'view', 'playback'],
  cluster: ['gossip', 'platform', 'datagram', 'host', 'sim', 'wire', 'terminal', 'recording', 'playback', 'terminal-viewer'],
  runner: ['gossip', 'platform', 'host', 'sim', 'terminal', 'recording', 'course', 'playback', 'terminal-viewer'],
  learner: ['gossip', 'platform', 'host', 'sim', 'terminal', 'recording', 'course', 'terminal-viewer', 'runner'],
  update: ['platform', 'terminal', 'course', 'runner', 'learner'],
  watch: ['gossip', 'platform', 'host', 'sim', 'terminal', 'recording', 'course', 'playback', 'terminal-viewer', 'runner', 'learner', 'update'],
  cli: ['gossip', 'platform', 'host', 'sim', 'wire', 'terminal', 'recording', 'course', 'playback', 'terminal-viewer', 'cluster', 'runner', 'learner', 'update', 'watch'],
};

/** The room that may write escape codes. */
const KNOWS_ESCAPE_CODES = 'terminal';
/** How they are written, after a backslash. */
const ESCAPES = ['x1b', 'u001b', 'u{1b}', '033'];

/** Who may import from `src` and the packages, beside themselves. What only a test imports is imported. */
const OUTSIDE = ['rumor.js', 'vitest.config.ts', 'test', 'slides', 'steps', 'solutions'];
/** The library's template has exports for its own users, and only a bundler imports the page's fakes. */
const UNCHECKED = /^packages\/([^/]+\/(test|bench)|library\/template|browser\/fakes)\//;

/** Do the arrows point one way, and does each room keep to itself what is its own? */
export function checkRooms(root: string): Finding[] {
  const [src, packages, outside] = [modulesIn(root, ['src']), modulesIn(root, ['packages']), modulesIn(root, OUTSIDE)];
  const source = [...src, ...packages.filter(({ where }) => !UNCHECKED.test(where))];
  const all = [...src, ...packages, ...outside];
  // A deleted package may have been an export's only user.
  const isWhole = listedPackages(root).every(({ isPresent }) => isPresent);
  return [
    ...src.flatMap(wrongArrows),
    ...checkPackages(root, all),
    ...circles(source),
    ...checkBrowserBoundary(all),
    ...source.flatMap(strayEscapeCodes),
    ...(isWhole ? unusedExports(source, all) : []),
  ];
}

/** `src/sim/network.ts` is in the room `sim`. */
function roomOf(where: string): string | undefined {
  return /^src\/([^/]+)\//.exec(where)?.[1];
}

function wrongArrows({ where, imports }: Module): Finding[] {
  const room = roomOf(where);
  const allowed = room === undefined ? undefined : ROOMS[room];
  if (room === undefined || allowed === undefined) return [{ where, problem: `is outside the modules of src: ${Object.keys(ROOMS).join(', ')}` }];
  return imports.flatMap(({ target, line }): Finding[] => {
    if (/^(steps|solutions)\//.test(target)) return [{ where: `${where}:${line}`, problem: `imports ${target}; step code must be loaded by folder, not imported` }];
    if (target.startsWith('slides/')) return [{ where: `${where}:${line}`, problem: `imports ${target}; the slides import src, so it may not import them` }];
    const other = roomOf(target);
    if (other === undefined || other === room || allowed.includes(other)) return [];
    return [{ where: `${where}:${line}`, problem: `imports ${target}; ${room} may import ${allowed.length === 0 ? 'no other module' : allowed.join(', ')}` }];
  });
}

/** Files that import each other in a circle, each circle once, told from its first file by name. */
function circles(modules: readonly Module[]): Finding[] {
  const byName = new Map(modules.map((module) => [module.where, module]));
  const done = new Set<string>();
  const findings: Finding[] = [];
  const walk = (where: string, path: readonly string[]): void => {
    const at = path.indexOf(where);
    if (at !== -1) {
      findings.push(circle(path.slice(at)));
      return;
    }
    if (done.has(where)) return;
    for (const { target } of byName.get(where)?.imports ?? []) if (byName.has(target)) walk(target, [...path, where]);
    done.add(where);
  };
  for (const { where } of modules) walk(where, []);
  return findings;
}

function circle(files: readonly string[]): Finding {
  const first = files.indexOf([...files].sort()[0]!);
  const [where, ...others] = [...files.slice(first), ...files.slice(0, first)];
  return { where: where!, problem: others.length === 0 ? 'imports itself' : `is in an import cycle with ${others.join(' and ')}` };
}

function strayEscapeCodes({ where, text, imports }: Module): Finding[] {
  if (roomOf(where) === KNOWS_ESCAPE_CODES) return [];
  const colours = imports
    .filter(({ target }) => target === 'chalk')
    .map(({ line }) => ({ where: `${where}:${line}`, problem: 'imports chalk; only src/terminal may write colors' }));
  const lines = text.split('\n').flatMap((each, i) => (ESCAPES.some((escape) => each.toLowerCase().includes(`\\${escape}`)) ? [i + 1] : []));
  return [...colours, ...lines.map((line) => ({ where: `${where}:${line}`, problem: 'contains an escape code; only src/terminal may write them' }))];
}

/** The shape of something that is exported may be exported with it, without being imported. */
function unusedExports(inside: readonly Module[], all: readonly Module[]): Finding[] {
  const used = new Map<string, Set<string> | 'all'>();
  for (const { target, names } of all.flatMap(({ imports }) => imports)) {
    const before = used.get(target);
    if (names === undefined || before === 'all') used.set(target, 'all');
    else used.set(target, new Set([...(before ?? []), ...names]));
  }
  return inside.flatMap(({ where, text, exports }) => {
    const taken = used.get(where);
    if (taken === 'all') return [];
    const isShape = ({ name, type }: Export): boolean => type && text.split(new RegExp(`\\b${name}\\b`)).length > 2;
    return exports
      .filter((each) => taken?.has(each.name) !== true && !isShape(each))
      .map(({ name, line }) => ({ where: `${where}:${line}`, problem: `exports ${name}, which is never imported` }));
  });
}
