import { countedRun, pointsOf } from '../scoring/result.ts';
import type { StepResult, SubmissionResult } from '../scoring/result-format.ts';
import { BASELINE_RULE, baselineTests, partialScores } from './explain-score.ts';
import { describeReleases, mostPoints, notesOf, worthTelling, type Report } from './report.ts';
import { escapeMarkup } from '../../../src/platform/text/markup.ts';

const STYLE = `
:root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
body { max-width: 70rem; margin: 2rem auto; padding: 0 1rem; }
table { border-collapse: collapse; margin: 1rem 0; }
th, td { padding: .3rem .7rem; text-align: right; border-bottom: 1px solid #8884; }
th:first-child, th:last-child, td:first-child, .text { text-align: left; }
thead th { position: sticky; top: 0; background: Canvas; }
.full { background: #0072b233; } .some { background: #e69f0033; } .none { background: #d55e0033; }
.off { opacity: .6; } .total { font-weight: 700; }
pre { white-space: pre-wrap; overflow-wrap: anywhere; margin: .3rem 0 1rem; padding: .6rem; background: #8881; }
summary { cursor: pointer; }
@media print { body { margin: 0; } details { break-inside: avoid; } }
`;

/** A static HTML report with each learner's points, the most common failures, and each learner's failure message. */
export function renderHtml(report: Report): string {
  const { steps, results } = report;
  const head = ['Name', ...steps.map(({ folder }) => folder.slice(0, 2)), 'Points', 'Notes'];
  const rows = results.map((result) => {
    const notes = [...notesOf(result), ...(result.problem === undefined ? [] : [result.problem])].join('; ');
    const cells = `${result.steps.map(renderCell).join('')}<td class="total">${result.total ?? '?'}</td>`;
    return `<tr><td>${escapeMarkup(result.name)}</td>${cells}<td class="text">${escapeMarkup(notes)}</td></tr>`;
  });
  const messages = results.flatMap(renderFailure);
  return [
    '<!doctype html>',
    '<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">',
    // Learner text is escaped. As a second line of defense, the policy blocks all scripts.
    '<meta http-equiv="Content-Security-Policy" content="default-src \'none\'; style-src \'unsafe-inline\'">',
    `<title>Points</title><style>${STYLE}</style></head><body>`,
    `<h1>${results.length} submission${results.length === 1 ? '' : 's'}, out of ${mostPoints(report)} points</h1>`,
    `<table><thead><tr>${head.map((title) => `<th>${title}</th>`).join('')}</tr></thead><tbody>`,
    ...rows,
    '</tbody></table>',
    '<p class="off">c: caught up (reference solution). -: missing. =: unchanged starter. ' +
      `!: refused. ?: cannot be scored. ${escapeMarkup(describeReleases(report))}</p>`,
    ...renderCommonFailures(report),
    ...(messages.length === 0 ? [] : ['<h2>Failure messages</h2>', ...messages]),
    ...renderScoring(report),
    '</body></html>',
    '',
  ].join('\n');
}

const STATE_SYMBOLS: Readonly<Partial<Record<StepResult['state'], string>>> = {
  missing: '-',
  untouched: '=',
  refused: '!',
  unread: '?',
  'caught-up': 'c',
};

function renderCell(step: StepResult): string {
  const [symbol, points] = [
    pointsOf(step) ? undefined : STATE_SYMBOLS[step.inDoubt ? 'unread' : step.state],
    pointsOf(step),
  ];
  if (symbol !== undefined) return `<td class="off">${symbol}</td>`;
  return `<td class="${points === 10 ? 'full' : points === 0 ? 'none' : 'some'}">${points}</td>`;
}

function renderScoring(report: Report): string[] {
  const list = (items: readonly string[]): string =>
    `<ul>${items.map((item) => `<li>${escapeMarkup(item)}</li>`).join('')}</ul>`;
  const partial = report.results.flatMap(({ name, steps }) => partialScores(steps).map((score) => `${name}, ${score}`));
  return [
    '<h2>Which tests count</h2>',
    `<p>${BASELINE_RULE}</p>`,
    list(baselineTests(report)),
    ...(partial.length === 0 ? [] : ['<h2>Partial scores</h2>', list(partial)]),
  ];
}

const MAX_TESTS_PER_STEP = 3;

/** For each step, lists the tests that fail most often among the learners who started it. */
function renderCommonFailures({ steps, results }: Report): string[] {
  const items = steps.flatMap(({ folder, title }, i) => {
    const begun = results.flatMap((result) => (result.steps[i]!.state === 'graded' ? [result.steps[i]!] : []));
    const failed = new Map<string, number>();
    for (const result of begun) {
      const better = countedRun(result);
      for (const test of better.tests)
        if (!test.passed && !test.further) failed.set(test.title, (failed.get(test.title) ?? 0) + 1);
    }
    const worst = [...failed].sort(([, a], [, b]) => b - a).slice(0, MAX_TESTS_PER_STEP);
    const lines = worst.map(([name, count]) => `<li>${count} of ${begun.length}: ${escapeMarkup(name)}</li>`);
    return lines.length === 0
      ? []
      : [`<h3>${folder.slice(0, 2)} ${escapeMarkup(title)}</h3>`, '<ul>', ...lines, '</ul>'];
  });
  return items.length === 0 ? [] : ['<h2>Where learners are stuck</h2>', ...items];
}

function renderFailure(result: SubmissionResult): string[] {
  const failure = worthTelling(result);
  if (failure === undefined) return [];
  const where = failure.place === undefined ? '' : `\nat steps/${failure.place}`;
  const heading = failure.step === undefined ? result.name : `${result.name}, ${failure.step}`;
  return [
    `<details><summary>${escapeMarkup(heading)}</summary><pre>${escapeMarkup(failure.text + where)}</pre></details>`,
  ];
}
