import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { buildInto, withoutLanguageService } from './support.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** The file URL of the page that has every solution. */
    page: string;
    /** The same page without TypeScript's language service, which takes half of the time that a visit costs. */
    lightPage: string;
  }
}

/** Builds the page once, for the tests that need no build options of their own. */
export default async function buildPage(project: TestProject): Promise<() => void> {
  const folder = mkdtempSync(join(tmpdir(), 'rumor-page-'));
  const page = await buildInto(folder);
  project.provide('page', page);
  project.provide('lightPage', withoutLanguageService(page));
  return () => removeFolder(folder);
}
