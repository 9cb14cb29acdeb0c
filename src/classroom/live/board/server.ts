import { makeSecret } from '../../../cluster/invitation.ts';
import { buildBoardPages } from '../pages.ts';
import { openWeb, type Route } from '../web.ts';
import type { ProgressBoard } from './board.ts';

const LOOPBACK = '127.0.0.1';
const REFRESH_INTERVAL = 1_000;

/** The board has its own loopback listener, so no other machine can reach it even if its URL is seen. */
export async function serveBoard(board: ProgressBoard): Promise<{ url: string; close(): Promise<void> }> {
  const key = makeSecret();
  const events: Route = {
    open(query, send) {
      if (!query.has(key)) return undefined;
      const refresh = (): void => send(JSON.stringify(board.view()));
      refresh();
      const timer = setInterval(refresh, REFRESH_INTERVAL);
      return () => clearInterval(timer);
    },
  };
  const web = await openWeb(LOOPBACK, 0, await buildBoardPages(), { '/board/events': events });
  return { url: `http://${LOOPBACK}:${web.port}/board?${key}`, close: web.close };
}
