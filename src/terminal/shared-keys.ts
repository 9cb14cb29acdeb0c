/** The keys that several screens have. Each screen supplies the effect, so a key cannot have two meanings. */
import type { KeyHelp } from './bindings.ts';

export const SHARED_KEYS = {
  crash: { keys: ['k'], help: 'kill the node' },
  restart: { keys: ['r'], help: 'restart the node' },
  partition: { keys: ['c'], help: 'partition, or heal' },
  loss: { keys: ['d', 'D'], help: 'more or less packet loss' },
  layout: { keys: ['t'], help: 'switch the view' },
  events: { keys: ['e'], help: 'show the events' },
} as const satisfies Readonly<Record<string, KeyHelp>>;
