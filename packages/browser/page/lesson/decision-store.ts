/** Each decision has one model, which the guide and the lesson share. */
import type { Decision } from '../../../../src/course/claims/decision.ts';
import { DecisionPage } from '../../../../src/learner/model/decision.ts';
import { activityStore } from '../../shared/record-storage.ts';

const pages = new Map<string, DecisionPage>();

export function decisionPageOf(decision: Decision): DecisionPage {
  const page = pages.get(decision.id) ?? new DecisionPage(decision);
  pages.set(decision.id, page);
  page.useActivity(activityStore.read());
  return page;
}
