/** A peer-to-peer chat. Run `node dist/chat.js anna` in one terminal, and `node dist/chat.js ben` in another. */
import { createInterface } from 'node:readline';
import { join } from './index.ts';
import { settings } from './settings.ts';

/** Only a key's latest value spreads, so each recent line needs its own key. */
const HISTORY_LINES = 50;
const MAX_LINE_LENGTH = 1_000;

const name = process.argv[2] ?? 'somebody';
// A fixed secret is acceptable only because this demo stays on loopback.
const secret = process.env.GOSSIP_SECRET ?? 'between us';
const gossip = await join({ ...settings, name, secret, seeds: ['127.0.0.1:7201', '127.0.0.1:7202'] });

gossip.on('member', (peer) => console.log(`* ${peer.name}: ${peer.state}`));
gossip.on('change', (key, text) => console.log(`${key.split('/')[0]}: ${text}`));

let lineNumber = Date.now();
const input = createInterface(process.stdin);
input.on('line', (line) => gossip.set(`${name}/${lineNumber++ % HISTORY_LINES}`, line.slice(0, MAX_LINE_LENGTH)));

process.once('SIGINT', async () => {
  input.close();
  await gossip.leave();
  process.exit();
});
