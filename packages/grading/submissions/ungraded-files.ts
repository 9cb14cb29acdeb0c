import { decode } from '../../../src/platform/text/encoding.ts';
import { JUNK_FILES } from '../../../src/platform/fs/junk.ts';
import { withStepNumber } from '../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, isSameName, type Step } from '../../../src/course/content/step.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { MOST_FILES, OF_THE_WORKSHOP } from '../archives/limits.ts';
import { MOST_FILE, itemOf, type Item } from '../../../src/course/source/archived-steps.ts';
import { IntakeError } from '../../../src/platform/archives/limits.ts';
import { intendedStepFile } from './misnamed-files.ts';
import { withoutFence } from './code-fence.ts';
import type { OtherFile, Steps } from './read-steps.ts';
import { OWN_TEST_SUFFIX } from '../../../src/course/source/test-names.ts';

/** Code, documents, images, archives, and placeholders such as shortcuts or incomplete downloads. */
export const MAY_BE_WORK = new RegExp(
  '\\.([cm]?[jt]sx?|py|ipynb|patch|diff|bundle|pdf|docx?|odt|rtf|pages|eml|msg|png|jpe?g|heic|' +
    'zip|rar|7z|tar|t?gz|xz|bz2|icloud|crdownload|part|lnk|url|webloc)$',
  'i',
);
const CODE = /\.([cm]?[jt]sx?|txt|bak|orig|old)$|^[^.]+$/i;
const TEXT = /\.(md|html?|rtf)$/i;
const PROVIDED_FILE = new RegExp(`${/^(README\.md|hints\.md)$|\.d\.ts$/.source}|${OWN_TEST_SUFFIX.source}`);

/** No file is named like a step file, although the work may still be in `others`. */
export class NoStepsError extends IntakeError {
  readonly others: readonly OtherFile[];

  constructor(message: string, others: readonly OtherFile[]) {
    super(message);
    this.others = others;
  }
}

export function otherFilesIn(items: readonly Item[] = []): readonly OtherFile[] {
  return withOtherFiles({ files: new Map(), unread: new Map() }, items).others!;
}

/** Uses the largest number of versions of any one step. */
export function estimateAuthorCount(others: readonly OtherFile[]): number {
  const versionsOf = (name: string): number => others.filter(({ file, code }) => file === name && code).length;
  return Math.max(...ALL_STEPS.map(fileOf).map(versionsOf));
}

/** Adds the submission's other files that could contain work. Scoring later decides whether they matter. */
export function withOtherFiles(steps: Steps, items: readonly Item[] = []): Steps {
  const manifest = items.find(({ parts }) => parts.join('/') === 'package.json');
  const learnerItems = [...items, ...(manifest?.entry.unlisted?.() ?? []).map(itemOf)].filter(({ entry, parts }) => {
    if (entry.kind !== 'file' || JUNK_FILES.test(parts.at(-1)!) || PROVIDED_FILE.test(parts.at(-1)!)) return false;
    if (parts.slice(0, -1).some((part) => part.startsWith('.'))) return false;
    return manifest === undefined || !OF_THE_WORKSHOP.test(parts[0]!);
  });
  const graded = new Set(ALL_STEPS.flatMap((step) => steps.files.get(fileOf(step)) ?? []));
  const read = new Set(steps.files.values());
  const others = learnerItems.flatMap(({ entry, parts }, i): OtherFile[] => {
    const [name, path] = [parts.at(-1)!, parts.join('/')];
    const sent = i < MOST_FILES && (CODE.test(name) || TEXT.test(name)) ? tryReadText(entry) : undefined;
    const [first, another] = stepFilesIn(name, sent ?? '');
    const intended = another === undefined ? first : intendedStepFile(name);
    const text = sent !== undefined && CODE.test(name) ? withoutFence(sent, intended) : sent;
    if (text !== undefined && (graded.has(text) || text.trim() === '')) return [];
    if (text === undefined && steps.files.has(parts.slice(-2).join('/'))) return [];
    if (sent !== undefined && text === undefined && first !== undefined) {
      return stepFilesIn(name, sent).map((file) => ({ path, file, isAmbiguous: true }));
    }
    const renumbered = renumberedStepAt(parts);
    if (renumbered !== undefined) {
      return [{ path, file: fileOf(renumbered), code: text && withStepNumber(text, renumbered.number) }];
    }
    const files = stepFilesIn(name, text ?? '');
    const code = CODE.test(name) && files.length === 1 ? text : undefined;
    if (files.length > 0) return files.map((file) => ({ path, file, code }));
    const helper = CODE.test(name) ? text : undefined;
    return MAY_BE_WORK.test(name) && (text === undefined || !read.has(text)) ? [{ path, helper }] : [];
  });
  return { ...steps, others: [...(steps.others ?? []), ...others] };
}

/** The step whose file this was before it was renumbered. The file's header may still have the old number. */
function renumberedStepAt(parts: readonly string[]): Step | undefined {
  const [folder = '', name] = parts.slice(-2);
  return ALL_STEPS.find((step) => step.file === name && step.folder !== folder && isSameName(step.folder, folder));
}

/** Identifies step files by their header comment, or failing that by the file name without its extension. */
function stepFilesIn(name: string, text: string): string[] {
  const byHeader = ALL_STEPS.filter(({ folder }) => text.includes(`* Step ${folder.slice(0, 2)}: `)).map(fileOf);
  const bare = MAY_BE_WORK.test(name) ? name.replace(/^\./, '').replace(/(\.ts)?\.\w+$/i, '.ts') : name;
  return byHeader.length > 0 ? byHeader : [intendedStepFile(bare) ?? []].flat();
}

function tryReadText({ bytes }: Entry): string | undefined {
  try {
    const all = bytes(MOST_FILE);
    const text = all.length > MOST_FILE ? undefined : decode(all);
    return text?.includes('\0') === true ? undefined : text;
  } catch {
    return undefined;
  }
}
