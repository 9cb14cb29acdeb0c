/** A like counter on a real cluster. Run `node dist/likes.js` in three terminals. */
import { createInterface } from 'node:readline';
import { createCounter } from './applications.ts';
import { join } from './index.ts';
import { settings } from './settings.ts';

const name = process.argv[2] ?? `process ${process.pid}`;
// A fixed secret is acceptable only because this demo stays on loopback.
const secret = process.env.GOSSIP_SECRET ?? 'like it';
const gossip = await join({ ...settings, name, secret, seeds: ['127.0.0.1:7301', '127.0.0.1:7302', '127.0.0.1:7303'] });
const counter = createCounter(gossip.store('likes'));

let shown: number | undefined;
function showCount(): void {
  const count = counter.count();
  if (count !== shown) console.log(`likes: ${count}`);
  shown = count;
}

console.log('Press Enter to give a like. Ctrl-C kills this member, like a crash.');
showCount();
gossip.on('change', showCount);
gossip.on('member', (peer) => console.log(`* ${peer.name}: ${peer.state}`));

createInterface(process.stdin).on('line', () => {
  try {
    counter.like();
  } catch (error) {
    // The store is full, or the design has outgrown a value.
    if (!(error instanceof RangeError)) throw error;
    console.log(`The like was refused: ${error.message}`);
  }
  showCount();
});
