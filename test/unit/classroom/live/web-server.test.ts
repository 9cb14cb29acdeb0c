import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { startWebServer, type Route } from '../../../../src/classroom/live/web-server.ts';
import { ProgressBoard } from '../../../../src/classroom/live/board/board.ts';
import { reportLimiter } from '../../../../src/classroom/live/board/reporting.ts';
import { openSeats } from '../../../../src/classroom/live/hosted-seats.ts';

test('invalid requests get an error status and do not stop the server', async () => {
  const route: Route = { post: (query) => query.has('key') };
  const web = await startWebServer('127.0.0.1', 0, new Map([['/', { type: 'text/html', text: 'hello' }]]), {
    '/do': route,
  });
  onTestFinished(() => web.close());
  const status = async (method: string, path: string, body = ''): Promise<string> => {
    const socket = connect(web.port, '127.0.0.1');
    const head = `${method} ${path} HTTP/1.1\r\nhost: wall\r\nconnection: close\r\ncontent-length: ${body.length}`;
    socket.write(`${head}\r\n\r\n${body}`);
    const [data] = (await once(socket, 'data')) as [Buffer];
    socket.destroy();
    return data.toString().split(' ')[1]!;
  };
  expect(await status('GET', '//')).toBe('400');
  expect(await status('GET', '/__proto__')).toBe('302');
  expect(await status('POST', '/__proto__')).toBe('404');
  expect(await status('POST', '/do')).toBe('403');
  expect(await status('POST', '/do?key', 'x'.repeat(200_000))).toBe('413');
  expect(await status('POST', '/do?key', '{')).toBe('204');
  expect(await status('GET', '/')).toBe('200');
});

test('browser reports need the invitation, and are limited in size and rate', async () => {
  const board = new ProgressBoard(() => 0);
  const openTransports = () => Promise.reject(new Error('no sockets'));
  const seats = openSeats({
    nameOf: String,
    code: {} as never,
    secret: 's',
    seeds: [],
    ticket: 'ticket',
    board,
    openTransports,
  });
  const web = await startWebServer('127.0.0.1', 0, new Map(), { '/seat': seats.route });
  onTestFinished(() => Promise.all([web.close(), seats.close()]).then(() => {}));
  const post = async (query: string, name: string, padding = '') => {
    const body = JSON.stringify({ seat: 'a'.repeat(24), badge: { name }, progress: {}, padding });
    return (await fetch(`http://127.0.0.1:${web.port}/seat?${query}`, { method: 'POST', body })).status;
  };
  expect(await post('wrong', 'Eve')).toBe(403);
  expect(await post('ticket', 'Eve', 'x'.repeat(5_000))).toBe(413);
  expect(await post('TICK-ET', 'Ann')).toBe(200);
  expect(board.view().rows.map(({ name }) => name)).toEqual(['Ann']);

  let now = 0;
  const allows = reportLimiter(() => now);
  expect(Array.from({ length: 9 }, () => allows('ann')).filter(Boolean)).toHaveLength(5);
  expect(allows('bob')).toBe(true);
  now = 1_000;
  expect(allows('ann')).toBe(true);
});
