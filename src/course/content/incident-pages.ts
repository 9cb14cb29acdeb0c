/** Finds the incidents without reading them. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from './material.ts';

/** The path of each incident's page, in order. */
export function incidentPages(root: string): string[] {
  return filesIn(root, 'incidents')
    .map((folder) => `incidents/${folder}/README.md`)
    .filter((page) => existsSync(join(root, page)));
}

export function incidentIdOf(page: string): string {
  return page.replace(/^incidents\/(\d+-)?|\/README\.md$/g, '');
}
