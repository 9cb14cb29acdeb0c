/** An instructor has adapted 0.7.0, in files that have since moved or been replaced, and upgrades. */
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fillGaps } from '../../../../src/course/content/gaps.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import { readCourse } from '../../../../src/course/files/course-file.ts';

const RELEASE = 'd581469b';
const [STEPS, RUBRICS] = ['src/course/content/steps.ts', 'src/grade/scoring/rubrics.ts'];
const [STYLE, OUR_STYLE] = ['page/style/base.css', 'h1 { color: teal; }\n'];
const REGISTRATION = `  {
    number: 11,
    folder: '11-flooding',
    file: 'flooding.ts',
    title: 'Flooding',
    topic: 'values',
    scenario: { nodes: 13, rounds: 5, bandwidth: Infinity },
    stressRuns: STRESS_RUNS.push,
    entry: 'node',
    settings: PUSH,
  },
`;

function edit(copy: Workshop, file: string, pattern: RegExp | string, replacement: string): void {
  const text = copy.read(file);
  expect(text).toMatch(pattern);
  copy.write(file, text.replace(pattern, replacement));
}

function commit(copy: Workshop): void {
  copy.git('add', '--', '.', ':(exclude)node_modules');
  copy.git('commit', '--quiet', '--message', 'Change');
}

function adapt(old: Workshop): void {
  const filter = (path: string) => !path.endsWith('step.json');
  cpSync(join(ROOT, 'docs/example-step'), old.root, { recursive: true, filter });
  const starter = fillGaps(old.read('solutions/11-flooding/flooding.ts'), () => ["throw new Error('TODO');"]);
  old.write('steps/11-flooding/flooding.ts', starter);
  edit(old, STEPS, /(export const ALL_STEPS[^]*?)^\];/m, `$1${REGISTRATION}];`);
  edit(old, STEPS, 'scenario: { rounds: 100, k: 2 }', 'scenario: { nodes: 47, rounds: 100, k: 2 }');
  edit(old, RUBRICS, /('01-peer-selection': \{\s*scored: \[)[^\]]*/, "$1'can pick every peer'");
  edit(old, RUBRICS, /^\};\n$/m, "  '11-flooding': { scored: ['reaches every node in one round'] },\n};\n");
  old.write(`web/${STYLE}`, `${old.read(`web/${STYLE}`)}${OUR_STYLE}`);
  old.write('course.json', JSON.stringify({ version: 1, released: 2, folder: '../students', exclude: ['bench'] }));
}

async function expectConverted(copy: Workshop): Promise<void> {
  expect([STEPS, RUBRICS].filter((name) => existsSync(join(copy.root, name)))).toEqual([]);
  expect(copy.read(`packages/browser/${STYLE}`)).toContain(OUR_STYLE);
  expect(readCourse(copy.root)?.exclude).toEqual(['packages/authoring/bench', 'packages/library/bench']);
  expect(copy.read('course-order.txt')).toMatch(/^#.*\n01-11\n$/);
  const declared = (folder: string) => JSON.parse(copy.read(`steps/${folder}/step.json`));
  expect(declared('01-peer-selection').points.scored).toEqual(['can pick every peer']);
  expect(declared('11-flooding')).toMatchObject({
    view: 'values',
    run: { nodes: 13, bandwidth: 'unlimited' },
    stressRuns: declared('02-push').stressRuns,
    points: { scored: ['reaches every node in one round'] },
  });
  expect((await copy.run('play', '4', '--code', 'solutions')).stdout).toContain('47 nodes');
  const submission = temporaryFolder();
  cpSync(join(ROOT, 'solutions'), join(submission, 'ann/steps'), { recursive: true });
  new Workshop(submission).write(
    'ann/steps/11-flooding/flooding.ts',
    fillGaps(copy.read('solutions/11-flooding/flooding.ts'), () => [
      'const peers = setup.members.filter((id) => id !== setup.id);',
      "return peers.map((to) => ({ type: 'send', to, message: { type: 'push', updates: news } }));",
    ]),
  );
  // This code also pushes without news, which fails a test that the rubric does not count.
  expect((await copy.run('grade', join(submission, 'ann'), '--steps', '11')).stdout).toMatch(/^ann +10 /m);
}

test('update --from converts the steps and the points, once', async () => {
  const old = Workshop.at(RELEASE);
  adapt(old);
  const copy = Workshop.fresh();
  const upgrade = await copy.run('update', '--from', old.root);
  expect(upgrade, upgrade.stderr).toMatchObject({ code: 0, stdout: expect.stringContaining('Converted your changes') });
  expect(JSON.parse(copy.read('course.json')).released).toEqual(['01-peer-selection', '02-push']);
  await expectConverted(copy);

  copy.write('course-order.txt', '01-04 11\n');
  expect(await copy.run('update', '--from', old.root)).toMatchObject({ code: 0 });
  expect(copy.read('course-order.txt')).toBe('01-04 11\n');
});

test('after update --pull, grade and publish refuse until what cannot be converted is corrected', async () => {
  const upstream = Workshop.at(RELEASE);
  upstream.git('init', '--quiet');
  commit(upstream);
  const clone = join(temporaryFolder(), 'course');
  upstream.git('clone', '--quiet', upstream.root, clone);
  const copy = new Workshop(clone);
  copy.git('config', 'user.name', 'Instructor');
  copy.git('config', 'user.email', 'instructor@example.com');
  adapt(copy);
  edit(copy, RUBRICS, "'11-flooding'", "'12-flooding'");
  commit(copy);
  upstream.git('rm', '-r', '--quiet', '.');
  cpSync(Workshop.fresh().root, upstream.root, { recursive: true, filter: (path) => !path.endsWith('node_modules') });
  commit(upstream);

  const pulled = await copy.run('update', '--pull');
  expect(pulled).toMatchObject({ code: 2, stderr: expect.stringContaining('a rubric for 12-flooding, but no such') });
  for (const command of ['grade', 'publish']) {
    const refused = await copy.run(command, temporaryFolder());
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('Run node rumor update') });
  }
  edit(copy, RUBRICS, "'12-flooding'", "'11-flooding'");
  expect(await copy.run('update')).toMatchObject({ code: 0 });
  await expectConverted(copy);
});
