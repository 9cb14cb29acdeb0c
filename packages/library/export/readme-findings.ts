/** Puts each of the learner's findings into the exported README, beside the option that it is about. */
import type { Finding } from '../../../src/learner/model/findings.ts';

/** The template names a decision by its flag, as in `{{--fanout}}`. */
const PLACEHOLDER = /\{\{(--[\w-]+)\}\}/g;
const METHOD =
  '\nMy findings are averages of 20 simulated runs of the steps alone, each in one scenario. ' +
  'They show the trade-offs, and do not change the defaults.\n';

export function withFindings(readme: string, findings: readonly Finding[]): string {
  const made = findings.filter(({ choice }) => choice !== undefined);
  return readme
    .replace(PLACEHOLDER, (_, flag: string) =>
      made
        .filter(({ decision }) => decision.flag === flag)
        .map(describe)
        .join(''),
    )
    .replace('{{findings}}', made.length > 0 ? METHOD : '');
}

function describe({ outcome, points }: Finding): string {
  const text = [`**My finding: ${outcome}.**`, ...points.map(({ label, text }) => `${label}: ${text}`)].join(' ');
  return ` ${text.replaceAll('|', '\\|')}`;
}
