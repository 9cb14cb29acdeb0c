/** Assembles Vitest's `expect` for the runners that cannot start Vitest: the grader, the browser and `verify`. */
import {
  chai,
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
import { CHAI_CONFIG } from './declared-tests.ts';

for (const plugin of [JestExtend, JestChaiExpect, ChaiStyleAssertions, JestAsymmetricMatchers]) chai.use(plugin);
Object.assign(chai.config, CHAI_CONFIG);

export { chai };
export const expect = chai.expect as unknown as ExpectStatic;

// The plugin's `extend` takes the `expect` to add the asymmetric matchers to.
const extend = expect.extend as unknown as (target: ExpectStatic, matchers: object) => void;
expect.getState = () => getState(expect);
expect.setState = (state) => setState(state, expect);
expect.setState({});
extend.call(expect, expect, customMatchers);

// Asymmetric matchers, such as `expect.objectContaining`, find their state through this global.
if (!(GLOBAL_EXPECT in globalThis)) Object.assign(globalThis, { [GLOBAL_EXPECT]: expect });
