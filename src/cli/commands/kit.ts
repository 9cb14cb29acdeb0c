import { join, relative, resolve } from 'node:path';
import { buildEdition } from '../../classroom/browser/edition.ts';
import { KIT_NAME, makeKit } from '../../classroom/kit/kit.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { Command } from '../../terminal/usage.ts';
import { readCourse, saveCourse } from '../../classroom/publish/course.ts';
import { editionFiles } from '../../classroom/publish/edition-files.ts';
import { readManifest } from '../../course/source/edition.ts';
import { checkStaleExclusions, EXCLUDE_FLAG, exclusions, handoutNotes } from '../../classroom/publish/handout-notes.ts';
import { describeStarterGains } from '../../classroom/publish/starter-changes.ts';
import { validateCourse } from '../../classroom/publish/validate-course.ts';

export const kit: Command = {
  name: 'kit',
  summary: 'Build an offline kit: one archive with the workshop and all its packages.',
  usage: '[flags]',
  flags: { out: { type: 'string', value: 'FILE', help: 'output file (default dist/rumor-kit.zip)' }, exclude: EXCLUDE_FLAG },
  examples: ['node rumor kit', 'node rumor kit --out E:/rumor-kit.zip'],
  async run(args) {
    const file = resolve(args.text('out') ?? join(ROOT, 'dist', `${KIT_NAME}.zip`));
    const say = (what: string): void => void process.stderr.write(`${what}\n`);
    validateCourse(ROOT);
    const course = readCourse(ROOT);
    const exclude = exclusions(ROOT, args.texts('exclude'));
    const warnings = course && [...describeStarterGains(ROOT, course), ...checkStaleExclusions(ROOT, { ...course, exclude })];
    if (course !== undefined && args.texts('exclude').length > 0) saveCourse(ROOT, { ...course, exclude });
    for (const note of [...handoutNotes(ROOT, course?.released, exclude), ...(warnings ?? [])]) say(note);
    if (course !== undefined) say('packing the student edition, without the unreleased solutions');
    const edition = course && (await editionFiles({ ...course, exclude }, readManifest(course.folder)));
    const { megabytes, packages } = await makeKit({ root: ROOT, file, say, edition, exclude, buildPage: () => buildEdition(say, exclude) });
    process.stdout.write(`${relative(process.cwd(), file)}: ${megabytes} MB, ${packages} packages. Unpack it and follow README.txt.\n`);
    return 0;
  },
};
