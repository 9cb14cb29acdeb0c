import { expect, test } from 'vitest';
import { rumor } from '../../support/cli.ts';
import { solutionLine, solutionsWith } from '../../support/code-folder.ts';

test('a step that fails because it waits for a promise is told so, with the line', async () => {
  const [file, call] = ['08-cluster/cluster.ts', "this.happen({ type: 'round' });"];
  const later = (code: string): string => code.replace(call, 'Promise.resolve().then(() => { $& });');
  const { code, stdout } = await rumor(['step', '8', '--code', solutionsWith(file, later)]);
  expect(code).toBe(1);
  expect(stdout).toMatch(new RegExp(`the tests are synchronous[^]*cluster.ts:${solutionLine(file, call)}`));
  expect(stdout).not.toContain('simulated');
});
