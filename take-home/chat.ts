/** A chat without a server. In one terminal: node dist/chat.js anna. In another one: node dist/chat.js ben. */
import { createInterface } from 'node:readline';
import { join } from './index.ts';

const [, , name = 'somebody'] = process.argv;
const gossip = await join({ name, secret: 'between us', seeds: ['127.0.0.1:7201', '127.0.0.1:7202'] });

gossip.on('member', (peer) => console.log(`* ${peer.name}: ${peer.state}`));
// Only the newest value of a key spreads, so each of your last 50 lines has a key of its own.
let count = Date.now();
gossip.on('change', (key, text) => console.log(`${key.split('/')[0]}: ${text}`));
createInterface(process.stdin).on('line', (line) => gossip.set(`${name}/${count++ % 50}`, line.slice(0, 1000)));
process.once('SIGINT', () => void gossip.leave().then(() => process.exit()));
