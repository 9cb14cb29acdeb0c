import { filesIn, readText } from './material.ts';
import type { Step } from './steps.ts';

export interface Hint {
  readonly title: string;
  readonly text: string;
}

/** The hints of a step: each is a heading `## 1. Title` and what follows it. */
export function hintsOf(root: string, step: Step): Hint[] {
  return partsOf(root, step).flatMap(({ title, text }) => {
    const numbered = /^\d+\. (.*)/.exec(title);
    return numbered === null ? [] : [{ title: numbered[1]!, text }];
  });
}

/** Why the reference does it so, and a mistake that looks as good: for who has done the step. */
export function whyOf(root: string, step: Step): string | undefined {
  return partsOf(root, step).find(({ title }) => title === WHY)?.text;
}

/** The part after the hints, for who has done the step. */
export const WHY = 'Why';

function partsOf(root: string, step: Step): Hint[] {
  const names = filesIn(root, `steps/${step.folder}`).filter((name) => /^hints\.md(\.txt)?$/i.test(name));
  if (names.length === 0) return [];
  const name = names.includes('hints.md') ? 'hints.md' : names[0];
  const parts = readText(root, `steps/${step.folder}/${name}`).split(/^## /m).slice(1);
  return parts.map((part) => {
    const [title = '', ...lines] = part.split('\n');
    return { title: title.trim(), text: lines.join('\n').trim() };
  });
}
