import { expect, test } from 'vitest';
import { markerOf, ROLES, type Role } from '../../../src/recording/views/roles.ts';

/** A message is drawn as a line, with a badge in the terminal. */
const MESSAGES: Role[] = ['message', 'probe', 'indirect', 'refutation', 'sync'];
/** Like `hot`, these mean that a node holds the update. */
const SYNONYMS: Role[] = ['counted', 0];

test('no two meanings share a color and a shape', () => {
  const roles = ROLES.filter((role) => ![...MESSAGES, ...SYNONYMS].includes(role));
  const looks = roles.map((role) => `${markerOf(role).hue} ${markerOf(role).shape}`);
  expect(roles.filter((_, index) => looks.indexOf(looks[index]!) !== index)).toEqual([]);
});
