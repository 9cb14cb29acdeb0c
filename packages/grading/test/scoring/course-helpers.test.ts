import { expect, test } from 'vitest';
import { Workshop } from '../../../../test/journeys/workshop.ts';

const [SELECT, PUSH] = ['01-peer-selection/select-peers.ts', '02-push/push.ts'];
const [OUTER, INNER] = ['01-peer-selection/outer.ts', '01-peer-selection/inner.ts'];

/** Makes a step fail unless the helper has this version. */
function needing(version: string): string {
  return `import { version } from '../${OUTER}';\nif (version !== '${version}') throw new Error(version);\n`;
}

test("reference code runs on the solutions' helpers, and a student's on their own or the provided ones", async () => {
  const workshop = Workshop.fresh();
  for (const folder of ['solutions', 'steps']) {
    workshop.write(`${folder}/${OUTER}`, "export { version } from './inner.ts';\n");
    workshop.write(`${folder}/${INNER}`, `export const version = '${folder}';\n`);
  }
  const push = workshop.read(`solutions/${PUSH}`);
  workshop.write(`solutions/${SELECT}`, workshop.read(`solutions/${SELECT}`) + needing('solutions'));
  workshop.write(`class/edited/steps/${PUSH}`, push + needing('mine'));
  workshop.write(`class/edited/steps/${INNER}`, "export const version = 'mine';\n");
  workshop.write(`class/omitted/steps/${PUSH}`, push + needing('steps'));
  workshop.write(`class/unchanged/steps/${PUSH}`, push + needing('solutions'));
  workshop.write(`class/unchanged/steps/${INNER}`, workshop.read(`steps/${INNER}`));

  const { stdout, stderr } = await workshop.run('grade', 'class', '--steps', '1-2', '--json');
  expect(stdout, stderr).not.toBe('');
  const { submissions } = JSON.parse(stdout);
  expect(submissions).toMatchObject([{ total: 10 }, { total: 10 }, { total: 0 }]);
  expect(submissions[2].note.split('; ')).toEqual([
    expect.stringContaining('02 earns at least 0 of 10 points'),
    '02: tested on the reference solutions of the earlier steps, which the submission lacks',
  ]);
});
