import { cpSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checkSections } from '../../deck/check-sections.ts';
import { Refusal } from '../../../../src/platform/refusal.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const SLIDE = '<!-- minutes=4 -->\r\n## Ours\r\n';
const CONFLICT_MARKERS = '<<<<<<< HEAD\na\n=======\nb\n>>>>>>> theirs\n';
const inUtf16 = (text: string): Buffer => Buffer.from(`\uFEFF${text}`, 'utf16le');

function copyOfSlides(): string {
  const root = temporaryFolder();
  for (const part of [
    'slides',
    'packages/classroom/deck/slide-format.ts',
    'packages/classroom/player',
    'packages/classroom/slides.ts',
    'src/course/content/questions.ts',
    'src/platform/text/markup.ts',
    'tsconfig.json',
  ]) {
    cpSync(join(ROOT, part), join(root, part), { recursive: true });
  }
  const original = pathToFileURL(join(ROOT, 'packages/classroom/deck/course-slides.ts')).href;
  writeFileSync(join(root, 'packages/classroom/deck/course-slides.ts'), `export * from ${JSON.stringify(original)};`);
  return root;
}

function checkWith(files: Record<string, string | Buffer>): Promise<string[]> {
  const root = copyOfSlides();
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, 'slides', name)), { recursive: true });
    writeFileSync(join(root, 'slides', name), text);
  }
  return checkSections(root);
}

test.each([
  ['content/push.md', 'has git merge conflict markers', inUtf16(SLIDE + CONFLICT_MARKERS)],
  ['sections.ts', 'has git merge conflict markers', CONFLICT_MARKERS],
  ['theme.css', 'has git merge conflict markers', CONFLICT_MARKERS],
  ['sections.ts', 'save it as UTF-8', inUtf16('export {};')],
  ['sections.ts', 'line 1: invalid UTF-8', Buffer.from('// Grüße', 'latin1')],
  ['index.html', 'line 1: invalid UTF-8', Buffer.from('Gerücht', 'latin1')],
  ['theme.css', 'line 2: invalid UTF-8', 'a {}\nb\0{\0}\0'],
  ['content/C#.md', 'rename it', SLIDE],
  ['content/spaces.md', 'slide 2: the first line', '<!-- minutes=4 --> \n--- \n## More'],
  ['sections.ts', 'line 2', 'const rows = [{}\n{}];'],
  ['sections.ts', 'entry 2 of SECTIONS', "export const SECTIONS = [{ name: 'push' }, 'mine'];"],
  ['sections.ts', 'entry 2 of SECTIONS', "export const SECTIONS = [{ name: 'push' },, { name: 'merge' }];"],
  ['sections.ts', 'mine is not defined', 'export const SECTIONS = [{ name: mine }];'],
  ['sections.ts', 'remove the .md', "export const SECTIONS = [{ name: 'push.md' }];"],
  ['sections.ts', 'must export', 'const SECTIONS = [];'],
  ['content/own.md', 'slide 2: the first line must look', `${SLIDE}---\n## More\n`],
])('rejects slides/%s with a one-line message: %s', async (name, expected, text) => {
  const checked = checkWith({ [name]: text });
  await expect(checked).rejects.toThrow(Refusal);
  await expect(checked).rejects.toThrow(new RegExp(`^slides/${name}.*${expected}.*$`));
});

test.each([
  ['own.md.txt', 'rename it to own.md', SLIDE],
  ['own', 'rename it to own.md', SLIDE],
  ['own.md.rtf', 'rename it to own.md', SLIDE],
  ['own.mdx', 'rename it to own.md', SLIDE],
  ['01. Intro', 'was skipped', SLIDE],
  ['own.MD', 'rename it to own.md', SLIDE],
  ['own.txt', 'rename it to own.md', SLIDE],
  ['push.md', 'curly quotes in a tag on line 3', `${SLIDE}<gossip-sim step=“4”></gossip-sim>`],
  ['own.md', 'was skipped: to include it', SLIDE.replace('4', '0')],
  ['push.md', 'is not valid UTF-8', Buffer.from(`${SLIDE}Grüße`, 'latin1')],
  ['push.md', 'another slide inside slide 1', `${SLIDE}----\n${SLIDE}`],
  ['push.md', 'another slide inside slide 1', `${SLIDE} ---\n ${SLIDE}`],
  ['brief.md', 'was added to the deck', SLIDE.replace('4', '0 short=5')],
  ['own.txt', 'rename it to own.md', '<!--minutes=3-->\n# Mine\n'],
  ['push.md', '0 minutes for slide 2', `${SLIDE}\n---\n${SLIDE.replace('4', '0')}`],
  ['push.md', '0 minutes for slide 1', SLIDE.replace('4', '0')],
  ['own.txt', 'rename it to own.md', ` ${SLIDE}`],
  ['merge copy.md', 'was added to the deck', SLIDE],
  ['example.md', 'was added to the deck', `${SLIDE}\`\`\`text\n${CONFLICT_MARKERS}\`\`\`\n`],
])('warns about slides/content/%s without failing: %s', async (name, expected, text) => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  await checkWith({ [`content/${name}`]: text });
  expect(write.mock.calls).toEqual([[expect.stringMatching(`^slides/content/${name} .*${expected}`)]]);
});

test("rejects a conflict in the player's code", async () => {
  const file = 'packages/classroom/player/model/url-attributes.ts';
  await expect(checkWith({ [`../${file}`]: CONFLICT_MARKERS })).rejects.toThrow(`${file} has git merge conflict`);
});

test('accepts UTF-16, byte order marks, notes and editor backups', async () => {
  const sections = { 'content/a.md': inUtf16(SLIDE), 'content/b.md': `\uFEFF${SLIDE}` };
  const others = { 'content/._a.md': '?', 'content/a.md.orig': CONFLICT_MARKERS, 'content/notes.txt': 'Bring chalk.' };
  Object.assign(others, { 'content/ideas.md': '# Ideas' });
  await expect(checkWith({ ...sections, ...others })).resolves.toContain('opening');
});

test('sections.ts exports nothing that an instructor’s own older copy would lack', async () => {
  expect(Object.keys(await import('../../../../slides/sections.ts')).sort()).toEqual(['SECTIONS', 'deckOf', 'pathIn']);
});

test.each([
  ['content/push.md', 'content/Push.md', 'lists push, but the file is named Push.md'],
  ['sections.ts', 'sections.ts.txt', 'slides/sections.ts is missing, but slides/sections.ts.txt exists'],
  ['theme.css', 'theme.txt', 'but slides/theme.txt exists'],
  ['index.html', 'index.htm', 'but slides/index.htm exists'],
  ['theme.css', 'ours.css', 'slides/theme.css is missing'],
])('reports that %s was renamed to %s', async (name, newName, expected) => {
  const root = copyOfSlides();
  renameSync(join(root, 'slides', name), join(root, 'slides', newName));
  await expect(checkSections(root)).rejects.toThrow(expected);
});

test('reports the line of an unclosed brace in a stylesheet', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  await checkWith({ 'theme.css': 'a { color: red }\nb { color: red;\ni { color: red }\n' });
  expect(write.mock.calls).toEqual([[expect.stringMatching(/^slides.theme.css, line 2: /)]]);
});

test('a name with % gets a warning, since the served deck would be blank', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  await checkWith({ 'content/99% up.md': SLIDE });
  expect(write).toHaveBeenCalledWith(expect.stringContaining('99% up.md has % in its name'));
});

test.each(['mine/k.md', 'content/sub/j.md', 'content/sub/j.md.txt', 'content/sub/i.MD', 'content/h.md.html'])(
  'warns that a section in slides/%s was skipped',
  async (name) => {
    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => write.mockRestore());
    await checkWith({ [name]: SLIDE });
    expect(write.mock.calls).toEqual([[expect.stringContaining(`slides/${name} was skipped`)]]);
  },
);
