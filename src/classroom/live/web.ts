import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { SocketError, whyNotListening } from '../../wire/udp.ts';
import type { Page } from './pages.ts';

/** Changes when the server restarts, which tells laptops to join again. */
export const INSTANCE_HEADER = 'x-room-instance';
/** More than any page of ours sends at once, in bytes. */
const MOST_SENT = 1 << 17;
/** A page that reads more slowly than this loses what comes, as it would on any network. */
const MOST_WAITING = 1 << 20;
/** What is asked for is a path; a URL needs more. */
const BASE = 'http://wall';
/** So that routers and browsers do not take a silent stream for a dead one; in milliseconds. */
const SIGN_OF_LIFE = 15_000;

/** What a page asks for: it hears what comes as events, and posts what it has to say. No package is needed for that. */
export interface Route {
  /** Sends events until the page is gone, and then calls what this answers. Undefined where the page may not. */
  open?(query: URLSearchParams, send: (text: string) => void): (() => void) | undefined;
  /** Takes what a page posts. False where it may not. */
  take?(query: URLSearchParams, text: string): boolean | { readonly status: number; readonly json?: object };
  /** The largest body that `take` accepts. */
  readonly maxBytes?: number;
}

export interface Web {
  readonly port: number;
  close(): Promise<void>;
}

export async function openWeb(
  host: string,
  port: number,
  pages: ReadonlyMap<string, Page>,
  routes: Readonly<Record<string, Route>>,
): Promise<Web> {
  const instance = randomUUID();
  const server = createServer((request, response) => {
    response.setHeader(INSTANCE_HEADER, instance);
    void answer(request, response, pages, routes);
  });
  await new Promise<void>((done, fail) => {
    server.once('error', (error) =>
      fail(new SocketError(`cannot serve the projector view at ${host}:${port}: ${whyNotListening(error)}`)),
    );
    server.listen({ host, port, exclusive: true }, done);
  });
  return {
    port: (server.address() as { port: number }).port,
    async close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  pages: ReadonlyMap<string, Page>,
  routes: Readonly<Record<string, Route>>,
): Promise<void> {
  const { url = '/', method } = request;
  const end = (status: number, type = 'text/plain', text = ''): void =>
    void response
      .writeHead(status, { 'content-type': type, 'cache-control': 'no-store', 'referrer-policy': 'no-referrer' })
      .end(text);
  if (!URL.canParse(url, BASE)) return end(400);
  const { pathname, searchParams } = new URL(url, BASE);
  const page = pages.get(pathname);
  if (method === 'GET' && page !== undefined) return end(200, page.type, page.text);
  const route = Object.hasOwn(routes, pathname) ? routes[pathname] : undefined;
  if (method === 'GET' && route?.open !== undefined) {
    const begin = (): void => {
      if (response.headersSent) return;
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' }).flushHeaders();
    };
    const close = route.open(searchParams, (text) => {
      begin();
      if (response.writableLength <= MOST_WAITING) response.write(`data: ${text}\n\n`);
    });
    if (close === undefined) return end(403);
    begin();
    const timer = setInterval(() => response.write(':\n\n'), SIGN_OF_LIFE);
    response.once('close', () => {
      clearInterval(timer);
      close();
    });
    return;
  }
  if (method !== 'POST' || route?.take === undefined) return end(404, 'text/plain', 'Not found.');
  const text = await textOf(request, route.maxBytes ?? MOST_SENT);
  if (text === undefined) return end(413);
  const reply = route.take(searchParams, text);
  if (typeof reply === 'boolean') return end(reply ? 204 : 403);
  end(reply.status, 'application/json', JSON.stringify(reply.json));
}

/** Undefined for what is too long, or breaks off. */
async function textOf(request: IncomingMessage, maxBytes: number): Promise<string | undefined> {
  const pieces: Buffer[] = [];
  let length = 0;
  try {
    for await (const piece of request as AsyncIterable<Buffer>) {
      length += piece.length;
      if (length > maxBytes) return undefined;
      pieces.push(piece);
    }
  } catch {
    return undefined;
  }
  return Buffer.concat(pieces).toString();
}
