import { onTestFinished } from 'vitest';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import { openRelay, openRelayed } from '../../network/relay.ts';
import { overSeveralWays } from '../../network/multi-transport.ts';
import type { Transport } from '../../../../src/wire/transport.ts';
import { describeTransport } from '../../../../test/unit/wire/conformance.ts';

describeTransport('a relay over TCP', async () => {
  const relay = await openRelay({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => relay.close());
  let count = 0;
  return {
    open: () => openRelayed({ host: '127.0.0.1', port: relay.port, name: `guest ${count++}` }),
    nobody: 'nobody',
    settle: () => {},
  };
});

describeTransport('two ways at once', async () => {
  const clock = new VirtualClock();
  const [cable, radio] = [new MemoryNetwork(clock), new MemoryNetwork(clock)];
  let count = 0;
  const open = async (): Promise<Transport> => {
    const name = `b${count++}`;
    return overSeveralWays(cable.open(name), { radio: radio.open(name) });
  };
  return { open, nobody: 'radio/nobody', settle: () => clock.pass(10) };
});
