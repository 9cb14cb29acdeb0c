import { readFile } from 'node:fs/promises';
import { isAbsolute, join, relative } from 'node:path';
import { build } from 'vite';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { stampOf, type Handout } from '../../publishing/handouts.ts';
import { checkSections } from './check-sections.ts';
import { coursePlugin } from './course-plugin.ts';
import { handoutDeck, wholeDeck } from './deck-content.ts';
import { trialsPlugin } from './trials-plugin.ts';
import { outputFolder, PLAYER_SCRIPT, viteConfig } from './vite-config.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

/**
 * Writes the whole deck into one HTML file that opens by double-click, with no network.
 *
 * Browsers refuse modules from `file://`, so everything becomes one classic script inside the page.
 * Answers the path of the file.
 *
 * @param handout undefined for the instructor's own deck, which has everything
 */
export async function buildDeck(handout: Handout | undefined): Promise<string> {
  const listed = await checkSections(ROOT, (message) => warnUnlessLeftOut(handout, message));
  const content = handout === undefined ? wholeDeck(ROOT) : handoutDeck(handout, listed);
  // Vite would bury a refusal in its own error.
  for (const section of content.sections()) content.text(section);
  const config = viteConfig();
  const result = await build({
    ...config,
    plugins: [coursePlugin(content), trialsPlugin()],
    define: { SERVED: 'false', 'process.env.NODE_ENV': '"production"' },
    build: {
      write: false,
      target: 'es2022',
      assetsInlineLimit: Infinity,
      cssCodeSplit: false,
      // Whoever builds the slides does not care which part took how long.
      rolldownOptions: { checks: { bundlerTimings: false } },
      lib: { entry: join(ROOT, PLAYER_SCRIPT), formats: ['iife'], name: 'deck', fileName: 'deck', cssFileName: 'deck' },
    },
  });
  const files = (Array.isArray(result) ? result : [result]).flatMap((one) => ('output' in one ? one.output : []));
  const script = files.find((file) => file.type === 'chunk');
  const styles = files.find((file) => file.type === 'asset' && file.fileName.endsWith('.css'));
  if (script?.type !== 'chunk' || styles?.type !== 'asset') throw new Error('The build output is missing its script or style sheet.');
  const page = await readFile(join(config.root!, 'index.html'), 'utf8');
  // An ID with a query is generated from the content.
  const sources = script.moduleIds.filter((id) => isAbsolute(id) && !id.includes('?'));
  handout?.checkBundled(['slides/index.html', ...sources.map((id) => slashed(relative(ROOT, id)))]);
  const path = join(outputFolder(handout), 'index.html');
  const stamp = handout === undefined ? '' : `<!-- ${stampOf(handout.limits)} -->\n`;
  replaceFile(path, inline(page, script.code, String(styles.source)) + stamp);
  return path;
}

/** A warning starts with the file that it is about. */
function warnUnlessLeftOut(handout: Handout | undefined, message: string): void {
  const section = /^slides\/content\/[^/]+?\.md(?= )/.exec(message)?.[0];
  if (section === undefined || handout?.has(section) !== false) process.stderr.write(`${message}\n`);
}

/** Puts script and styles into the page. Functions as replacements: a `$` in them means nothing. */
export function inline(page: string, script: string, styles: string): string {
  return page
    .replace('<!-- styles -->', () => `<style>\n${styles.replaceAll('</style', '<\\/style')}\n</style>`)
    .replace(/<script type="module".*<\/script>/, () => `<script>\n${harmless(script)}\n</script>`);
}

/** Inside a script element, these three would end it or change how it is read. In JavaScript they only stand in texts. */
function harmless(script: string): string {
  return script.replaceAll('</script', '<\\/script').replaceAll('<script', '\\x3Cscript').replaceAll('<!--', '\\x3C!--');
}
