/** `npm test` runs the steps' tests on the solutions, which must not be mistaken for a result for `steps/`. */
import type { Plugin } from 'vitest/config';
import type { Reporter } from 'vitest/node';
import { COURSE_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import { labelOf, testFileOf, type Step } from '../../course/content/step.ts';
import { listText } from '../../platform/text/list.ts';
import { lookAt } from './written-files.ts';

export function begunSteps(root: string): Step[] {
  const written = lookAt(root, 'steps');
  return COURSE_STEPS.filter(({ number }) => written[indexOfStep(number)]!.file !== 'starter');
}

/** A plugin adds the reporter, because `--reporter` replaces those of the configuration. */
export function untestedWork(root: string): Plugin {
  const reporter: Reporter = {
    onTestRunEnd(modules) {
      const onReference = modules.filter(({ project }) => project.name === 'solutions');
      if (onReference.length === 0) return;
      const steps = begunSteps(root).filter((step) =>
        onReference.some((each) => each.relativeModuleId === testFileOf(step)),
      );
      if (steps.length > 0) process.stderr.write(describeUntested(steps));
    },
  };
  return {
    name: 'rumor-has-it:untested-work',
    configureVitest({ vitest }) {
      if (!vitest.config.reporters.includes(reporter)) vitest.config.reporters.push(reporter);
    },
  };
}

function describeUntested(steps: readonly Step[]): string {
  const names = `${steps.length === 1 ? 'step' : 'steps'} ${listText(steps.map(({ number }) => labelOf(number)))}`;
  return (
    `This run tested the workshop and its reference solutions, and not your work on ${names}.\n` +
    `To test your code, run npm start, or node rumor step ${steps.at(-1)!.number}.\n`
  );
}
