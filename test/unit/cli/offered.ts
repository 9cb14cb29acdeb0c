import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** What people and their programs use, as words: `play --nodes`, `npm run step`, `03-merge exports isNewer`. */
export async function offeredBy(root: string): Promise<string[]> {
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

/** Of the steps, and of the words that they import. */
function exports(root: string): string[] {
  const steps = readdirSync(join(root, 'solutions')).filter((name) => /^\d\d/.test(name));
  return [...steps.map((name) => `solutions/${name}`), 'src/gossip'].flatMap((folder) => {
    const files = readdirSync(join(root, folder)).filter((name) => /^[^.].*\.ts$/.test(name));
    const code = files.map((name) => read(root, `${folder}/${name}`)).join('\n');
    const names = code.matchAll(/^export (?:const|function|type|interface|class) (\w+)/gm);
    return [...names].map(([, name]) => `${folder} exports ${name}`);
  });
}

/** Of `<gossip-sim>`, as docs/slides.md lists them. */
function attributes(root: string): string[] {
  const table = read(root, 'docs/slides.md').split('| attribute | meaning |')[1]!.split('\n\n')[0]!;
  const cells = table
    .split('\n')
    .filter((row) => row.startsWith('| `'))
    .map((row) => row.split('|')[1]!);
  return cells.flatMap((cell) => [...cell.matchAll(/`([\w-]+)`/g)].map(([, name]) => `<gossip-sim ${name}>`));
}

const read = (root: string, file: string): string => readFileSync(join(root, file), 'utf8');

/** The names of all that a JSON text holds, with the way to them: `film.frames[].round`. */
export function keysIn(value: unknown, way = ''): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap((each) => keysIn(each, `${way}[]`)))];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, held]) => [`${way}.${key}`, ...keysIn(held, `${way}.${key}`)]);
}
