import { join, relative, resolve } from 'node:path';
import { KIT_NAME, makeKit } from '../kit/kit.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Command } from '../../../src/cli/command.ts';
import { readCourse, saveCourse } from '../../../src/course/files/course-file.ts';
import { editionFiles } from '../edition/edition-files.ts';
import { enforceCourse } from '../handout/builds.ts';
import { Handout } from '../handout/handout.ts';
import { limitsOf } from '../handout/limits.ts';
import { handoutNotes } from '../handout/notes.ts';
import { checkStaleExclusions, chosenPaths, PATH_FLAGS } from '../handout/path-flags.ts';
import { describeStarterGains } from '../edition/starter-changes.ts';
import { validateCourse } from '../../../src/course/files/validate-course.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';

/** Resolves to the HTML of the browser edition. */
type PageBuilder = (handout: Handout, say: (what: string) => void) => Promise<string>;

export const kit: Command = {
  name: 'kit',
  summary: 'Build an offline kit: one archive with the workshop and all its packages.',
  usage: '[flags]',
  flags: { out: { type: 'string', value: 'FILE', help: 'output file (default dist/rumor-kit.zip)' }, ...PATH_FLAGS },
  examples: ['node rumor kit', 'node rumor kit --out E:/rumor-kit.zip'],
  run: (args) => buildKit(args),
};

export async function buildKit(args: Arguments, buildPage?: PageBuilder): Promise<number> {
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
  const page = await buildPage?.(handout, say);
  const { megabytes, packages } = await makeKit({ handout, edition, page, file, say });
  process.stdout.write(`${relative(process.cwd(), file)}: ${megabytes} MB, ${packages} packages. Unpack it and follow README.txt.\n`);
  return 0;
}
