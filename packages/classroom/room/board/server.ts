import * as v from 'valibot';
import { makeSecret } from '../../../../src/cluster/invitation.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { releaseOf } from '../../../../src/platform/release.js';
import { endpoint } from '../channel/endpoint.ts';
import { buildBoardPage } from '../pages.ts';
import { startWebServer } from '../web-server.ts';
import type { ProgressBoard } from './board.ts';
import { ifValid } from '../../../../src/platform/schema.ts';

const LOOPBACK = '127.0.0.1';

/** The board has its own loopback listener, so no other machine can reach it even if its URL is seen. */
export async function serveBoard(
  board: ProgressBoard,
  key: string = makeSecret(),
  preferredPort = 0,
): Promise<{ url: string; port: number; close(): Promise<void> }> {
  const release = releaseOf(ROOT);
  const route = endpoint('board', key, v.object({ clearHelp: ifValid(v.string()) }), ({ clearHelp }) => {
    if (clearHelp !== undefined) board.clearHelp(clearHelp);
    return { ...board.view(), release };
  });
  const site = { pages: new Map([['/board', await buildBoardPage()]]), routes: [route] };
  const web = await startWebServer(LOOPBACK, preferredPort, site).catch(() => startWebServer(LOOPBACK, 0, site));
  return { url: `http://${LOOPBACK}:${web.port}/board#${key}`, port: web.port, close: web.close };
}
