import { relative } from 'node:path';
import { findBrokenSimulations } from '../deck/broken-simulations.ts';
import { enforceCourse, Handout } from '../../publishing/handouts.ts';
import { describeUndeclared } from '../../publishing/edition.ts';
import { describeRelease, withheldSteps } from '../../../src/course/content/released-steps.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { parentGone } from '../../../src/platform/process/background-command.ts';
import type { Command } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { BLOCKED_PORTS } from './browser-ports.ts';

const COMMANDS = ['serve', 'build', 'pdf'];
const PATHS = ['90', 'half', 'day', 'all', 'talk'];

/** The instructor's slides: served, built into one file, or printed. */
export const slides: Command = {
  name: 'slides',
  summary: "Serve, build or print the instructor's slides.",
  usage: '[serve|build|pdf] [--port N] [--path 90|half|day|all|talk] [--private]',
  flags: {
    port: { type: 'string', value: 'N', help: 'serve: the port to try first (default 5173)' },
    path: { type: 'string', value: 'WHICH', help: 'pdf: which slides to print: 90 (minutes), half (a day, the default), day, all or talk' },
    private: { type: 'boolean', help: 'build, pdf: keep what the course withholds, for presenting; writes to dist/private-slides' },
  },
  examples: [
    'node rumor slides          press S for speaker view; add ?path=90 to the URL for the 90-minute path,',
    '                           ?path=day for the full day, or ?code=steps to run your own code',
    'node rumor slides build    writes dist/slides/index.html, which works offline',
    'node rumor slides pdf      writes dist/slides/rumor-has-it.pdf with notes; needs Chromium, Chrome or Edge',
  ],
  run,
};

async function run({ positionals, text, wholeNumber, on }: Arguments): Promise<number> {
  const [what = 'serve', ...more] = positionals;
  if (!COMMANDS.includes(what)) throw new UsageError(`slides has no command ${JSON.stringify(what)}; expected one of ${COMMANDS.join(', ')}`);
  if (more.length > 0) throw new UsageError(`unexpected argument ${JSON.stringify(more[0])}; slides takes one command`);
  const port = wholeNumber('port', 1, 65_535) ?? 5173;
  const path = text('path');
  if (path !== undefined && what !== 'pdf') throw new UsageError(`--path applies only to slides pdf; in a browser, add ?path=${path} to the URL`);
  if (path !== undefined && !PATHS.includes(path)) throw new UsageError(`--path ${path}: expected one of ${PATHS.join(', ')}`);
  if (on('private') && what === 'serve') throw new UsageError('--private applies only to slides build and slides pdf; the served deck always has everything');
  for (const sentence of findBrokenSimulations(ROOT)) process.stderr.write(`${sentence}\n`);
  if (what === 'serve') return serveUntilStopped(port);
  enforceCourse(ROOT).forEach(say);
  const handout = on('private') ? undefined : new Handout(ROOT);
  return what === 'build' ? build(handout) : print(handout, path ?? 'half');
}

async function serveUntilStopped(port: number): Promise<number> {
  if (BLOCKED_PORTS.includes(port)) throw new UsageError(`--port ${port}: browsers block this port; choose another`);
  // The browser asks for files by their addresses, and Vite writes a "%" into those as it stands.
  if (ROOT.includes('%')) throw new UsageError(`cannot serve the slides from a path that contains "%": ${ROOT}; move the folder, or run node rumor slides build`);
  const { serve } = await import('../deck/serve.ts');
  const { url, server } = await serve(port);
  say(`Slides          ${url}   (press S for speaker view)`);
  say(`90-minute path  ${url}?path=90`);
  say(`Full day        ${url}?path=day`);
  say(`35-minute talk  ${url}?path=talk`);
  say(`Your own steps  ${url}?code=steps`);
  say('Press Ctrl-C to stop.');
  await new Promise((stop) => {
    process.once('SIGINT', stop);
    process.once('SIGTERM', stop);
    void parentGone().then(stop);
  });
  await server.close();
  return 0;
}

async function build(handout: Handout | undefined): Promise<number> {
  const { buildDeck } = await import('../deck/build.ts');
  say(`Wrote ${here(await buildDeck(handout))}. Double-click to open it; it works offline.`);
  describeLimits(handout);
  return 0;
}

async function print(handout: Handout | undefined, path: string): Promise<number> {
  const { printDeck } = await import('../deck/pdf.ts');
  const { BrowserTrouble } = await import('../deck/devtools.ts');
  try {
    say(`Wrote ${here(await printDeck(handout, path))}: every slide, each followed by its notes.`);
    describeLimits(handout);
    return 0;
  } catch (error) {
    if (!(error instanceof BrowserTrouble)) throw error;
    process.stderr.write(`${error.message}\n`);
    return 1;
  }
}

function describeLimits(handout: Handout | undefined): void {
  if (handout === undefined) return say('It has every solution and every slide, so keep it to yourself.');
  const { released } = handout.limits;
  if (withheldSteps(released).length > 0) say(`It is for students, and has ${describeRelease(released)}. For a deck to present from, add --private.`);
  describeUndeclared(handout, (name) => /^slides\/content\/[^/]+\.md$/.test(name)).forEach(say);
}

function say(line: string): void {
  process.stdout.write(`${line}\n`);
}

function here(path: string): string {
  return relative(process.cwd(), path);
}
