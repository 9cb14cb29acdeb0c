import { attributesOf } from '../../src/course/scenario/link.ts';
import { standardScenario, type Step } from '../../src/course/content/steps.ts';

/** The usual run of the step, changed as the address says. All else in an address is for the deck. */
export function attributesIn(address: URLSearchParams, step: Step): Record<string, string> {
  const usual = [...attributesOf(standardScenario(step))!];
  // What may be given several times as a flag may be so here.
  const wanted = (name: string, value: string): string => (address.has(name) ? address.getAll(name).join(' ') : value);
  return Object.fromEntries(usual.map(([name, value]) => [name, wanted(name, value)]));
}
