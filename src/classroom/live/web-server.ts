import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { SocketError, whyNotListening } from '../../wire/udp.ts';
import type { Page } from './pages.ts';

/** Changes when the server restarts, which tells laptops to join again. */
export const INSTANCE_HEADER = 'x-room-instance';
/** Larger than any request that our pages send. */
const MAX_BODY_BYTES = 1 << 17;
/** Events are dropped for a client that falls this far behind. */
const MAX_BUFFERED_BYTES = 1 << 20;
/** A placeholder: requests carry only a path, but `URL` needs an origin. */
const BASE_URL = 'http://wall';
/** Keeps routers and browsers from closing an idle stream. */
const KEEPALIVE_INTERVAL_MS = 15_000;

interface Reply {
  readonly status: number;
  readonly json?: object;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Pages receive server-sent events and send POST requests, neither of which needs a dependency. */
export interface Route {
  /** Starts an event stream. Returns a cleanup function to call on disconnect, or undefined to deny access. */
  open?(query: URLSearchParams, send: (text: string) => void): (() => void) | undefined;
  /** Handles a POST request. Returns false to deny access. */
  post?(query: URLSearchParams, text: string): boolean | Reply;
  /** The largest body that `post` accepts. */
  readonly maxBytes?: number;
}

/** By path. A path that serves several protocols chooses one from the query. */
type Routes = Readonly<Record<string, Route | ((query: URLSearchParams) => Route)>>;

export interface WebServer {
  readonly port: number;
  close(): Promise<void>;
}

/** `onVisitor` is called for each connection from another machine. */
export async function startWebServer(
  host: string,
  port: number,
  pages: ReadonlyMap<string, Page>,
  routes: Routes,
  onVisitor?: () => void,
): Promise<WebServer> {
  const instance = randomUUID();
  const server = createServer((request, response) => {
    response.setHeader(INSTANCE_HEADER, instance);
    void handleRequest(request, response, pages, routes);
  });
  server.on('connection', ({ remoteAddress, localAddress }) => {
    if (remoteAddress !== undefined && remoteAddress !== localAddress) onVisitor?.();
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error) =>
      reject(new SocketError(`cannot serve the projector view at ${host}:${port}: ${whyNotListening(error)}`)),
    );
    server.listen({ host, port, exclusive: true }, resolve);
  });
  return {
    port: (server.address() as { port: number }).port,
    async close() {
      server.close();
      server.closeAllConnections();
    },
  };
}

async function handleRequest(
  request: IncomingMessage,
  response: ServerResponse,
  pages: ReadonlyMap<string, Page>,
  routes: Routes,
): Promise<void> {
  const { url = '/', method } = request;
  const end = (status: number, type = 'text/plain', text = ''): void =>
    void response
      .writeHead(status, { 'content-type': type, 'cache-control': 'no-store', 'referrer-policy': 'no-referrer' })
      .end(text);
  if (!URL.canParse(url, BASE_URL)) return end(400);
  const { pathname, search, searchParams } = new URL(url, BASE_URL);
  const page = pages.get(pathname);
  if (method === 'GET' && page !== undefined) return end(200, page.type, page.text);
  const entry = Object.hasOwn(routes, pathname) ? routes[pathname] : undefined;
  const route = typeof entry === 'function' ? entry(searchParams) : entry;
  if (method === 'GET' && route?.open !== undefined) {
    const sendHeaders = (): void => {
      if (response.headersSent) return;
      response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' }).flushHeaders();
    };
    const close = route.open(searchParams, (text) => {
      sendHeaders();
      if (response.writableLength <= MAX_BUFFERED_BYTES) response.write(`data: ${text}\n\n`);
    });
    if (close === undefined) return end(403);
    sendHeaders();
    const timer = setInterval(() => response.write(':\n\n'), KEEPALIVE_INTERVAL_MS);
    response.once('close', () => {
      clearInterval(timer);
      close();
    });
    return;
  }
  if (method === 'GET' && route === undefined && pages.has('/')) {
    // A mistyped address leads to the page that was meant, or else to the first.
    const meant = pathname.toLowerCase().replace(/\/$/, '');
    response.setHeader('location', (pages.has(meant) ? meant : '/') + search);
    return end(302);
  }
  if (method !== 'POST' || route?.post === undefined) return end(404, 'text/plain', 'Not found.');
  const text = await readBody(request, route.maxBytes ?? MAX_BODY_BYTES);
  if (text === undefined) return end(413);
  const reply = route.post(searchParams, text);
  if (typeof reply === 'boolean') return end(reply ? 204 : 403);
  for (const [name, value] of Object.entries(reply.headers ?? {})) response.setHeader(name, value);
  end(reply.status, 'application/json', JSON.stringify(reply.json));
}

/** Returns undefined if the body is too large or the request is aborted. */
async function readBody(request: IncomingMessage, maxBytes: number): Promise<string | undefined> {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of request as AsyncIterable<Buffer>) {
      length += chunk.length;
      if (length > maxBytes) return undefined;
      chunks.push(chunk);
    }
  } catch {
    return undefined;
  }
  return Buffer.concat(chunks).toString();
}
