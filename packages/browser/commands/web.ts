import { resolve } from 'node:path';
import { builtEdition, EDITION_FILE, enforceCourse, Handout } from '../../publishing/handouts.ts';
import { buildEdition } from '../build/edition.ts';
import { describeUndeclared } from '../../publishing/edition.ts';
import { validateCourse } from '../../../src/course/files/validate-course.ts';
import { startWebServer, BLOCKED_PORTS, keysLine, untilQuit } from '../../classroom/server.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { Refusal, UsageError } from '../../../src/platform/refusal.ts';
import type { Command } from '../../../src/cli/command.ts';
import { SocketError } from '../../../src/wire/udp.ts';

/** Browsers store work per origin, so a busy port is an error instead of a reason to pick another. */
const DEFAULT_PORT = 7950;

export const web: Command = {
  name: 'web',
  summary: 'Serve the browser edition of the workshop, or build it as one HTML file.',
  usage: '[build] [flags]',
  flags: {
    port: { type: 'string', value: 'N', help: `port to serve on (default ${DEFAULT_PORT})` },
    out: { type: 'string', value: 'FILE', help: 'with build: output file (default dist/workshop.html)' },
  },
  examples: ['node rumor web', 'node rumor web build --out site/index.html'],
  async run(args) {
    const action = args.positionals.join(' ');
    const out = args.text('out');
    const port = args.wholeNumber('port', 1, 65_535);
    if (action === 'build' && port === undefined) await build(out ?? EDITION_FILE);
    else if (action === '' && out === undefined) await serve(port ?? DEFAULT_PORT);
    else throw new UsageError('expected web [--port N] or web build [--out FILE]');
    return 0;
  },
};

async function build(file: string): Promise<void> {
  if (!/\.html?$/i.test(file)) throw new UsageError(`--out ${file}: expected a file name that ends in .html`);
  const html = await buildPage();
  replaceFile(resolve(file), html);
  print(`Wrote ${file} (${(Buffer.byteLength(html) / 1e6).toFixed(1)} MB). Open it in a browser.`);
}

async function serve(port: number): Promise<void> {
  if (BLOCKED_PORTS.includes(port)) throw new UsageError(`--port ${port}: browsers block this port; choose another`);
  const pages = new Map([['/', await buildPage().catch(useLastBuild)]]);
  const server = await startWebServer('127.0.0.1', port, { pages }).catch((error: unknown) => {
    throw error instanceof SocketError ? new UsageError(`cannot listen on port ${port}; choose another --port`) : error;
  });
  print(`Open http://127.0.0.1:${port}/ in a browser.`);
  print(keysLine('q quit'));
  await untilQuit(() => {});
  await server.close();
}

async function buildPage(): Promise<string> {
  validateCourse(ROOT);
  enforceCourse(ROOT).forEach(print);
  const handout = new Handout(ROOT);
  const html = await buildEdition(handout, print);
  describeUndeclared(handout, (name) => name.startsWith('incidents/')).forEach(print);
  return html;
}

function useLastBuild(error: unknown): string {
  const html = builtEdition();
  if (html === undefined || !(error instanceof Refusal)) throw error;
  print(`Serving the last build, because ${error.message}.`);
  return html;
}

function print(message: string): void {
  process.stdout.write(`${message}\n`);
}
