import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** Lists the public interface as strings: `play --nodes`, `npm run step`, `03-merge exports isNewer`. */
export async function publicInterfaceOf(root: string): Promise<string[]> {
  return [...(await flags(root)), ...scripts(root), ...exports(root), ...attributes(root)].sort();
}

type Cli = typeof import('../../../src/cli/cli.ts');

async function flags(root: string): Promise<string[]> {
  const { COMMANDS } = (await import(pathToFileURL(join(root, 'src/cli/cli.ts')).href)) as Cli;
  const commands = Object.entries(COMMANDS).map(async ([name, load]) => {
    const command = await load();
    return [name, ...Object.keys(command.flags).map((flag) => `${name} --${flag}`)];
  });
  return (await Promise.all(commands)).flat();
}

function scripts(root: string): string[] {
  const declared = JSON.parse(read(root, 'package.json')) as { scripts: object };
  return Object.keys(declared.scripts).map((name) => `npm run ${name}`);
}

/** The exports of the steps and of `src/gossip`, which they import. */
function exports(root: string): string[] {
  const steps = readdirSync(join(root, 'solutions')).filter((name) => /^\d\d/.test(name));
  return [...steps.map((name) => `solutions/${name}`), 'src/gossip'].flatMap((folder) => {
    const files = readdirSync(join(root, folder)).filter((name) => /^[^.].*\.ts$/.test(name));
    const code = files.map((name) => read(root, `${folder}/${name}`)).join('\n');
    const names = code.matchAll(/^export (?:const|function|type|interface|class) (\w+)/gm);
    return [...names].map(([, name]) => `${folder} exports ${name}`);
  });
}

/** The attributes of `<gossip-sim>` that docs/slides.md lists. */
function attributes(root: string): string[] {
  const table = read(root, 'docs/slides.md').split('| attribute | meaning |')[1]!.split('\n\n')[0]!;
  const cells = table
    .split('\n')
    .filter((row) => row.startsWith('| `'))
    .map((row) => row.split('|')[1]!);
  return cells.flatMap((cell) => [...cell.matchAll(/`([\w-]+)`/g)].map(([, name]) => `<gossip-sim ${name}>`));
}

const read = (root: string, file: string): string => readFileSync(join(root, file), 'utf8');

/** The path of every key in a JSON value, such as `film.frames[].round`. */
export function keysIn(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((each) => keysIn(each, `${path}[]`)))];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => [`${path}.${key}`, ...keysIn(child, `${path}.${key}`)]);
}
