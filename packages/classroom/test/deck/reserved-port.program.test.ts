import { expect, onTestFinished, test } from 'vitest';
import { serve } from '../../deck/serve.ts';
import { reserve } from '../../../../test/unit/support/reserve-port.ts';

test('the slides use another port if the default is reserved', async () => {
  reserve(5173);
  const { url, server } = await serve(5173);
  onTestFinished(() => server.close());
  expect(url).not.toContain(':5173');
  expect((await fetch(url)).status).toBe(200);
});
