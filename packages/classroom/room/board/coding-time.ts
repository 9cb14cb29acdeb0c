import { PAUSE_MS } from '../../../../src/course/content/step-status.ts';

/** A few learners always work through a lecture, so it takes this share of the class to make an exercise. */
const QUORUM_SHARE = 1 / 4;
const MIN_QUORUM = 2;

/** Infers from the learners' edits when the class was coding, so that the instructor need not announce it. */
export class CodingTime {
  readonly #periods: { readonly from: number; to: number }[] = [];

  /** A period ends at an edit and not at a timeout, so the first minutes of a lecture are never counted. */
  observe(lastEdits: readonly number[], classSize: number): void {
    const quorum = Math.max(MIN_QUORUM, Math.ceil(classSize * QUORUM_SHARE));
    const reached = lastEdits.toSorted((a, b) => b - a)[quorum - 1];
    if (reached === undefined) return;
    const period = this.#periods.at(-1);
    if (period === undefined || reached - period.to > PAUSE_MS) this.#periods.push({ from: reached, to: reached });
    else period.to = Math.max(period.to, reached);
  }

  secondsSince(start: number): number {
    return this.#periods.reduce((sum, { from, to }) => sum + Math.max(0, to - Math.max(from, start)), 0) / 1000;
  }
}
