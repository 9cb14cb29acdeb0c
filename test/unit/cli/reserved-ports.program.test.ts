import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { ROOT } from '../support/cli.ts';
import { reserve } from '../support/reserve-port.ts';

test('the Vitest UI uses another port if the default is reserved', async () => {
  const { portForUi } = await import(pathToFileURL(join(ROOT, 'src', 'cli', 'bootstrap', 'ui-port.js')).href);
  reserve(51_204);
  expect(await portForUi()).toEqual([expect.stringMatching(/^--api\.port=(?!51204$)\d+$/)]);
});
