/** What a step's tests get for `vitest` in watch mode, the grader, the browser edition and `verify`. */
import { chai, expect } from './expect.ts';
import { createScope } from './test-scope.ts';
import { onlyThese } from './unsupported.ts';
import { afterAll, afterEach, beforeAll, beforeEach, describe, test, TestRunner } from './vitest-shim.ts';

export const VITEST = onlyThese("Vitest's ", {
  __esModule: true,
  __scope: createScope(),
  test,
  it: test,
  describe,
  beforeEach,
  afterEach,
  expect,
  // The rest is for `test/setup` and `test/support`.
  beforeAll,
  afterAll,
  chai,
  TestRunner,
});
