import { makeSecret } from '../../../cluster/invitation.ts';
import { ROOT } from '../../../platform/fs/root.ts';
import { releaseOf } from '../../../platform/release.js';
import { buildBoardPages } from '../pages.ts';
import { startWebServer, type Route } from '../web-server.ts';
import type { ProgressBoard } from './board.ts';

const LOOPBACK = '127.0.0.1';
const REFRESH_INTERVAL = 1_000;

/** The board has its own loopback listener, so no other machine can reach it even if its URL is seen. */
export async function serveBoard(
  board: ProgressBoard,
  key: string = makeSecret(),
  preferredPort = 0,
): Promise<{ url: string; port: number; close(): Promise<void> }> {
  const release = releaseOf(ROOT);
  const events: Route = {
    open(query, send) {
      if (!query.has(key)) return undefined;
      const refresh = (): void => send(JSON.stringify({ ...board.view(), release }));
      refresh();
      const timer = setInterval(refresh, REFRESH_INTERVAL);
      return () => clearInterval(timer);
    },
  };
  const clearHelp: Route = {
    post(query, learner) {
      if (!query.has(key)) return false;
      board.clearHelp(learner);
      return true;
    },
  };
  const pages = await buildBoardPages();
  const routes = { '/board/events': events, '/board/clear-help': clearHelp };
  const web = await startWebServer(LOOPBACK, preferredPort, pages, routes).catch(() =>
    startWebServer(LOOPBACK, 0, pages, routes),
  );
  return { url: `http://${LOOPBACK}:${web.port}/board?${key}`, port: web.port, close: web.close };
}
