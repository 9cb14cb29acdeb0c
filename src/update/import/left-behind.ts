/** What an import says about an older copy's own files, if this copy has no package that carries them over. */
import { EARLIER_FILES } from '../../course/files/earlier-declarations.ts';
import { changesLeftIn } from '../../course/files/release-files.ts';
import { readManifest } from '../../course/source/edition.ts';
import { UsageError } from '../../platform/refusal.ts';
import { printableName } from '../../platform/text/printable.ts';

/** The import itself brings the learner's code. */
const STEP_CODE = /^steps\/.*\.[cm]?[jt]s$/;

/** Undefined if the changes cannot be identified. Throws if leaving them behind would change a course's points. */
export function describeLeftBehind(root: string, from: string): string[] | undefined {
  if ([root, from].some((each) => readManifest(each) !== undefined)) return undefined;
  const changes = changesLeftIn(from, root)?.filter(({ kind, name }) => kind !== 'deleted' && !STEP_CODE.test(name));
  const declarations = changes?.find(({ name }) => EARLIER_FILES.includes(name));
  if (declarations !== undefined) {
    throw new UsageError(
      `${from} has your changes to ${declarations.name}, and only packages/publishing carries them over. ` +
        'Restore that package until you have upgraded',
    );
  }
  if (changes === undefined || changes.length === 0) return changes && [];
  return [
    'These changes were not carried over, because packages/publishing is missing:',
    ...changes.map(({ kind, name }) => `  ${kind.padEnd(9)}${printableName(name)}`),
  ];
}
