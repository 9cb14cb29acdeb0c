import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { mergeStarter } from '../../../../src/update/starters/merge-starter.ts';
import { versions } from './step-versions.ts';

test.each(versions)('step $number still parses, and keeps a note on any line with a brace', ({ old, before, now }) => {
  const lines = old.split('\n');
  const broken = lines.filter((line, i) => {
    if (!/[{}]$/.test(line)) return false;
    const { text } = mergeStarter(lines.with(i, `${line} // my note`).join('\n'), before, now);
    return !text.includes('my note') || parseSync('step.ts', text).errors.length > 0;
  });
  expect(broken).toEqual([]);
});

test.each(versions)('step $number keeps an edit of a line that we have not changed', ({ old, before, now }) => {
  const lines = old.split('\n');
  const isInBoth = (line: string) => [before, now].every((given) => given.split('\n').includes(line));
  const lost = lines.filter((line, i) => {
    if (!/^\s*(?!import )\w/.test(line) || !isInBoth(line)) return false;
    const edited = line.replace(/\w+(?=\W*$)/, '$&Mine');
    return !mergeStarter(lines.with(i, edited).join('\n'), before, now).text.split('\n').includes(edited);
  });
  expect(lost).toEqual([]);
});
