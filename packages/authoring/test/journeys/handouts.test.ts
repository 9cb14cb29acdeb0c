import { execFileSync, execSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { findBrowser } from '../../../classroom/deck/browser.ts';
import { leakFinder } from '../../../publishing/handout/leaks.ts';
import { filesAt } from '../../../../src/course/files/repository-files.ts';
import { filesIn } from '../../../../src/course/content/material.ts';
import { ALL_STEPS, CLUSTER_STEP } from '../../../../src/course/content/course-steps.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { unzip } from '../../../../test/unit/support/unzip.ts';
import { ROOT, rumor } from '../../../../test/unit/support/cli.ts';
import { copyAsDownload, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { truePath } from '../../../../src/platform/fs/true-path.js';

/** A marker says where it was planted. It is put together here, because a handout can contain this file. */
const marker = (place: string) => `planted-${place}`;
const MARKER = /planted-[a-z]+/g;
const PACKED = /H4sI[\w+/]+=*/g;
/** A kit needs a registry. In CI, the lack of one is a failure. */
const HAS_REGISTRY = process.env.CI !== undefined || spawnSync('npm ping', { shell: true }).status === 0;
/** The browser that prints the deck runs with no network but loopback. */
const ISOLATED = [process.getuid?.() === 0 ? '-n' : '-rn', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
const CAN_PRINT = findBrowser() !== undefined && spawnSync('unshare', [...ISOLATED, 'true']).status === 0;

/** A clone with something in each place that a handout must respect. */
function plantMarkers(workshop = Workshop.fresh()): Workshop {
  workshop.withWebTools();
  const change = (file: string, edit: (text: string) => string) => workshop.write(file, edit(workshop.read(file)));
  const statement = `if (bytes.length < 0) throw new Error('${marker('solution')}');`;
  change(`solutions/${fileOf(CLUSTER_STEP)}`, (code) =>
    code.replace(/your code starts here.*\n/, `$&  ${statement}\n`),
  );
  change(`steps/${CLUSTER_STEP.folder}/hints.md`, (text) => text.replace(/^## 2\..*\n/m, `$&\n${marker('hint')}\n`));
  workshop.write('docs/syllabus.md', `${marker('syllabus')}\n`);
  workshop.write('docs/exam.md', `${marker('excluded')}\n`);
  workshop.write('slides/content/exam.md', `<!-- minutes=1 -->\n## ${marker('excluded')}\n`);
  workshop.write('slides/content/notes.md', `${marker('notes')}\n`);
  const play = '$ node rumor play 7 --nodes 4 --scenario incidents/exam/run.json';
  workshop.write('incidents/exam/README.md', `# ${marker('excluded')}\n\n\`\`\`console\n${play}\n\`\`\`\n`);
  workshop.write(
    'incidents/exam/run.json',
    `{ "writes": [{ "round": 1, "node": 0, "value": "${marker('excluded')}" }] }`,
  );
  workshop.write('exams/final.md', `${marker('exams')}\n`);
  workshop.write('packages/browser/.env', `TOKEN=${marker('env')}\n`);
  workshop.git('init');
  workshop.git('add', '--force', '--', '.', ':(exclude)node_modules', ':(exclude)packages/browser/node_modules');
  workshop.git('commit', '-m', 'Prepare the course');

  for (const file of [
    'packages/browser/.secrets.js',
    'src/config.local.js',
    'test/unit/grades.json',
    'packages/labs/test/grades.json',
    'test/class/ann/push.ts',
  ]) {
    workshop.write(file, marker('stray'));
  }
  workshop.write('docs/draft.md', `${marker('untracked')}\n`);
  workshop.write('incidents/draft/README.md', `# ${marker('untracked')}\n`);
  for (const file of ['.npmrc', 'packages/browser/.npmrc'])
    change(file, (text) => `${text}//example.invalid/:_authToken=${marker('token')}\n`);
  change(`steps/${fileOf(ALL_STEPS[0]!)}`, (code) => `${code}// ${marker('work')}\n`);
  return workshop;
}

/** A file's text, followed by that of everything gzipped in it. */
function unpacked(bytes: Buffer): string {
  const isGzip = bytes.subarray(0, 2).equals(Buffer.of(0x1f, 0x8b));
  const text = (isGzip ? gunzipSync(bytes) : bytes).toString();
  const embedded = (text.match(PACKED) ?? []).filter(({ length }) => length > 100);
  return [text, ...embedded.map((base64) => unpacked(Buffer.from(base64, 'base64')))].join('\n');
}

function textsIn(folder: string): string[] {
  return filesAt(folder, filesIn(folder, '.')).map((name) => unpacked(readFileSync(join(folder, name))));
}

function markersIn(texts: readonly string[]): string[] {
  return [...new Set(texts.flatMap((text) => text.match(MARKER) ?? []))].map((each) => each.split('-')[1]!).sort();
}

/** Returns the folder of the package that `npm pack` makes. */
function pack({ root }: Workshop): string {
  const folder = temporaryFolder();
  const packed = execSync(`npm pack --silent --pack-destination "${folder}"`, { cwd: root, encoding: 'utf8' });
  execFileSync('tar', ['-xzf', packed.trim()], { cwd: folder });
  return join(folder, 'package');
}

async function expectReleased(student: Workshop, released: number) {
  const present = ALL_STEPS.filter((step) => existsSync(join(student.root, 'solutions', fileOf(step))));
  expect(present).toEqual(ALL_STEPS.slice(0, released));
  expect((await student.run('step', '1')).stdout).toContain('selectPeers');
  expect((await student.run('step', '3', '--code', 'solutions')).code === 0).toBe(released >= 3);
}

test('a package made without a course has the whole release, and nothing else that lies in it', () => {
  const installed = pack(plantMarkers());
  const omittedByNpm = /(^|\/)\.(npmrc|npmignore|gitignore)$|^package-lock\.json$/;
  const release = Workshop.fresh().root;
  const expected = filesAt(release, filesIn(release, '.')).filter((name) => !omittedByNpm.test(name));
  expect(expected.filter((name) => !existsSync(join(installed, name)))).toEqual([]);
  // Nothing is excluded or withheld yet, and steps, slides and incidents are packed as they are.
  expect(markersIn(textsIn(installed))).toEqual(['excluded', 'hint', 'notes', 'solution', 'untracked', 'work']);
});

test('a package starts its learner on the starters, although its maker has rehearsed', async () => {
  const maker = Workshop.fresh();
  await maker.run('catch-up', '3');
  const home = new Workshop(temporaryFolder());
  const installed = join(temporaryFolder(), 'node_modules', 'rumor-has-it');
  cpSync(pack(maker), installed, { recursive: true });
  const list = () =>
    execFileSync(process.execPath, [join(installed, 'rumor.js'), 'list'], {
      cwd: home.root,
      encoding: 'utf8',
      stdio: 'pipe',
    });
  expect(list()).toMatch(/^01 .* not started .*\n02 .* not started /m);
  home.write(`rumor-has-it/steps/${fileOf(ALL_STEPS[0]!)}`, maker.read(`steps/${fileOf(ALL_STEPS[0]!)}`));
  expect(list()).toMatch(/^01 .* caught up /m);
});

// Each test continues the course of the one before it. As one test, they would reach the time limit on a slow machine.
describe('every handout has what is released, and no marker that should stay', () => {
  let instructor: Workshop;
  let students: string;
  beforeAll(() => {
    const folder = truePath(mkdtempSync(join(tmpdir(), 'rumor-')));
    copyAsDownload(join(folder, 'instructor'));
    instructor = plantMarkers(new Workshop(join(folder, 'instructor')));
    students = join(folder, 'students');
    return () => removeFolder(folder);
  });
  const run = async (...args: string[]) => {
    const { code, stdout, stderr } = await instructor.run(...args);
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  };
  const built = (file: string) => unpacked(readFileSync(join(instructor.root, 'dist', file)));

  test('the first publication removes an earlier build', async () => {
    await run('slides', 'build');
    expect(markersIn([built('slides/index.html')])).toEqual(['excluded', 'solution']);
    const exclusions = ['docs/exam.md', 'slides/content/exam.md', 'incidents/exam'].flatMap((path) => [
      '--exclude',
      path,
    ]);
    const first = await run('publish', students, '--hints', 'none', ...exclusions);
    expect(first).toContain('Removed dist/slides/index.html');
    const texts = textsIn(students);
    expect(markersIn(texts)).toEqual(['syllabus']);
    const findLeak = leakFinder(ROOT, releasedUpTo(0));
    expect(texts.flatMap((text) => findLeak(text) ?? [])).toEqual([]);
    await expectReleased(new Workshop(students), 0);
  });

  test.for([3, ALL_STEPS.length])('with the solutions up to step %i', async (released) => {
    const isAll = released === ALL_STEPS.length;
    await run('publish', students, '--solutions', String(released));
    await run('web', 'build');
    await run('slides', 'build');
    const [page, deck, installed] = [built('workshop.html'), built('slides/index.html'), pack(new Workshop(students))];
    const editions = [students, installed];
    expect(filesIn(pack(instructor), '.')).toEqual(['LICENSE', 'README.md', 'package.json', 'rumor.js']);
    if (HAS_REGISTRY && !isAll) {
      await run('kit');
      const stick = temporaryFolder();
      unzip(join(instructor.root, 'dist', 'rumor-kit.zip'), stick);
      editions.push(join(stick, 'kit', 'rumor-has-it'));
      expect(readFileSync(join(editions[2]!, 'dist', 'workshop.html'), 'utf8')).toBe(
        instructor.read('dist/workshop.html'),
      );
    }

    const texts = editions.map(textsIn);
    for (const each of texts) expect(markersIn(each)).toEqual(isAll ? ['hint', 'solution', 'syllabus'] : ['syllabus']);
    expect(markersIn([page])).toEqual(isAll ? ['hint', 'solution'] : []);
    expect(markersIn([deck])).toEqual(isAll ? ['solution'] : []);
    const findLeak = leakFinder(ROOT, releasedUpTo(released));
    expect([...texts.flat(), page, deck].flatMap((text) => findLeak(text) ?? [])).toEqual([]);

    expect([2, 3].map((index) => page.includes(`solutions/${fileOf(ALL_STEPS[index]!)}`))).toEqual([true, isAll]);
    expect(deck.includes('Order the updates, keep the maximum')).toBe(true);
    for (const folder of editions) await expectReleased(new Workshop(folder), released);
    expect((await rumor(['list'], {}, installed)).stdout).toContain('Peer selection');

    if (CAN_PRINT && !isAll) {
      const print = [process.execPath, 'rumor.js', 'slides', 'pdf', '--path', 'talk'];
      execFileSync('unshare', [...ISOLATED, ...print], { cwd: instructor.root });
      // The PDF is printed from the deck that the command has just built.
      expect(built('slides/index.html')).toBe(deck);
      expect(built('slides/rumor-has-it.pdf')).toMatch(/^%PDF[^]*%rumor-handout-e-none/);
    }
  });

  test('withdrawing solutions removes the builds, and the private deck has everything', async () => {
    await run('publish', students, '--solutions', '2');
    expect(filesAt(join(instructor.root, 'dist'), ['workshop.html', 'rumor-kit.zip', 'slides/index.html'])).toEqual([]);
    await run('slides', 'build', '--private');
    expect(markersIn([built('private-slides/index.html')])).toEqual(['excluded', 'notes', 'solution']);
  });
});

test('a kit whose browser edition cannot be built is an error', async () => {
  const instructor = Workshop.fresh().withWebTools();
  instructor.write('packages/browser/page/main.ts', "import './.secret.ts';");
  instructor.write('packages/browser/page/.secret.ts', '');
  const { code, stderr } = await instructor.run('kit');
  expect([code, stderr]).toEqual([
    2,
    expect.stringContaining('packages/browser/page/.secret.ts is needed, but it is not part of'),
  ]);
  expect(existsSync(join(instructor.root, 'dist', 'rumor-kit.zip'))).toBe(false);
});
