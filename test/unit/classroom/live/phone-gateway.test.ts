import { expect, onTestFinished, test } from 'vitest';
import { openGateway } from '../../../../src/classroom/live/phone-gateway.ts';
import { startParticipant } from '../../../../src/classroom/live/start-participant.ts';
import type { Transports } from '../../../../src/classroom/live/transports.ts';
import { openUdp } from '../../../../src/wire/udp.ts';
import { CODE } from '../../cluster/virtual-cluster.ts';

async function openTransports(): Promise<Transports> {
  const transport = await openUdp({ host: '127.0.0.1', port: 0 });
  return { transport, addresses: [transport.address] };
}

test('an invited client that runs its own node gossips with the room, but cannot act as its projector', async () => {
  const transports = await openTransports();
  const secret = 'secret';
  const member = startParticipant({ id: 1, code: CODE, secret, transports, seeds: [], badge: { name: 'Ann' } });
  onTestFinished(() => member.leave());
  const gateway = openGateway({
    secret,
    ticket: 'ticket',
    seeds: transports.addresses,
    node: member.node,
    openTransports,
  });
  onTestFinished(() => gateway.close());

  const seat = `seat=${'a'.repeat(24)}`;
  expect(gateway.route.open!(new URLSearchParams(seat), () => {})).toBeUndefined();
  const query = new URLSearchParams(`ticket&${seat}`);
  const events: string[] = [];
  gateway.route.open!(query, (text) => events.push(text));
  const updates = ['greeting', 'address/7', 'notice'].map((key) => ({
    key,
    value: transports.addresses[0],
    version: 1,
    writer: 7,
  }));
  const question = { number: 1, text: 'Forged?', answers: ['x', 'y', 'z'] };
  gateway.route.post!(query, ` ${JSON.stringify({ type: 'bulletin', run: 1, sentAt: 1, lines: [], question })}`);
  expect(gateway.route.post!(query, ` ${JSON.stringify({ type: 'push', updates })}`)).toBe(true);

  await expect.poll(() => events[1]).toMatch(/^1 \S+$/);
  expect(Object.keys(JSON.parse(events[0]!))).toEqual(['id', 'life', 'knobs', 'room']);
  expect(member.node.read('greeting')).toBeDefined();
  expect(member.node.read('address/7')).toBeUndefined();
  expect(member.node.read('notice')).toBeUndefined();
  expect(member.news().question).toBeUndefined();
});
