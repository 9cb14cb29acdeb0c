import { basename, join } from 'node:path';
import { createServer, type Plugin, type ViteDevServer } from 'vite';
import { readableSteps } from '../../../src/course/source/readable-steps.ts';
import { addressOfOpenRoom } from '../room/session.ts';
import { checkSections } from './check-sections.ts';
import { coursePlugin } from './course-plugin.ts';
import { wholeDeck } from './deck-content.ts';
import { trialsPlugin } from './trials-plugin.ts';
import { viteConfig } from './vite-config.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { ORDER_FILE } from '../../../src/course/declarations/order.ts';
import { DECLARATION_FILE } from '../../../src/course/content/step.ts';

/**
 * A save is told once its file has been quiet for this long, in milliseconds. Without it, the watcher
 * tells the first save at once and drops every other one in the 50 ms after: the page then keeps the
 * older code. It must be well above 5, for the watcher looks at a file no more often than that.
 */
const QUIET = 50;

/** Tells the slides where the projector view is, and the speaker view where the progress board is. */
const roomPlugin: Plugin = {
  name: 'rumor-room',
  configureServer({ middlewares }) {
    middlewares.use('/room/board', (_request, response) => response.end(addressOfOpenRoom('boardPage') ?? ''));
    middlewares.use('/room', (_request, response) => response.end(addressOfOpenRoom('page') ?? ''));
  },
};

/**
 * Serves the deck to this machine only. Saved Markdown, styles, steps and solutions appear at once.
 *
 * A port that is taken is skipped for the next free one; read the real one off the answer.
 */
export async function serve(port: number): Promise<{ url: string; server: ViteDevServer }> {
  const told = new Set<string>();
  const tellOnce = (sentence: string): void => {
    if (!told.has(sentence)) process.stderr.write(`${sentence}\n`);
    told.add(sentence);
  };
  await checkSections(ROOT, tellOnce);
  const server = await createServer({
    ...viteConfig(),
    plugins: [readableSteps(ROOT), coursePlugin(wholeDeck(ROOT)), trialsPlugin(), roomPlugin],
    // What is wrong with a step stands on its slide; here it would only be a stack trace.
    logLevel: 'silent',
    define: { SERVED: 'true' },
    server: {
      host: '127.0.0.1',
      port,
      // A step that does not compile is explained on its own slide, not over the whole deck.
      hmr: { overlay: false },
      fs: { allow: [ROOT] },
      watch: { awaitWriteFinish: { stabilityThreshold: QUIET, pollInterval: QUIET / 5 } },
    },
    optimizeDeps: { include: ['reveal.js', 'reveal.js/plugin/markdown', 'reveal.js/plugin/notes'] },
  });
  // Vite watches the steps one by one, and loses sight of one that an editor replaces. Their folder stays.
  server.watcher.add(['steps', 'solutions', ORDER_FILE].map((name) => join(ROOT, name)));
  server.watcher.on('all', (event, file) => {
    const isDeclaration = [ORDER_FILE, DECLARATION_FILE].includes(basename(file));
    if (isDeclaration && event === 'change') tellOnce(`${basename(file)} has changed. To apply that, start this command again.`);
    if (!file.startsWith(join(ROOT, 'slides'))) return;
    checkSections(ROOT, tellOnce).catch((error: Error) => tellOnce(error.message));
  });
  // Vite skips a port that is in use, but not one that Windows has reserved for Hyper-V, WSL or Docker.
  await server.listen().catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EACCES') throw error;
    return server.listen(0);
  });
  const address = server.httpServer!.address();
  const taken = typeof address === 'object' && address !== null ? address.port : port;
  return { url: `http://127.0.0.1:${taken}/`, server };
}
