/** The learner's findings, and a cluster of their own size. */
import { describeSize, refuseSize, SIZE_FIELDS, SIZING_READING, sizingRuns } from '../model/cluster-size.ts';
import { FINDINGS_METHOD, FINDINGS_TITLE, findingsMarkdown, findingsOf, type Finding } from '../model/findings.ts';
import { finishOf } from '../model/finish.ts';
import { estimateIn, noteEstimate } from '../model/record/estimate-activity.ts';
import type { Action, Block, FormBlock, OpenPage, PageHost } from './page.ts';
import { destinationOf, offersLibrary } from '../model/course-map.ts';
import { isDiagnosed } from '../model/record/incident-activity.ts';
import { offerAction } from './ending.ts';
import { OFFERS, CLUSTER_STEP } from '../../course/content/course-steps.ts';
import { describeWithheld, measuredCode } from '../model/measured-code.ts';

const EXAMPLE = { nodes: 100, writes: 5, bandwidth: 100 };

export const findingsPage: OpenPage = (host) => {
  const findings = findingsOf(host.decisions(), host.activity(), host.files());
  const { limit } = finishOf(host.standings());
  function blocks(): Block[] {
    const estimate = estimateIn(host.activity(), host.files());
    return [
      ...findings.map((finding) => findingBlock(finding, host)),
      { kind: 'file', note: FINDINGS_METHOD, name: 'findings.md', content: findingsMarkdown(findings, estimate) },
      // The estimate measures the traffic of the whole protocol.
      ...(OFFERS.library ? [{ ...sizeForm(host, findings), answer: estimate }] : []),
      { kind: 'text', text: limit, tone: 'warning' },
      { kind: 'offers', actions: onwardActions(host) },
    ];
  }
  return { name: 'findings', title: FINDINGS_TITLE, blocks };
};

function findingBlock(finding: Finding, host: PageHost): Block {
  const { setting, outcome, points } = finding;
  const takeaway = { headline: `${setting}: ${outcome}`, points };
  return { kind: 'points', takeaway, to: destinationOf(finding, host.standings()) };
}

/** The way to the library leads through one incident. */
function onwardActions(host: PageHost): Action[] {
  const incidents = OFFERS.incidents ? host.incidents() : [];
  const [first] = incidents;
  const library: Action = { label: 'Go on to your library', run: { kind: 'library' } };
  // The library's page offers the optional steps.
  const last = offersLibrary(host)
    ? [library]
    : finishOf(host.standings()).offers.map((offer) => offerAction(offer, 'Try'));
  if (first === undefined || incidents.some(({ id }) => isDiagnosed(host.activity(), id))) {
    return last.map((action, index) => ({ ...action, isPrimary: index === 0 }));
  }
  return [{ label: 'Diagnose an incident', isPrimary: true, run: { kind: 'incident', incident: first } }, ...last];
}

function sizeForm(host: PageHost, findings: readonly Finding[]): Omit<FormBlock, 'answer'> {
  const lastSize = host.activity().estimates['cluster']?.size ?? EXAMPLE;
  return {
    kind: 'form',
    title: 'Size a cluster',
    fields: SIZE_FIELDS.map((field) => ({
      label: field.label,
      quantity: field.quantity,
      example: lastSize[field.name],
      refuse: (value) => refuseSize(field, value),
    })),
    async submit([nodes = 0, writes = 0, bandwidth = 0], signal) {
      const size = { nodes, writes, bandwidth };
      const files = host.files();
      const { isReference, name } = measuredCode(host, CLUSTER_STEP);
      if (isReference && !host.hasSolution(CLUSTER_STEP)) return [describeWithheld(CLUSTER_STEP)];
      const runs = sizingRuns(findings).map((args) => ({ args, isReference }));
      const bytes = (await host.measure(runs, [SIZING_READING], signal)).flat().map(Number);
      const paragraphs = describeSize(findings, bytes, size, name);
      host.addActivity(noteEstimate(host.activity(), files, size, paragraphs));
      return paragraphs;
    },
  };
}
