import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startWebServer } from '../../room/web-server.ts';

test('invalid requests get an error status and do not stop the server', async () => {
  const onOtherProtocol = vi.fn();
  const routes = [{ path: '/do', post: () => ({ status: 204 }) }];
  const web = await startWebServer('127.0.0.1', 0, { pages: new Map([['/', 'hello']]), routes, onOtherProtocol });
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
  expect(await status('POST', '/join')).toBe('403');
  expect(await status('POST', '/v9/join')).toBe('404');
  expect(await status('POST', '/do', 'x'.repeat(600_000))).toBe('413');
  expect(await status('POST', '/do', '{')).toBe('204');
  expect(await status('GET', '/')).toBe('200');
  expect(onOtherProtocol.mock.calls).toEqual([['older'], ['newer']]);
});
