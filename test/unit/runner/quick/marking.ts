import { join } from 'node:path';
import { expect } from 'vitest';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { intercepted } from '../../support/intercepted-code.ts';

/**
 * Code that leaves the number of its save on every object that it can reach, and reports another save's number. Of the
 * classes, it marks only `markedClass`, because one change that replaces the process would hide all others.
 */
function marking(step: Step, save: number, markedClass = ''): string {
  return intercepted(
    step,
    `(() => {
      const [MARK, seen] = [Symbol.for('mark'), new WeakSet()];
      const isBuiltIn = ({ constructor }) => String(constructor).includes('[native code]');
      function visit(value, isInClass = false) {
        if (Object(value) !== value || seen.has(value)) return;
        seen.add(value);
        const mark = Object.getOwnPropertyDescriptor(value, MARK)?.value ?? ${save};
        if (mark !== ${save}) console.log('carried over:', Object.keys(value).join());
        Reflect.defineProperty(value, MARK, { value: ${save}, configurable: true });
        if (isInClass || ArrayBuffer.isView(value)) return;
        const parts = value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value);
        for (const part of parts) visit(part);
        for (let each = Object.getPrototypeOf(value); each && !isBuiltIn(each); each = Object.getPrototypeOf(each)) {
          if (!seen.has(each)) console.log('class:', each.constructor.name);
          if (each.constructor.name === '${markedClass}') visit(each, true);
          seen.add(each);
        }
      }
      return (value) => visit(value);
    })()`,
  );
}

let saves = 0;

/**
 * Saves a step several times, and expects that `job` hands out nothing twice.
 * Returns the names of the classes that the code could reach.
 */
export async function expectNoCarryOver(
  code: string,
  step: Step,
  job: () => Promise<{ printed: string }>,
  marksClasses: boolean,
) {
  const saveAndRun = async (markedClass?: string) => {
    replaceFile(join(code, fileOf(step)), marking(step, ++saves, markedClass));
    return (await job()).printed;
  };
  const classes = new Set((await saveAndRun()).match(/(?<=class: )\w+/g));
  expect(await saveAndRun()).not.toContain('carried over');
  for (const each of marksClasses ? classes : []) {
    await saveAndRun(each);
    expect(await saveAndRun(each), each).not.toContain('carried over');
  }
  return classes;
}
