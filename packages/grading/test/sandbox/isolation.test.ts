import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { isRunning } from '../../../../src/platform/process/is-running.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { startCell, usageOf } from '../../sandbox/isolation.ts';

/** On Windows, libuv gives these variables to every child. */
const KEPT = process.platform !== 'win32' ? [] : `HOMEDRIVE HOMEPATH LOGONSERVER PATH SYSTEMDRIVE SYSTEMROOT TEMP
  USERDOMAIN USERNAME USERPROFILE WINDIR`.split(/\s+/);

/**
 * What a cell may do whose realm has been broken out of: this program is given `require` from the
 * start. Each line of its answer is what came of one attempt.
 */
const BREAKOUT = (port: number, file: string, folder: string): string => `
const attempt = (name, body) => { try { console.log(name, 'DONE', String(body()).slice(0, 40)); } catch (error) { console.log(name, error.code); } };
const fs = require('node:fs');
attempt('read', () => fs.readFileSync(${JSON.stringify(file)}));
attempt('list', () => fs.readdirSync('.'));
attempt('write', () => fs.writeFileSync('pwned', ''));
attempt('spawn', () => require('node:child_process').spawnSync(process.execPath, ['--version']).stdout);
attempt('worker', () => new (require('node:worker_threads').Worker)('0', { eval: true }));
const inFolder = (name) => ${JSON.stringify(folder)} + '/' + name;
attempt('sqlite', () => new (require('node:sqlite').DatabaseSync)(inFolder('a.db')).exec('create table t(a)'));
attempt('trace', () => require('node:trace_events').createTracing({ categories: ['node'] }).enable());
attempt('flags', () => require('node:v8').setFlagsFromString('--redirect-code-traces-to=' + inFolder('v8.txt')));
attempt('socket', () => require('node:net').createServer().listen(inFolder('socket')));
console.log('globals', ['require', 'module', 'v8', 'net', 'trace_events', 'sqlite'].filter((name) => name in globalThis).length);
console.log('process', Object.keys(process).join());
attempt('eval', () => eval('1'));
console.log('environment', JSON.stringify(Object.keys(process.env).filter((name) => !${JSON.stringify(KEPT)}.includes(name.toUpperCase()))));
fetch('http://127.0.0.1:${port}').then(() => console.log('network DONE'), () => console.log('network refused')).then(() => process.exit());
`;

test('whoever breaks out of the realm finds no files, programs, threads or secrets, and on Linux no network', async () => {
  const server = createServer((socket) => socket.end('HTTP/1.1 204 No Content\r\n\r\n'));
  const folder = temporaryFolder();
  await new Promise<void>((ready) => server.listen(0, '127.0.0.1', ready));
  const program = BREAKOUT((server.address() as AddressInfo).port, join(ROOT, 'package.json'), folder);
  const child = startCell();
  child.stdin!.write(`${Buffer.byteLength(program)}\n${program}`);
  let printed = '';
  child.stdout!.on('data', (data: Buffer) => (printed += data.toString()));
  await new Promise((ended) => child.on('close', ended));
  server.close();
  const lines = printed.trimEnd().split('\n');
  expect(lines.slice(0, -1)).toEqual([
    'read ERR_ACCESS_DENIED', 'list ERR_ACCESS_DENIED', 'write ERR_ACCESS_DENIED', 'spawn ERR_ACCESS_DENIED', 'worker ERR_ACCESS_DENIED',
    'sqlite ERR_ACCESS_DENIED', 'trace ERR_ACCESS_DENIED', 'flags ERR_ACCESS_DENIED', 'socket ERR_ACCESS_DENIED', 'globals 0', 'process env,exit', 'eval undefined', 'environment []',
  ]);
  expect(readdirSync(folder)).toEqual([]);
  expect(lines.at(-1)).toBe('network refused');
});

test('a looping cell ends with a grader that is killed', async () => {
  const grader = `
    import { startCell } from './packages/grading/sandbox/isolation.ts';
    const program = "require('node:fs').writeSync(1, 'looping'); for (;;);";
    const cell = startCell();
    cell.stdout.once('data', () => console.log(String(cell.pid)));
    cell.stdin.write(program.length + '\\n' + program);`;
  const child = spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '--eval', grader], { cwd: ROOT });
  onTestFinished(() => void child.kill('SIGKILL'));
  const pid = Number(await once(child.stdout, 'data'));
  // A process that has ended has no memory, even before its new parent has collected it.
  const isAlive = (): boolean => isRunning(pid) && usageOf(pid)?.megabytes !== 0;
  onTestFinished(() => void (isAlive() && process.kill(pid, 'SIGKILL')));
  expect(isAlive()).toBe(true);
  child.kill('SIGKILL');
  await expect.poll(isAlive).toBe(false);
});

