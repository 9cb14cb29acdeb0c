import { crowded, withoutCrowds, type Crowd } from './crowd.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { IGNORED, stepFileOf } from '../archives/limits.ts';
import { anyStepFile, rootOf, type Item } from '../../../src/course/source/archived-steps.ts';
import { latestMisnamedFiles, type MisnamedFile } from './misnamed-files.ts';
import { isBelow, isSeen, outermostOf, type Candidate, type StepFile } from './part.ts';
import { ACTIVITY_IN_ZIP, RECORD_FILE } from '../../../src/course/content/submission-record.ts';

/** Folders with steps of their own. What lies below one, a copy of the steps say, is the same person's. */
export function ownersOf(items: readonly Item[], missed: readonly MisnamedFile[], most: number): Candidate[] {
  const byOwner = new Map<string, { parts: readonly string[]; files: StepFile[] }>();
  const repositories = new Set(items.filter(({ parts }) => parts.at(-1) === 'package.json').map(({ parts }) => parts.slice(0, -1).join('/')));
  const ofARepository = new Set([...repositories, ...items.flatMap(({ parts }) => (stepFileOf(parts.join('/')) === undefined ? [] : [ownerOf(parts).join('/')]))]);
  for (const { parts, entry } of items) {
    const place = entry.kind === 'folder' ? undefined : (stepFileOf(parts.join('/')) ?? stepFileOfNamesake(parts, ofARepository));
    if (place === undefined) continue;
    const owner = ownerOf(parts);
    const known = byOwner.get(owner.join('/')) ?? { parts: owner, files: [] };
    byOwner.set(owner.join('/'), known);
    known.files.push({ ...place, entry });
  }
  const all = [...byOwner.values()];
  const other = scriptsIn(items);
  const { kept, crowds } = withoutCrowds(outermostOf(all), ({ parts }) => parts, most);
  const owners = kept.map(({ parts }) => {
    const mine = all.filter((each) => each.parts === parts || isBelow(each.parts, parts));
    const isRepository = repositories.has(parts.join('/'));
    const near = latestMisnamedFiles(parts, missed, isRepository ? [...parts, 'steps'] : parts);
    const problem = isRepository ? undefined : crowdIn(parts, mine);
    return { parts, content: problem === undefined ? { files: mine.flatMap(({ files }) => files), near, other } : { problem } };
  });
  return [...owners, ...crowds.map((crowd) => told(crowd, most))];
}

/** Finds files that a step could import, the submission's record and its package.json, by their paths. Few have any, so nothing is sorted before it is asked for. */
function scriptsIn(items: readonly Item[]): (path: string) => Entry | undefined {
  let known: ReadonlyMap<string, Entry> | undefined;
  return (path) => {
    known ??= new Map(
      items
        .filter(({ parts, entry }) => entry.kind === 'file' && (/\.[cm]?[jt]s$/.test(parts.at(-1)!) || [RECORD_FILE, ACTIVITY_IN_ZIP, 'package.json', 'edition.json'].includes(parts.at(-1)!)) && isSeen(parts))
        .map(({ parts, entry }) => [parts.join('/'), entry]),
    );
    return known.get(path);
  };
}

/** A row for each crowd, in place of those in it. */
export function crowdsToldIn(candidates: readonly Candidate[], most: number): Candidate[] {
  const { kept, crowds } = withoutCrowds(candidates, ({ parts }) => parts, most);
  return [...kept, ...crowds.map((crowd) => told(crowd, most))];
}

function told({ path, count }: Crowd, most: number): Candidate {
  return { parts: path, content: { problem: crowded(count, most) } };
}

/** `ann`, of `ann/steps/02-push/push.ts`. */
function ownerOf(parts: readonly string[]): readonly string[] {
  const root = rootOf(parts) ?? [];
  return root.at(-1) === 'steps' ? root.slice(0, -1) : root;
}

/** The step file of a person who is called as a folder of a repository is, `test` say, where there is no repository around. */
function stepFileOfNamesake(parts: readonly string[], ofARepository: ReadonlySet<string>): ReturnType<typeof stepFileOf> {
  const root = rootOf(parts);
  if (root === undefined || (root.at(-1) !== 'steps' && root.at(-1) !== 'test')) return undefined;
  const above = root.slice(0, root.findIndex((part) => IGNORED.has(part)));
  return [...above, ''].some((_, i) => ofARepository.has(above.slice(0, i).join('/'))) ? undefined : anyStepFile(parts.join('/'));
}

/** Steps above the steps of several others. In a repository these are copies; elsewhere they may be a class. */
function crowdIn(parts: readonly string[], mine: readonly { readonly parts: readonly string[] }[]): string | undefined {
  const inner = outermostOf(mine.filter((each) => each.parts !== parts));
  if (inner.length < 2) return undefined;
  const [first, second, ...more] = inner.map((each) => each.parts.slice(parts.length).join('/'));
  return `it contains step files, and so do ${inner.length} of its subfolders (${first}, ${second}${more.length > 0 ? ', …' : ''}), so their owners are ambiguous; pass just those subfolders`;
}
