import { POINTS } from '../scoring/result.ts';
import { firstFailure, graderRelease, mostPoints, type Report } from './report.ts';

/** Raised when a reader of the old shape would misread the new one. docs/grading-reference.md has the shape. */
const VERSION = 1;

export function renderJson(report: Report): string {
  const { steps, results, twins, passedOver = [], shard } = report;
  const shape = {
    schema: 'rumor-has-it/grade',
    version: VERSION,
    release: graderRelease(report),
    node: process.version,
    pointsPerStep: POINTS,
    mostPoints: mostPoints(report),
    steps: steps.map(({ number, folder, title }) => ({ number, folder, title })),
    submissions: results.map((result) => ({ ...result, firstFailure: firstFailure(result) ?? null })),
    identical: twins,
    passedOver,
    shard,
  };
  // In PowerShell 5, `> part.json` garbles every letter that is not ASCII.
  const escaped = (letter: string): string => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${JSON.stringify(shape, null, 2).replace(/[\u0080-\uffff]/g, escaped)}\n`;
}
