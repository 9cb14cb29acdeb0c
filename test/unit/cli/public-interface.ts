/** Lists the parts of the public interface that can be read without running a command, as strings. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { COMMANDS } from '../../../src/cli/cli.ts';
import { ROOT, rumor } from '../support/cli.ts';

const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');
const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1]!);

/** The text of a file, or of the TypeScript files in a folder. */
function sourceOf(path: string): string {
  if (path.endsWith('.ts')) return read(path);
  const names = readdirSync(join(ROOT, path)).filter((name) => /^[^.].*\.ts$/.test(name));
  return names.map((name) => read(`${path}/${name}`)).join('\n');
}

/** Such as `play` and `play --nodes`. */
export async function commandsAndFlags(): Promise<string[]> {
  const flags = await Promise.all(
    Object.entries(COMMANDS).map(async ([name, load]) => [name, Object.keys((await load()).flags)] as const),
  );
  // The launcher runs this command itself.
  const doctor = ['doctor', captures((await rumor(['doctor', '--help'])).stdout, /^ +--([\w-]+)/gm)] as const;
  return [...flags, doctor].flatMap(([name, all]) => [name, ...all.map((flag) => `${name} --${flag}`)]);
}

export function scripts(): string[] {
  return ['package.json', 'take-home/package.json'].flatMap((file) =>
    Object.keys(JSON.parse(read(file)).scripts).map((name) => `${file} ${name}`),
  );
}

/** What the steps, a learner's tests and the users of the take-home library import. */
export function exportedNames(): string[] {
  const steps = readdirSync(join(ROOT, 'solutions')).filter((name) => /^\d\d/.test(name));
  const modules = ['src/gossip', 'test/support/simulation.ts', 'take-home/index.ts', 'take-home/applications.ts'];
  return [...steps.map((name) => `solutions/${name}`), ...modules].flatMap((path) => {
    const code = sourceOf(path);
    const declared = captures(code, /^export (?:async )?(?:const|function|type|interface|class) (\w+)/gm);
    const listed = captures(code, /^export (?:type |const )?\{([^}]*)\}/gm).flatMap((list) =>
      captures(list, /(\w+)\s*(?:,|$)/g),
    );
    return [...declared, ...listed].map((name) => `${path} ${name}`);
  });
}

/** The public members of interfaces and classes, such as `Cluster.heal`. By default, those of every exported one. */
export function membersIn(path: string, names?: readonly string[]): string[] {
  const declarations = sourceOf(path).matchAll(/^(export )?(?:interface|class) (\w+).*\{\n([^]*?)^\}/gm);
  return [...declarations]
    .filter(([, exported, name]) => names?.includes(name!) ?? exported !== undefined)
    .flatMap(([, , name, body]) => {
      const members = captures(body!, /^ {2}(?:readonly |get )?(\w+)\??[(:<]/gm);
      return members.filter((member) => member !== 'constructor').map((member) => `${name}.${member}`);
    });
}

/** The attributes of `<gossip-sim>` that docs/slides.md lists. */
export function slideAttributes(): string[] {
  const table = read('docs/slides.md').split('| attribute | meaning |')[1]!.split('\n\n')[0]!;
  return captures(table, /^\| (`[^|]*)/gm).flatMap((cell) => captures(cell, /`([\w-]+)`/g));
}

/** The path of every key in a JSON value, such as `.reports[].step`. */
export function keysIn(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((each) => keysIn(each, `${path}[]`)))];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => [`${path}.${key}`, ...keysIn(child, `${path}.${key}`)]);
}
