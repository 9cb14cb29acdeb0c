/** Gives the course to scripts that cannot read files: the pages, the deck and the grader's sandbox. */
import type { Plugin } from 'esbuild';
import { DECLARED_STEPS, RUBRICS } from './declared-course.ts';
import { formatJson } from './format-json.ts';

export const DECLARED_COURSE_MODULE = /[\\/]declarations[\\/]declared-course\.ts$/;

/** The source that replaces that module. */
export function bundledCourse(): string {
  return Object.entries({ DECLARED_STEPS, RUBRICS })
    .map(([name, value]) => `export const ${name} = ${formatJson(value, 'Infinity')};`)
    .join('\n');
}

export const BUNDLED_COURSE: Plugin = {
  name: 'bundled-course',
  setup: (build) => build.onLoad({ filter: DECLARED_COURSE_MODULE }, () => ({ contents: bundledCourse() })),
};
