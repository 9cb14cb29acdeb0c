/** Shows the lines that starters gain. Code that has left a gap is no longer recognizable as part of the answer. */
import { join } from 'node:path';
import { diffComm } from 'node-diff3';
import { withStepNumber } from '../../../src/course/content/gaps.ts';
import { withheldSteps } from '../../../src/course/content/released-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { currentStarter, knownStarters, readManifest } from '../../../src/course/source/edition.ts';
import { solutionHelpers } from '../../../src/course/source/imported-files.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { gitOutput } from '../../../src/platform/process/git-output.ts';
import type { Course } from '../../../src/course/files/course-file.ts';
import { previousFolderOf } from './edition-files.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { releaseFiles } from '../../../src/course/source/file-lists.ts';

const MAX_COMMITS = 50;

/** Compares unreleased steps with the edition in `folder`, or else with the workshop. Call it before publishing. */
export function describeStarterGains(root: string, { folder, released }: Course): string[] {
  const previous = readManifest(folder);
  const shipped = releaseFiles(root);
  const steps = withheldSteps(released);
  const starters = steps.flatMap((step) => {
    const name = `steps/${fileOf(step)}`;
    const published = previous?.steps[previousFolderOf(step, previous)]?.starters[0];
    const original = shipped.has(name) ? shippedStarter(root, step, shipped.get(name)!) : '';
    const before = published ?? original;
    if (before === undefined) return [`${name} differs from the workshop's starter. Check that it reveals no answer.`];
    return describeGains(name, withStepNumber(before, step.number), currentStarter(root, step), original);
  });
  const helpers = solutionHelpers(root, steps).flatMap((helper) => {
    const name = `steps/${helper}`;
    return describeGains(name, readIfThere(join(folder, name)) ?? '', readIfThere(join(root, name)) ?? '');
  });
  return [...starters, ...helpers];
}

/** The release lists only its checksum, so this looks wherever the text may still be. */
function shippedStarter(root: string, step: Step, sum: string): string | undefined {
  for (const text of versionsOfStarter(root, step)) {
    if (text !== undefined && checksum(Buffer.from(text)) === sum) return text;
  }
  return undefined;
}

function* versionsOfStarter(root: string, step: Step): Generator<string | undefined> {
  const name = `steps/${fileOf(step)}`;
  yield* knownStarters(root, step);
  yield readIfThere(join(root, name));
  const commits = gitOutput(root, ['log', `-${MAX_COMMITS}`, '--format=%H', '--', name])?.match(/\w+/g) ?? [];
  for (const commit of commits) yield gitOutput(root, ['show', `${commit}:./${name}`]);
}

/** Lines from the workshop's `original` starter need no review, even if they are new to this edition. */
function describeGains(name: string, before: string, after: string, original = ''): string[] {
  const linesOf = (text: string): string[] => text.split(/\r?\n/).filter((line) => line.trim() !== '');
  const gainedOver = (text: string): string[] =>
    diffComm(linesOf(text), linesOf(after)).flatMap(({ buffer2 = [] }) => buffer2);
  const byInstructor = new Set(gainedOver(original));
  const gained = gainedOver(before).filter((line) => byInstructor.has(line));
  if (gained.length === 0) return [];
  const heading = `${name} gains these lines. Before you hand it out, check that they reveal no answer:`;
  return [heading, ...gained.map((line) => `  + ${printableName(line.replaceAll('\t', '  '))}`)];
}
