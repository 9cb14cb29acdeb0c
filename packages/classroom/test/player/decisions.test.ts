import { expect, test } from 'vitest';
import { deckOf } from '../../../../slides/sections.ts';
import { isExercise } from '../../player/slide-text.ts';
import { PATHS } from '../../deck/slide-format.ts';
import { isDecision } from '../../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../../src/course/content/experiments.ts';
import { filesIn, readText } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../../src/course/content/step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const texts = Object.fromEntries(
  filesIn(ROOT, 'slides/content').map((file) => [file.replace(/\.md$/, ''), readText(ROOT, `slides/content/${file}`)]),
);

test.each(STEPS)('a timetable in which the class writes step $number has a slide for each of its decisions', (step) => {
  const ids = experimentsOf(ROOT, step)
    .filter(isDecision)
    .map(({ id }) => id);
  const element = new RegExp(`<gossip-decision step="${step.number}"(?: decision="(.+?)")?>`, 'g');
  const afterExercise = PATHS.flatMap((path) => {
    const slides = deckOf(path, texts);
    const at = slides.findIndex(
      (slide) => isExercise(slide, path) && slide.markdown.includes(`Step ${labelOf(step.number)}`),
    );
    return at === -1 ? [] : [{ path, slides: slides.slice(at + 1) }];
  });
  expect(afterExercise).not.toEqual([]);
  for (const { path, slides } of afterExercise) {
    const shown = slides.flatMap(({ markdown }) => [...markdown.matchAll(element)].map(([, id]) => id ?? ids[0]));
    expect(shown, path).toEqual(ids);
  }
});
