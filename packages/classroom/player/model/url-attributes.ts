import { attributesOf } from '../../../../src/course/scenario/link.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import type { Step } from '../../../../src/course/content/step.ts';

/** The attributes of the step's standard run, with overrides from the URL. Other parameters belong to the deck. */
export function attributesIn(query: URLSearchParams, step: Step): Record<string, string> {
  const defaults = [...attributesOf(standardScenario(step))!];
  // A parameter may be repeated, like the corresponding flag.
  const override = (name: string, value: string): string => (query.has(name) ? query.getAll(name).join(' ') : value);
  return Object.fromEntries(defaults.map(([name, value]) => [name, override(name, value)]));
}
