import { beforeAll, describe, expect, test } from 'vitest';
import { STEPS } from '../../src/course/content/course-steps.ts';
import { fileOf } from '../../src/course/content/step.ts';
import { nodeVersion, putCheckout, readThere, whyNot, windows } from './wine.ts';

const RUMOR = 'rumor';
const STEP_1 = `steps/${fileOf(STEPS[0]!)}`;

const reason = whyNot();
if (reason !== undefined) console.warn(`SKIPPED: nothing was tried on Windows: ${reason}.`);

describe.skipIf(reason !== undefined)(`on Windows, with Node ${reason === undefined ? nodeVersion() : ''}`, () => {
  beforeAll(putCheckout);

  test('an untouched step is red, and says what to write', async () => {
    const { printed, code } = await windows(RUMOR, 'step', '1');
    expect(printed).toContain('Implement selectPeers on line ');
    expect(printed).toContain(`  ${STEP_1}`);
    expect(code).toBe(1);
  });

  test('so it is where the shell writes a small drive letter', async () => {
    const { printed } = await windows('test/windows/programs/in-folder.mjs', 'c:\\ws', RUMOR, 'step', '1');
    expect(printed).toContain('Implement selectPeers on line ');
  });

  test('what npx runs in this folder is the command, and not rumor.js as a document', async () => {
    const env = "{ ...process.env, PATH: 'C:\\\\nodejs', PATHEXT: '.EXE;.CMD;.JS' }";
    const run = `child_process.execSync('rumor doctor --help', { stdio: 'inherit', env: ${env} })`;
    expect((await windows('-e', run)).printed).toContain('Check that this machine is ready');
  });

  test('a package moves out of node_modules', async () => {
    expect((await windows('test/windows/programs/moves-out.mjs')).printed).toContain('Check that this machine is ready');
  });

  test('the tests see what was saved, each time', async () => {
    const { printed } = await windows('test/windows/programs/saves.mjs');
    expect(printed.trimEnd().split('\n')).toEqual([
      'the starter: TODO step 01: pick random peers',
      'the solution: all pass',
      expect.stringMatching(/^an error: .*mine/),
      'the solution with CRLF: all pass',
      expect.stringMatching(/^an infinite loop: .*did not finish loading/),
      expect.stringMatching(/^no TypeScript: Syntax error/),
      'a stand-in: all pass',
      'processes for two saves: 1',
    ]);
  });

  test('the run of a step is shown', async () => {
    const { printed, code } = await windows(RUMOR, 'play', '2', '--plain', '--code', 'solutions');
    expect(printed).toMatch(/^round +1: /m);
    expect(code).toBe(0);
  });

  test('catch-up, undo and reset replace files', async () => {
    const before = readThere(STEP_1);
    await windows(RUMOR, 'catch-up', '2');
    expect(readThere(STEP_1)).toBe(readThere(`solutions/${fileOf(STEPS[0]!)}`));
    await windows(RUMOR, 'undo');
    expect(readThere(STEP_1)).toBe(before);
    const { printed, code } = await windows(RUMOR, 'reset', 'all');
    expect([printed, code]).toEqual(['No changes needed: the files already match.\n', 0]);
  });

  test('what is handed in is written', async () => {
    const { printed, code } = await windows(RUMOR, 'hand-in', 'ann');
    expect(printed).toContain(`  ${STEP_1}\n`);
    expect(printed).toContain('Submit this file: C:\\ws\\ann.zip\n');
    expect(code).toBe(0);
    expect((await windows(RUMOR, 'grade', '.\\an*.zip', '--steps', '1', '--json')).printed).toContain('"untouched"');
  });

  test('work comes over from a folder as PowerShell 5 names it', async () => {
    const file = JSON.stringify(`Übung 1/${STEP_1}`);
    await windows('-e', `fs.mkdirSync(path.dirname(${file}), { recursive: true }); fs.writeFileSync(${file}, '// mine')`);
    expect((await windows(RUMOR, 'update', '--from', '.\\Übung 1"')).code).toBe(0);
    expect(readThere(STEP_1)).toBe('// mine');
    await windows(RUMOR, 'reset', '1');
  });

  test('processes find each other, and out who is gone', async () => {
    const { printed, code } = await windows(RUMOR, 'cluster', '--code', 'solutions', '--nodes', '4', '--rounds', '25', '--script', 'kill 3@4; write 0=a@2', '--plain');
    expect(printed).toContain('(member 3 is killed)\n');
    expect(printed).toContain('end: converged; every live member has the correct membership list and every write.\n');
    expect(code).toBe(0);
  });

  test('a member stands still, is taken for dead, and goes on', async () => {
    const flags = ['--code', 'solutions', '--nodes', '3', '--rounds', '45', '--script', 'stop 1@6-20', '--json'];
    const { printed, code } = await windows(RUMOR, 'cluster', ...flags);
    expect(printed).toMatch(/considers member 1 (suspect|dead), but it is alive/);
    expect(code).toBe(0);
  });

  test('a file that another program holds, and lets others write to, is reset', async () => {
    const { printed } = await windows('test/windows/programs/held.mjs', 'writable');
    expect(printed).toContain('exit code 0\n');
    expect(printed).toContain('the file: the starter\ndrafts: 0\n');
  });

  test('one that nobody else may write to is named in a sentence, and nothing is lost', async () => {
    const { printed } = await windows('test/windows/programs/held.mjs', 'alone');
    expect(printed).toMatch(/^exit code 2\nnothing was changed: steps\/01-peer-selection\/select-peers\.ts cannot be written: .*locked by another program \((EPERM|EACCES|EBUSY)\)\n/);
    expect(printed).toContain('the file: // mine\n\ndrafts: 0\n');
  });

  // A percent sign is left to the table of the project rooms: cmd.exe keeps it, and that of Wine does not.
  test.each(['C:\\ws\\push.ts', 'C:\\my work\\a & b\\push.ts', 'C:\\(x) ^y!\\push.ts'])('an editor is given %s as it is', async (file) => {
    const { printed, code } = await windows('test/windows/programs/editor.mjs', file);
    expect([printed, code]).toEqual([`--first\n${file}\n`, 0]);
  });

  test('a process hangs up', async () => {
    const { printed, code } = await windows('test/windows/programs/hang-up.mjs');
    expect([printed, code]).toEqual(['heard\n', 129]);
  });
});
