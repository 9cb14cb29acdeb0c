import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { putStarters, temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';

const COPIED = ['rumor.js', 'course-order.txt', 'src', 'generated', 'steps', 'solutions', 'package.json', 'tsconfig.json', 'LICENSE', 'README.md', 'CONTRIBUTING.md', 'WORKSHOP.md', 'docs', 'AGENTS.md'];

/** One text in one file, and what stands there instead. */
export type Change = readonly [file: string, text: string, changed: string];

/** The repository before anybody has worked in it, in a folder that is gone after the test, with these changes. */
export function treeWith(...changes: readonly Change[]): string {
  const root = temporaryFolder();
  for (const name of COPIED.filter((each) => existsSync(join(ROOT, each)))) {
    cpSync(join(ROOT, name), join(root, name), { recursive: true });
  }
  cpSync(join(ROOT, 'packages'), join(root, 'packages'), { recursive: true, filter: (path) => !path.endsWith('node_modules') });
  putStarters(root);
  cpSync(join(ROOT, 'test'), join(root, 'test'), { recursive: true, filter: (path) => !path.endsWith('node_modules') });
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction');
  for (const each of changes) change(root, each);
  return root;
}

export function change(root: string, [file, text, changed]: Change): void {
  const before = readFileSync(join(root, file), 'utf8');
  if (!before.includes(text)) throw new Error(`${file} does not contain ${JSON.stringify(text)}; choose another place to break it`);
  writeFileSync(join(root, file), before.replace(text, changed));
}
