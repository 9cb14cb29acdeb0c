/**
 * A student edition is a copy of the workshop that `publish` wrote without the unreleased solutions. Its manifest
 * holds what a complete copy derives from them: the starters, and what the grader knows about the tests.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { ROOT } from '../../platform/fs/root.ts';
import { Refusal } from '../../platform/refusal.ts';
import { starterOf } from '../content/gaps.ts';
import { earlierSolutionsOf, readText, solutionIfGiven, solutionOf } from '../content/material.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { isReleased } from '../content/released-steps.ts';
import { fileOf, type Step } from '../content/step.ts';
import { restoreComments } from './withheld-comments.ts';
import { Integer, isNewerThan, listOf, readJson, readValue, type Shape } from '../../platform/schema.ts';
import { EDITION_FOLDER } from './workshop-files.ts';
import { ReleaseInManifest } from './manifest-release.ts';
import type { Released } from '../content/released-steps.ts';

export const MANIFEST_FILE = `${EDITION_FOLDER}/edition.json`;
export const MANIFEST_SCHEMA = 'rumor-has-it/student-edition';
export const MANIFEST_VERSION = 1;

const PublishedStep = v.object({
  /** The current starter, then earlier ones. `update` finds the one that a learner's file began as. */
  starters: listOf(v.string()),
  /** The title of every test, in order. */
  tests: listOf(v.string()),
  /** The required tests that also pass for code that does nothing. */
  baseline: listOf(v.string()),
  /** The folders that earlier editions had this step in, before it was renumbered. */
  formerFolders: v.optional(listOf(v.string())),
});
export type PublishedStep = Shape<typeof PublishedStep>;

const Manifest = v.object({
  schema: v.literal(MANIFEST_SCHEMA),
  version: v.optional(v.literal(MANIFEST_VERSION), MANIFEST_VERSION),
  /** Every step up to this number is released. Read `solutions` instead, which has all of them. */
  released: Integer,
  /** Where `update --pull` fetches the course from. Absent until the edition's folder has a remote. */
  repository: v.optional(v.string()),
  /** By step folder. */
  steps: v.record(v.string(), PublishedStep),
});
export type Manifest = Shape<typeof Manifest> & { readonly solutions: Released };

class ManifestError extends Refusal {}

let cached: { readonly text: string; readonly manifest: Manifest } | undefined;

/** Returns undefined unless `root` is a student edition. */
export function readManifest(root: string): Manifest | undefined {
  if (!existsSync(join(root, MANIFEST_FILE))) return undefined;
  const text = readText(root, MANIFEST_FILE);
  if (cached?.text !== text) cached = { text, manifest: parseManifest(text) };
  return cached.manifest;
}

function parseManifest(text: string): Manifest {
  const stored = readJson(v.unknown(), text);
  if (isNewerThan(MANIFEST_VERSION, stored)) {
    throw new ManifestError(`${MANIFEST_FILE} was written by a newer version of the workshop: use that version`);
  }
  const manifest = readValue(Manifest, stored);
  const solutions = readValue(ReleaseInManifest, stored);
  if (manifest !== undefined && solutions !== undefined) return { ...manifest, solutions };
  throw new ManifestError(`${MANIFEST_FILE} is damaged: restore it from git, or download the workshop again`);
}

/** Every known version of a step's solution, the current one first. Empty while it is not released. */
export function knownSolutions(root: string, step: Step): string[] {
  const solution = solutionIfGiven(root, step);
  return solution === undefined ? [] : [solution, ...earlierSolutionsOf(root, step)];
}

/**
 * Every known version of a step's starter, the current one first. Empty if solutions were deleted by hand.
 *
 * @param source the file to compare them with, which supplies any comments that the edition withholds
 */
export function knownStarters(root: string, step: Step, source = ''): string[] {
  const derived = knownSolutions(root, step).map((each) => starterOf(each, step.number));
  const published = readManifest(root)?.steps[step.folder]?.starters ?? [];
  return [...new Set([...derived, ...published.map((starter) => restoreComments(starter, source))])];
}

/** The current starter of a step, whether or not its solution is released. */
export function currentStarter(root: string, step: Step): string {
  const published = readManifest(root)?.steps[step.folder]?.starters[0];
  if (published !== undefined && solutionIfGiven(root, step) === undefined) return published;
  return starterOf(solutionOf(root, step), step.number);
}

/** The step files whose solutions this student edition contains. Undefined in a complete copy. */
export function releasedSolutions(root: string): string[] | undefined {
  const manifest = readManifest(root);
  return manifest && ALL_STEPS.filter((step) => isReleased(manifest.solutions, step)).map(fileOf);
}

/** Is `folder` this edition's `solutions/`, without the solution for `step`? */
export function needsDemo(folder: string, step: Step): boolean {
  const isSolutions = folder === join(ROOT, 'solutions');
  return isSolutions && !existsSync(join(folder, fileOf(step))) && existsSync(join(ROOT, MANIFEST_FILE));
}
