import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { filesIn, readText } from '../../../src/course/content/material.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { stampOf, type Handout } from '../../publishing/handouts.ts';
import { browserFlags, findBrowser, onlyHostsIn } from './browser.ts';
import { buildDeck } from './build.ts';
import { BrowserTrouble, withBrowser, type Ask } from './devtools.ts';
import { outputFolder } from './vite-config.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

const GIVE_UP_MS = 60_000;
const LOOK_AGAIN_MS = 100;
const NO_BROWSER = 'No Chromium, Chrome or Edge was found. Install one, or set RUMOR_BROWSER to its path.';

/**
 * Prints the deck as it is on one path: a page a slide, each followed by a page with its notes. Builds
 * it before, unless `built` says where that has been done. Answers where it is.
 */
export async function printDeck(handout: Handout | undefined, path: string, built?: string): Promise<string> {
  const browser = findBrowser();
  if (browser === undefined) throw new BrowserTrouble(NO_BROWSER);
  const url = `${pathToFileURL(built ?? (await buildDeck(handout))).href}?view=print&showNotes=separate-page&path=${path}`;
  const file = join(outputFolder(handout), 'rumor-has-it.pdf');
  const profile = await mkdtemp(join(tmpdir(), 'rumor-pdf-'));
  try {
    const flags = [...browserFlags(), ...onlyHostsIn(ownTexts()), `--user-data-dir=${profile}`];
    const pdf = await withBrowser(browser, flags, (ask) => print(ask, url));
    // A line that starts with a percent sign is a comment in a PDF.
    replaceFile(file, handout === undefined ? pdf : Buffer.concat([pdf, Buffer.from(`\n%${stampOf(handout.limits)}\n`)]));
    return file;
  } finally {
    await rm(profile, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  }
}

/** What may name an image or a font on the web. */
function ownTexts(): string {
  const files = ['slides', 'slides/content'].flatMap((top) => filesIn(ROOT, top).map((name) => `${top}/${name}`));
  return files.filter((file) => /\/[^./][^/]*\.(md|css|html)$/.test(file)).map((file) => readText(ROOT, file)).join('\n');
}

async function print(ask: Ask, url: string): Promise<Buffer> {
  const { targetId } = await ask('Target.createTarget', { url });
  const { sessionId } = (await ask('Target.attachToTarget', { targetId, flatten: true })) as { sessionId: string };
  await untilPrintable(ask, sessionId);
  const { data } = (await ask('Page.printToPDF', { preferCSSPageSize: true, printBackground: true }, sessionId)) as { data: string };
  return Buffer.from(data, 'base64');
}

/**
 * The deck marks itself when every slide has its page and every picture is drawn. A page that is still drawing answers
 * late, so only the pauses between its answers count toward the limit. On a busy machine, drawing can take minutes.
 */
export async function untilPrintable(ask: Ask, session: string): Promise<void> {
  for (let waited = 0; waited < GIVE_UP_MS; waited += LOOK_AGAIN_MS) {
    const { result } = (await ask('Runtime.evaluate', { expression: "document.body?.dataset.printable === 'yes'" }, session)) as { result: { value?: boolean } };
    if (result.value === true) return;
    await new Promise((wait) => setTimeout(wait, LOOK_AGAIN_MS));
  }
  throw new BrowserTrouble(`The deck was still not ready to print after ${GIVE_UP_MS / 1000} idle seconds.`);
}
