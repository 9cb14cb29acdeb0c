import type { FlowPage } from '../../learner/model/flow.ts';
import type { Session } from '../session/page.ts';
import { showDecision } from './decision.ts';
import { showFinish, showLastPage, showSummary } from './end.ts';
import { showPrediction } from './experiment.ts';

/** How to open each page of the flow. The run and the takeaway are part of the test result. */
export const FLOW_PAGES: Readonly<Record<FlowPage, ((session: Session) => void) | undefined>> = {
  run: undefined,
  decision: showDecision,
  takeaway: undefined,
  prediction: showPrediction,
  summary: showSummary,
  finish: showFinish,
  findings: showLastPage,
};
