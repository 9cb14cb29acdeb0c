import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createVitest } from 'vitest/node';
import { ROOT } from '../../support/cli.ts';

test('the Vitest UI page links to no external resources, and wraps long failures', async () => {
  const api = { host: '127.0.0.1', port: 51_299 };
  const config = join(ROOT, 'vitest.config.ts');
  const vitest = await createVitest({ root: ROOT, config, ui: true, open: false, watch: true, api });
  onTestFinished(() => vitest.close());
  const headers = { cookie: `vitest-ui-token=${vitest.config.api.token}` };
  const page = await (await fetch(`${vitest.vite.resolvedUrls!.local[0]}__vitest__/`, { headers })).text();
  expect(page).toContain('VITEST_API_TOKEN');
  expect(page).not.toMatch(/(href|src)="https?:/);
  expect(page).toContain('.task-error pre { white-space: pre-wrap');
});
