import { expect, test } from 'vitest';
import { submittersIn } from '../../submissions/gradescope.ts';

function read(text: string) {
  return Object.fromEntries(
    submittersIn({ name: 'a.yml', kind: 'file', inCodePage: false, bytes: () => Buffer.from(text) }),
  );
}

test.each(['\n', '\r\n'])('folded names and anchored dates are read, with %j line endings', (newline) => {
  const text = `---
submission_1:
  :submitters:
  - :name: Ann Marie
      Example
    :sid: 007
  :created_at: &1 2026-01-31 23:59:00.123 Z
submission_2:
  :submitters:
  - :name: >-
      Bob
      Example
    :sid:
    :email: bob@example.org
  :created_at: *1
`;
  expect(read(text.replaceAll('\n', newline))).toMatchObject({
    submission_1: [{ name: 'Ann Marie Example', id: '007', time: '2026-01-31 23:59' }],
    submission_2: [{ name: 'Bob Example', id: 'bob@example.org', time: '2026-01-31 23:59' }],
  });
});

test('a damaged record and a huge history do not hide a submitter', () => {
  const history = '  - :score: 1\n'.repeat(100_000);
  const text = `submission_1: [{"\nsubmission_2:\n  :history:\n${history}  :submitters:\n  - :name: Ann\n`;
  expect(read(text)).toEqual({ submission_2: [{ system: 'gradescope', name: 'Ann' }] });
});
