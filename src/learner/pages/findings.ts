/** The last page of the course: the learner's findings, a cluster of their own size, and where to go next. */
import { ALL_STEPS } from '../../course/content/steps.ts';
import { describeSize, refuseSize, SIZE_FIELDS, SIZING_READING, sizingRuns } from '../model/cluster-size.ts';
import { FINDINGS_METHOD, FINDINGS_TITLE, findingsMarkdown, findingsOf, type Finding } from '../model/findings.ts';
import { finishOf } from '../model/finish.ts';
import { estimateIn, noteEstimate } from '../model/record/estimate-activity.ts';
import { FURTHER_READING, offerAction } from './ending.ts';
import type { Action, Block, FormBlock, OpenPage, PageHost } from './page.ts';

const EXAMPLE = { nodes: 100, writes: 5, bandwidth: 100 };
const INCIDENTS: Action = { name: 'incidents', label: 'Diagnose an incident', key: 'i', run: 'incidents' };

export const findingsPage: OpenPage = (host) => {
  const findings = findingsOf(host.decisions(), host.activity(), host.files());
  const { limit, offers } = finishOf(host.standings());
  function blocks(): Block[] {
    const estimate = estimateIn(host.activity(), host.files());
    return [
      ...findings.map(findingBlock),
      { kind: 'file', note: FINDINGS_METHOD, name: 'findings.md', content: findingsMarkdown(findings, estimate) },
      { ...sizeForm(host, findings), answer: estimate },
      { kind: 'text', text: limit, tone: 'warning' },
      { kind: 'offers', actions: [...offers.map((offer) => offerAction(offer, 'Try')), INCIDENTS] },
      { kind: 'command', label: 'Export your code as a library', command: 'node rumor take-home ../my-gossip' },
      FURTHER_READING,
    ];
  }
  return { name: 'findings', title: FINDINGS_TITLE, blocks };
};

function findingBlock({ step, setting, choice, outcome, isOutdated, points }: Finding): Block {
  const isOpen = choice === undefined || isOutdated;
  const takeaway = { headline: `${setting}: ${outcome}`, points };
  return { kind: 'points', takeaway, step: isOpen ? ALL_STEPS[step - 1] : undefined };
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
      const runs = sizingRuns(findings).map((args) => ({ args }));
      const bytes = (await host.measure(runs, [SIZING_READING], signal)).flat().map(Number);
      const paragraphs = describeSize(findings, bytes, size);
      host.addActivity(noteEstimate(host.activity(), files, size, paragraphs));
      return paragraphs;
    },
  };
}
