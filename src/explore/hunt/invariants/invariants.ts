import type { Given, Moment } from '../moment.ts';
import { accuses } from './suspicion.ts';
import { answers } from './replies.ts';
import { asks } from './probing.ts';
import { compares } from './anti-entropy.ts';
import { cools, tells } from './spreading.ts';
import { denies } from './refutation.ts';
import { newest } from './last-writer-wins.ts';
import type { Broken, Promised } from './invariant.ts';

/** What a node promises. The first one that is broken is told, so causes come before what follows from them. */
const PROMISES: readonly Promised[] = [newest, accuses, denies, cools, answers, tells, asks, compares];

/** What `now` breaks of what a node of this step promises. */
export function brokenIn(
  now: Moment,
  given: Given,
  step: number,
): (Broken & Pick<Promised, 'sentence' | 'isAboutTalk'>) | undefined {
  for (const { sentence, isAboutTalk, since, broken } of PROMISES) {
    const found = since > step ? undefined : broken(now, given, step);
    if (found !== undefined) return { ...found, sentence: found.rule ?? sentence, isAboutTalk };
  }
  return undefined;
}
