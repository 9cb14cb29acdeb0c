/** The keys and values that clients write in step 09. They contain whatever a homemade format might split on. */
import type { Random } from '../../gossip/types.ts';

const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const AWKWARD_KEYS = ['user:1', 'user:10', 'a b', 'k=v,w;x|y', '42', 'constructor', '__proto__', 'café #1 "x"'];
const KEY_PREFIXES = ['user:', 'cart/', 'job-', 'cfg.', 'tag_', 'id@'];
const VALUE_ENDINGS = ['', ': 1, 2', ' {"a":null}', '|b;c=d', ' über\n'];

export function realisticKeys(random: Random, count: number): string[] {
  const keys = new Set(AWKWARD_KEYS.slice(0, count));
  while (keys.size < count) keys.add(KEY_PREFIXES[random.int(KEY_PREFIXES.length)] + randomText(random, 5));
  return [...keys];
}

/** A value of exactly `size` bytes, or a short one if no size is given. */
export function randomValue(random: Random, size?: number): string {
  if (size !== undefined) return randomText(random, size);
  if (random.int(20) === 0) return '';
  return randomText(random, 16) + VALUE_ENDINGS[random.int(VALUE_ENDINGS.length)];
}

/** Random text barely compresses, so a protocol has to save bytes by design. */
function randomText(random: Random, length: number): string {
  return Array.from({ length }, () => ALPHABET[random.int(ALPHABET.length)]).join('');
}
