/** The last page of the course: the learner's findings, and a cluster of their own size. */
import { join as joinPath } from 'node:path';
import { isDecision } from '../../course/claims/decision.ts';
import { experimentsOf } from '../../course/content/experiments.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import {
  describeSize,
  refuseSize,
  SIZE_FIELDS,
  SIZING_READING,
  sizingRuns,
  type ClusterSize,
} from '../../learner/model/cluster-size.ts';
import {
  FINDINGS_FILE,
  FINDINGS_METHOD,
  FINDINGS_TITLE,
  findingsMarkdown,
  findingsOf,
  type Finding,
} from '../../learner/model/findings.ts';
import { estimateIn, noteEstimate } from '../../learner/model/record/estimate-activity.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { askNumber } from '../actions/ask-number.ts';
import { textBlock } from '../screen/layout.ts';
import { drawTakeaway } from '../screen/takeaway.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../session/page.ts';

const FILE = `.workshop/${FINDINGS_FILE}`;

/** What the course's last pages share. */
export interface Ending {
  readonly closing: readonly Line[];
  page(title: string, bindings: readonly Shortcut[], content: Page['content']): Page;
}

export function showFindings(session: Session, ending: Ending): void {
  session.host.readActivity();
  const { activity, saved: code } = session.state;
  const decisions = ALL_STEPS.flatMap((step) => experimentsOf(ROOT, step).filter(isDecision));
  const findings = findingsOf(decisions, activity, code.files);
  const size = pageKey(['return'], 'size a cluster', () => askForSize(session, findings, ending, {}));
  const saved = line(` ${FINDINGS_METHOD} ${keep(findings, estimateIn(activity, code.files))}`, 'dim');
  session.show(
    ending.page(FINDINGS_TITLE, [{ ...size, isHighlighted: true }], (_, { columns, plain }) => [
      textBlock([
        ...(plain ? [line(FINDINGS_TITLE, 'bold')] : []),
        ...findings.flatMap(({ setting, outcome, points }) =>
          drawTakeaway({ headline: `${setting}: ${outcome}`, points }, columns),
        ),
        [],
        saved,
        [],
        ...ending.closing,
      ]),
    ]),
  );
}

/** Writes the page to its file, and says where that is. */
function keep(findings: readonly Finding[], sizing: readonly string[]): string {
  try {
    replaceFile(joinPath(ROOT, FILE), findingsMarkdown(findings, sizing));
    return `This page is saved in ${FILE}.`;
  } catch (error) {
    return `${FILE} could not be written (${(error as NodeJS.ErrnoException).code}).`;
  }
}

function askForSize(session: Session, findings: readonly Finding[], ending: Ending, size: Partial<ClusterSize>): void {
  const field = SIZE_FIELDS.find(({ name }) => size[name] === undefined);
  if (field === undefined) return showSize(session, findings, ending, size as ClusterSize);
  askNumber(session, {
    text: `${field.label}:`,
    quantity: field.quantity,
    onNumber(value) {
      const refusal = refuseSize(field, value);
      if (refusal === undefined) askForSize(session, findings, ending, { ...size, [field.name]: value });
      else session.notify(refusal);
      return refusal === undefined;
    },
  });
}

function showSize(session: Session, findings: readonly Finding[], ending: Ending, size: ClusterSize): void {
  const requests = sizingRuns(findings).map((args) => runForArguments(args, session.state.code).request);
  session.request({
    wait: { name: 'The estimate', text: 'Measuring your code …' },
    run: (signal) => session.host.measure(requests, [SIZING_READING], signal),
    onDone(measurements) {
      const failed = measurements.find((each) => 'fault' in each);
      if (failed !== undefined) return session.notify(failed.fault);
      const bytes = measurements.filter((each) => 'figures' in each).map(({ figures }) => Number(figures[0]));
      const sizing = describeSize(findings, bytes, size);
      const { activity, saved } = session.state;
      session.dispatch({ type: 'activity', change: noteEstimate(activity, saved.files, size, sizing) });
      const lines = sizing.map((text, index) => line(` ${text}`, (['bold', 'plain', 'dim'] as const)[index]));
      keep(findings, sizing);
      const bindings = [
        pageKey(['return'], 'another size', () => askForSize(session, findings, ending, {})),
        pageKey(['q'], undefined, () => showFindings(session, ending)),
      ];
      session.show(ending.page('Your cluster', bindings, () => [textBlock(lines)]));
    },
  });
}
