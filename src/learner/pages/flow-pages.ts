import type { Decision } from '../../course/claims/decision.ts';
import type { Prediction } from '../../course/claims/prediction.ts';
import type { Flow, FlowPage } from '../model/flow.ts';
import { decisionPage } from './decision.ts';
import { finishPage, libraryPage, summaryPage } from './ending.ts';
import { findingsPage } from './findings.ts';
import type { OpenPage } from './page.ts';
import { predictionPage } from './prediction.ts';
import { DecisionPage } from '../model/decision.ts';
import type { PageDestination } from '../model/course-map.ts';
import { labelOf } from '../../course/content/step.ts';

/** The run and its takeaway are part of the test result, and not pages of their own. */
const FLOW_PAGES: Readonly<Record<FlowPage, ((flow: Flow) => OpenPage) | undefined>> = {
  run: undefined,
  takeaway: undefined,
  decision: ({ decision }) => decisionPage(decision!),
  prediction: ({ experiment }) => predictionPage(experiment as Prediction),
  summary: () => summaryPage,
  finish: () => finishPage,
  findings: () => findingsPage,
};

export function pageOf(flow: Flow): OpenPage | undefined {
  return FLOW_PAGES[flow.page]?.(flow);
}

/** `modelOf` supplies a decision's model, if another page may be showing the same decision. */
export function pageAt(
  to: PageDestination,
  modelOf = (decision: Decision): DecisionPage => new DecisionPage(decision),
): OpenPage {
  if (to.kind !== 'decision') return to.kind === 'findings' ? findingsPage : libraryPage;
  const title = `Your decision in step ${labelOf(Number(to.decision.run[0]))}`;
  return (host) => ({ ...decisionPage(modelOf(to.decision), { offersToKeep: true })(host), title });
}
