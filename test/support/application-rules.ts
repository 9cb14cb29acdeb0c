/** The rules are in `src`, because step 10's pictures use them too. */
export { add, cartRules, counterRules, edit, like, profileRules, remove, view } from '../../src/sim/histories/rules.ts';
