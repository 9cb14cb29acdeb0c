import { expect, test } from 'vitest';
import { createNode } from '../../../solutions/07-anti-entropy/anti-entropy.ts';
import * as reference from '../../../solutions/10-applications/applications.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { Session } from '../../../src/recording/session.ts';
import { pageVerdict } from '../../../src/recording/views/clients.ts';
import { summaryOf } from '../../../src/recording/views/views.ts';
import type { Applications } from '../../../src/sim/clients/applications.ts';
import { OBVIOUS_DESIGNS } from '../../../src/sim/clients/obvious.ts';

const PARTITION = '--partition 4@10-30';

function record(view: 'cart' | 'counter', flags: string, applications: Applications): Recording {
  const { scenario } = runForArguments(['10', ...flags.split(' ')], 'solutions').request;
  const session = new Session({ scenario, view, applications }, createNode as CreateNode);
  session.record();
  return session.recording;
}

const recordCart = (flags: string, applications: Applications) => record('cart', flags, applications);

test.each(['--seed 1', '--seed 2 --loss 0.2', PARTITION])(
  'with %s, only a counter that loses likes is wrong',
  (flags) => {
    const verdicts = (applications: Applications) =>
      record('counter', flags, applications).frames.map((frame) => [0, 7].map((node) => pageVerdict(frame, node)));
    expect(new Set(verdicts(reference).flat())).toEqual(new Set(['right', 'behind']));
    expect(verdicts(OBVIOUS_DESIGNS).at(-1)).toEqual(['wrong', 'wrong']);
  },
);

// The laptop removes the soap on node 7, in round 15.
test.each([
  [PARTITION, '[eggs, milk, tea]'],
  [`${PARTITION} --write 0=soap@12`, '[eggs, milk, soap, tea]'],
  [`${PARTITION} --write 0=soap@3`, '[eggs, milk, tea]'],
  ['--write 3=soap@15', '[eggs, milk, soap, tea]'],
  ['--write 7=soap@15', '[eggs, milk, tea]'],
  ['--partition 4@1-30', '[eggs, milk, soap, tea]'],
])('with %s, the cart should keep the adds that the remove did not see', (flags, cart) => {
  expect(summaryOf(recordCart(flags, reference))).toContain(`should be ${cart}; 8 replicas show ${cart}`);
  expect(summaryOf(recordCart(flags, OBVIOUS_DESIGNS))).toContain(`should be ${cart};`);
});

test('a run that fails keeps what its users last saw', () => {
  const createCart: Applications['createCart'] = (store) => ({
    ...reference.createCart(store),
    remove() {
      throw new Error('broken');
    },
  });
  const recording = recordCart(PARTITION, { ...reference, createCart });
  expect(recording.fault?.round).toBe(15);
  expect(summaryOf(recording)).toContain('8 replicas show [milk, soap]');
});
