/** Each decision has one model, which the guide and the lesson share, and which is stored. */
import type { Decision } from '../../../src/course/claims/decision.ts';
import { DecisionPage, DecisionRecord } from '../../../src/learner/model/decision.ts';
import { load, save } from '../store.ts';

const pages = new Map<string, DecisionPage>();

export function decisionPageOf(decision: Decision): DecisionPage {
  const page = pages.get(decision.title) ?? new DecisionPage(decision, storedRecord(decision));
  pages.set(decision.title, page);
  page.addResults(storedRecord(decision));
  return page;
}

/** Keeps the values that another tab has tried meanwhile. */
export function storeDecision(page: DecisionPage): void {
  page.addResults(storedRecord(page.decision));
  save(keyOf(page.decision), page.record);
}

export function storedRecord(decision: Decision): DecisionRecord | undefined {
  return load<DecisionRecord | undefined>(keyOf(decision), undefined, DecisionRecord);
}

function keyOf({ title }: Decision): string {
  return `decision:${title}`;
}
