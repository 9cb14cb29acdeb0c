import { join, relative, resolve } from 'node:path';
import { buildEdition } from '../../distribution/browser-edition.ts';
import { KIT_NAME, makeKit } from '../../distribution/kit/kit.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { Command } from '../../terminal/usage.ts';
import { readCourse, saveCourse } from '../../distribution/course.ts';
import { editionFiles } from '../../distribution/publish/edition-files.ts';
import { enforceCourse } from '../../distribution/handout/builds.ts';
import { Handout } from '../../distribution/handout/handout.ts';
import { limitsOf } from '../../distribution/handout/limits.ts';
import { handoutNotes } from '../../distribution/handout/notes.ts';
import { checkStaleExclusions, chosenPaths, PATH_FLAGS } from '../../distribution/handout/path-flags.ts';
import { describeStarterGains } from '../../distribution/publish/starter-changes.ts';
import { validateCourse } from '../../distribution/validate-course.ts';

export const kit: Command = {
  name: 'kit',
  summary: 'Build an offline kit: one archive with the workshop and all its packages.',
  usage: '[flags]',
  flags: { out: { type: 'string', value: 'FILE', help: 'output file (default dist/rumor-kit.zip)' }, ...PATH_FLAGS },
  examples: ['node rumor kit', 'node rumor kit --out E:/rumor-kit.zip'],
  async run(args) {
    const file = resolve(args.text('out') ?? join(ROOT, 'dist', `${KIT_NAME}.zip`));
    const say = (what: string): void => void process.stderr.write(`${what}\n`);
    validateCourse(ROOT);
    const course = readCourse(ROOT);
    const paths = chosenPaths(ROOT, args.texts('exclude'), args.texts('include'));
    const handout = new Handout(ROOT, { ...limitsOf(ROOT), ...paths });
    const warnings = course ? [...describeStarterGains(ROOT, course), ...checkStaleExclusions(handout, course.folder)] : [];
    if (course !== undefined && Object.keys(PATH_FLAGS).some((flag) => args.texts(flag).length > 0)) saveCourse(ROOT, { ...course, ...paths });
    for (const note of [...handoutNotes(handout), ...warnings, ...enforceCourse(ROOT)]) say(note);
    if (course !== undefined) say('packing the student edition, without the unreleased solutions');
    const edition = course && (await editionFiles(handout, course.folder));
    const page = await buildEdition(handout, say);
    const { megabytes, packages } = await makeKit({ handout, edition, page, file, say });
    process.stdout.write(`${relative(process.cwd(), file)}: ${megabytes} MB, ${packages} packages. Unpack it and follow README.txt.\n`);
    return 0;
  },
};
