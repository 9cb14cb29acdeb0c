import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { mistakesOf, type Variant } from '../../../src/course/content/variants.ts';

/** The source of the single known mistake whose title starts with `title`. */
export const mistakeSource = (step: Step, title: string): string => sourceOf(mistakesOf(ROOT, step), title);

function sourceOf(variants: readonly (Variant & { names?: readonly string[] })[], title: string): string {
  const found = variants.filter((each) => (each.names ?? [each.title]).some((name) => name.startsWith(title)));
  const source = found.length === 1 ? found[0]!.source : undefined;
  if (source === undefined) throw new Error(`${found.length} titles begin with ${JSON.stringify(title)}`);
  return source;
}
