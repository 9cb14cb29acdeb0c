import { expect, test } from 'vitest';
import { rumor } from '../../../test/unit/support/cli.ts';
import { workshopCopy } from '../../../test/unit/support/terminal.ts';

test("npm test runs another suite's file, or names the packages that it needs", async () => {
  expect((await rumor(['test', 'packages/grading/test/report/explain-score.test.ts'])).code).toBe(0);
  expect(await rumor(['test', 'packages/browser/test/browser/page.browser.ts'], {}, workshopCopy())).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('npm ci --prefix packages/browser'),
  });
});
