import { expect, test } from 'vitest';
import { readIncidents } from '../../../../src/course/content/incidents.ts';
import { chooseIncidentCode } from '../../../../src/learner/incidents/choose-code.ts';
import { ROOT, rumorHere } from '../../support/cli.ts';
import { solutionsWith } from '../../support/code-folder.ts';

const incident = readIncidents(ROOT)[2]!;
const edited = (from: string, to: string) =>
  solutionsWith('07-anti-entropy/anti-entropy.ts', (code) => code.replace(from, to));

test("keeps the learner's code if it shows the symptom, or throws", async () => {
  for (const code of ['plain', edited('this.round++', 'throw new Error("no")')]) {
    expect(await chooseIncidentCode(incident, incident.remedies[0], code)).toEqual({ code });
  }
});

test('says so and runs the reference when the code avoids the symptom', async () => {
  const keepsTombstones = edited('this.forgetTheOld();', '');
  const { stdout } = await rumorHere(['incident', '3', '--remedy', 'b', '--plain', '--code', keepsTombstones]);
  expect(stdout).toMatch(/^Reference solution[^]*Your code avoids this symptom[^]*on "active"[^]*This fails/);
});
