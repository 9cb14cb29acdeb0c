import { expect, test } from 'vitest';
import { readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

// We got each of these wrong once, and then looked it up. A rewording must not bring the mistake back.
test.each([
  ['memberlist begins at incarnation 1', 'steps/06-suspicion/README.md', /again at incarnation 0/],
  ['memberlist probes score + 1 times slower', 'steps/06-suspicion/README.md', /as many times slower/],
  ['memberlist has no key by default', 'slides/content/cluster.md', /\| memberlist \|(?!.*key).*AES/],
  ['several messages of S3 had a wrong bit', 'steps/03-merge/README.md', /^(?!.*messages).*\bbit\b.*\bS3\b/m],
  ['Maelstrom passes arguments on', 'docs/next-steps.md', /program without arguments/],
  ['challenge 3e has no partition', 'docs/next-steps.md', /--nemesis partition/],
  ['podman-compose names containers with underscores', 'docs/clusters.md', /podman kill \w+-/],
  ["Debian's docker-compose refuses a name at the top", 'src/cluster/containers/compose.yaml', /^name:/m],
])('%s: %s does not say otherwise', (_fact, file, mistake) => {
  expect(readText(ROOT, file)).not.toMatch(mistake);
});
