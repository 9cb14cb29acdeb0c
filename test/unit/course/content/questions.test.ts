import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { questionsOf } from '../../../../src/course/content/read-questions.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const LESSON = `# Step 02: Push

## From last time

Whom does \`selectPeers\` leave out?

a) itself
b) nobody
c) the dead

<details>
<summary>The answer</summary>

**a)** Itself.

</details>

## What is wrong

Nothing.

## Guess first

Each node tells *one* other.
How long does it take, as [types.ts](types.ts) has it?

a) long
b) not **so** long
c) 7

\`\`\`text
c) not this
\`\`\`

## The idea

<details>
<summary>Was your guess right?</summary>

**c)** Seven, for it is
a *prime*.

</details>
`;

function questionsIn(lesson?: string) {
  const root = temporaryFolder();
  mkdirSync(join(root, 'steps/02-push'), { recursive: true });
  if (lesson !== undefined) writeFileSync(join(root, 'steps/02-push/README.md'), lesson);
  return questionsOf(root, { folder: '02-push' });
}

test.each([['\n'], ['\r\n']])('both questions are read from the lesson, as plain prose, with line ends %j', (end) => {
  expect(questionsIn(LESSON.replaceAll('\n', end))).toEqual({
    last: {
      text: 'Whom does selectPeers leave out?',
      answers: ['itself', 'nobody', 'the dead'],
      right: 'a',
      because: 'Itself.',
    },
    guess: {
      text: 'Each node tells one other. How long does it take, as types.ts has it?',
      answers: ['long', 'not so long', '7'],
      right: 'c',
      because: 'Seven, for it is a prime.',
    },
  });
});

test.each([
  ['deleted', undefined],
  ['without the right answer', LESSON.replaceAll(/\*\*[ac]\)\*\*/g, '')],
  ['without an answer', LESSON.replaceAll(/^b\).*\n/gm, '')],
])('finds no question in a lesson that is %s', (_what, lesson) => {
  expect(questionsIn(lesson)).toEqual({ guess: expect.objectContaining({ answers: [] }) });
});
