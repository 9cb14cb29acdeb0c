import { existsSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { parse } from '../../../src/terminal/usage.ts';
import type { Commands } from '../../../src/cli/command.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { readCommandLine } from './command-line.ts';
import type { Finding } from './finding.ts';
import { anchorOf, type Document } from '../../../src/course/content/markdown.ts';
import { readDocument } from '../../../src/course/content/read-document.ts';
import { readText } from '../../../src/course/content/material.ts';

const LINK = /\]\(([^)\s]+)\)/g;
const CODE = /`([^`]+)`/g;
/** A path from the root of the repository; `NN` stands for a step, and is not looked up. */
const PATH = /^(steps|solutions|src|packages|test|slides|\.ci|\.devcontainer)\/[\w./-]*\w\/?$/;
const SHELL = ['sh', 'console'];
/** What npm runs without `run`. */
const SHORT = ['start', 'test'];

/** The npm scripts, and what each runs. */
type Scripts = Readonly<Record<string, string>>;

interface Mention {
  readonly line: number;
  readonly text: string;
}

/** Does everything that a document points to exist: links, paths, commands and their flags? */
export async function checkLinks(root: string, document: Document, commands: Commands): Promise<Finding[]> {
  const found = ({ line }: Mention, problem: string | undefined): Finding[] =>
    problem === undefined ? [] : [{ where: `${document.where}:${line}`, problem }];
  const links = mentions(document, LINK).flatMap((link) => found(link, linkProblem(root, document, link.text)));
  const code = mentions(document, CODE);
  const paths = code.filter(({ text }) => PATH.test(text) && !text.includes('NN')).flatMap((path) => found(path, pathProblem(root, document, path.text)));
  const { scripts } = JSON.parse(readText(root, 'package.json')) as { scripts: Scripts };
  const lines = [...code, ...shellLines(document)];
  const shell = await Promise.all(lines.map(async (each) => found(each, await commandProblem(each.text, scripts, commands))));
  return [...links, ...paths, ...shell.flat()];
}

/** How many things a document points to. */
export function countLinks(document: Document): number {
  return mentions(document, LINK).length;
}

function mentions({ prose }: Document, pattern: RegExp): Mention[] {
  return prose.flatMap(({ line, text }) => [...text.matchAll(pattern)].map((match) => ({ line, text: match[1]! })));
}

function shellLines({ fences }: Document): Mention[] {
  return fences
    .filter(({ language }) => SHELL.includes(language))
    .flatMap(({ language, line, lines }) =>
      (language === 'console' ? lines.slice(0, 1) : lines).flatMap((text, i) =>
        text.replace(/^\$ /, '').replace(/ #.*$/, '').split(/ (?:&&|;) /).map((each) => ({ line: line + 1 + i, text: each.trim() })),
      ),
    );
}

function linkProblem(root: string, document: Document, target: string): string | undefined {
  if (/^[a-z]+:/.test(target)) return URL.canParse(target) ? undefined : `links to ${target}, which is not a valid URL`;
  const [path, anchor] = target.split('#') as [string, string | undefined];
  const file = path === '' ? document.where : posix.normalize(posix.join(dirname(document.where).replaceAll('\\', '/'), path));
  if (!existsSync(join(root, file))) return `links to ${target}, but ${file} does not exist`;
  if (anchor === undefined || !file.endsWith('.md')) return undefined;
  const known = readDocument(root, file).headings.map(anchorOf);
  return known.includes(anchor) ? undefined : `links to ${target}, but ${file} has no such heading`;
}

/** The manual names the files of this example by the paths that they are copied to. */
const EXAMPLE_STEP = 'docs/example-step';

/** A package's README may also name a path from its own folder. */
function pathProblem(root: string, { where }: Document, path: string): string | undefined {
  const inPackage = where.startsWith('packages/') ? [posix.join(where, '..', path)] : [];
  const places = [path, `${EXAMPLE_STEP}/${path}`, ...inPackage];
  return places.some((each) => existsSync(join(root, each))) ? undefined : `names \`${path}\`, which does not exist`;
}

async function commandProblem(text: string, scripts: Scripts, commands: Commands): Promise<string | undefined> {
  const line = readCommandLine(text);
  if (line === undefined) return undefined;
  const script = Object.hasOwn(scripts, line.name) ? scripts[line.name] : undefined;
  if (line.script !== undefined && script === undefined) return `names \`${text}\`, but package.json has no script ${JSON.stringify(line.script)}`;
  if (line.script !== undefined && !SHORT.includes(line.script) && script!.startsWith('node rumor ')) {
    return `names \`${text}\`; use \`${[script, ...line.args].join(' ')}\`, which works in every shell`;
  }
  if (line.name === 'help' || line.name === '--version') return undefined;
  const load = Object.hasOwn(commands, line.name) ? commands[line.name] : undefined;
  if (load === undefined) return script === undefined ? `names \`${text}\`, but there is no command ${JSON.stringify(line.name)}` : undefined;
  try {
    parse(await load(), line.args.filter((word) => word !== '--help'));
    return undefined;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return `names \`${text}\`, but ${error.message}`;
  }
}
