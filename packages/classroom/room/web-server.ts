import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { SocketError, whyNotListening } from '../../../src/wire/udp.ts';
import { OTHER_PROTOCOL, PROTOCOL, protocolIn, REFUSED } from './channel/messages.ts';

/** Larger than any request of our clients. The largest tries each phrase of a pasted message as the code. */
const MAX_BODY_BYTES = 1 << 19;
/** A placeholder: requests carry only a path, but `URL` needs an origin. */
const BASE_URL = 'http://wall';

export interface Reply {
  readonly status: number;
  readonly body?: string | Uint8Array;
}

export interface Route {
  readonly path: string;
  post(body: string): Reply;
}

export interface Site {
  /** The HTML documents that anyone can fetch, by path. */
  readonly pages: ReadonlyMap<string, string>;
  readonly routes?: readonly Route[];
  /** Called for each connection from another machine. */
  readonly onVisitor?: () => void;
  /** Called for each request from a client that has another protocol. */
  readonly onOtherProtocol?: (client: 'older' | 'newer') => void;
}

export interface WebServer {
  readonly port: number;
  close(): Promise<void>;
}

export async function startWebServer(host: string, port: number, site: Site): Promise<WebServer> {
  const server = createServer((request, response) => void handleRequest(request, response, site));
  server.on('connection', ({ remoteAddress, localAddress }) => {
    if (remoteAddress !== undefined && remoteAddress !== localAddress) site.onVisitor?.();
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

async function handleRequest(request: IncomingMessage, response: ServerResponse, site: Site): Promise<void> {
  const { url = '/', method } = request;
  const { pages, routes = [] } = site;
  function end({ status, body }: Reply, type = 'text/plain'): void {
    const headers = { 'content-type': type, 'cache-control': 'no-store', 'referrer-policy': 'no-referrer' };
    response.writeHead(status, headers).end(body);
  }
  if (!URL.canParse(url, BASE_URL)) return end({ status: 400 });
  const { pathname } = new URL(url, BASE_URL);
  if (method === 'GET' && pages.has(pathname)) {
    return end({ status: 200, body: pages.get(pathname)! }, 'text/html; charset=utf-8');
  }
  if (method === 'GET' && pages.has('/')) {
    // A mistyped address leads to the page that was meant, or else to the first.
    const meant = pathname.toLowerCase().replace(/\/$/, '');
    response.setHeader('location', pages.has(meant) ? meant : '/');
    return end({ status: 302 });
  }
  const route = method === 'POST' ? routes.find(({ path }) => path === pathname) : undefined;
  // The deck has another origin, or is a file. A reply is of no use without the key.
  response.setHeader('access-control-allow-origin', '*');
  if (route === undefined) {
    const protocol = protocolIn(pathname);
    if (method === 'POST' && protocol !== PROTOCOL)
      site.onOtherProtocol?.((protocol ?? 0) > PROTOCOL ? 'newer' : 'older');
    // A client that does not encrypt must be refused, or it would go on to send its learner's name.
    return end({ status: protocol === undefined ? REFUSED : OTHER_PROTOCOL, body: String(PROTOCOL) });
  }
  const body = await readBody(request);
  end(body === undefined ? { status: 413 } : route.post(body), 'application/octet-stream');
}

/** Returns undefined if the body is too large or the request is aborted. */
async function readBody(request: IncomingMessage): Promise<string | undefined> {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of request as AsyncIterable<Buffer>) {
      length += chunk.length;
      if (length > MAX_BODY_BYTES) return undefined;
      chunks.push(chunk);
    }
  } catch {
    return undefined;
  }
  return Buffer.concat(chunks).toString();
}
