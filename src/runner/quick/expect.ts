/** Assembles Vitest's `expect` for the runners that cannot start Vitest: the grader, the browser and `verify`. */
import {
  chai as realChai,
  ChaiStyleAssertions,
  customMatchers,
  getState,
  GLOBAL_EXPECT,
  JestAsymmetricMatchers,
  JestChaiExpect,
  JestExtend,
  setState,
  type ExpectStatic,
} from '@vitest/expect';
import { CHAI_CONFIG } from '../../course/content/declared-tests.ts';
import { onlyThese } from './unsupported.ts';

const ASYMMETRIC_MATCHERS = [
  'any',
  'anything',
  'arrayContaining',
  'closeTo',
  'not',
  'objectContaining',
  'stringContaining',
  'stringMatching',
  ...Object.keys(customMatchers),
] as (keyof ExpectStatic)[];

for (const plugin of [JestExtend, JestChaiExpect, ChaiStyleAssertions, JestAsymmetricMatchers]) realChai.use(plugin);
Object.assign(realChai.config, CHAI_CONFIG);

const complete = realChai.expect as unknown as ExpectStatic;
// The plugin's `extend` takes the `expect` to add the asymmetric matchers to.
const extend = complete.extend as unknown as (target: ExpectStatic, matchers: object) => void;
complete.getState = () => getState(complete);
setState({}, complete);
extend.call(complete, complete, customMatchers);

// Asymmetric matchers, such as `expect.objectContaining`, find their state through this global.
if (!(GLOBAL_EXPECT in globalThis)) Object.assign(globalThis, { [GLOBAL_EXPECT]: complete });

const { Assertion, util, assert } = realChai;
for (const name of ['resolves', 'rejects']) Reflect.deleteProperty(Assertion.prototype, name);
onlyThese("Vitest's matcher ", Assertion.prototype, { claimsAll: true });

const running = onlyThese("Vitest's expect.getState().", { testPath: '', currentTestName: '' });

/** Tells the matchers, and tests that ask, what is running. */
export function setRunning(state: { readonly testPath: string } | { readonly currentTestName: string }): void {
  setState(state, complete);
  Object.assign(running, state);
}

export const expect = onlyThese(
  "Vitest's expect.",
  Object.assign((value: unknown, message?: string) => complete(value, message), {
    ...Object.fromEntries(ASYMMETRIC_MATCHERS.map((name) => [name, complete[name]])),
    assert,
    fail: realChai.expect.fail,
    unreachable: (message?: string) => assert.fail(`expected${message ? ` "${message}" ` : ' '}not to be reached`),
    getState: () => running,
  }),
);

/** Its plugins and settings would outlast a run. */
export const chai = onlyThese('chai.', { Assertion, util, assert, expect });
