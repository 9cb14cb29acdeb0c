import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { stepFiles } from '../export/step-files.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';
import { folderSource } from '../export/folder-source.ts';

function exportedWith(source: string): Record<string, string> {
  const root = temporaryFolder();
  replaceFile(join(root, 'steps/02-push/push.ts'), source);
  replaceFile(join(root, 'steps/lïb/index.ts'), '// ä');
  return Object.fromEntries(
    [...stepFiles(folderSource(root), new Set([2]))].map(([name, bytes]) => [name, Buffer.from(bytes).toString()]),
  );
}

test.each(['../lïb', '../lïb/index', '../lïb/index.js'])('an import of %s is exported with its extension', (path) => {
  expect(exportedWith(`import {\n  a,\n} from "${path}";`)).toEqual({
    'steps/02-push/push.ts': 'import {\n  a,\n} from "../lïb/index.ts";',
    'steps/lïb/index.ts': '// ä',
  });
});

test('an import right after a byte order mark is followed', () => {
  expect(exportedWith("\uFEFFimport { a } from '../lïb';")).toEqual({
    'steps/02-push/push.ts': "\uFEFFimport { a } from '../lïb/index.ts';",
    'steps/lïb/index.ts': '// ä',
  });
});

test('a runtime import of a package is rejected by name', () => {
  expect(() => exportedWith("import yaml from 'yaml';\nyaml.parse('a');")).toThrow('push.ts imports yaml');
  expect(() => exportedWith("import chalk from 'chalk';\nimport 'node:util';")).not.toThrow();
});
