import { expect, test, vi } from 'vitest';
import { withoutDriver, withProtocolListings, withReliableListings } from '../../deck/protocol-listing.ts';
import { readText, RELIABLE, STANDALONE } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const SOURCE = readText(ROOT, STANDALONE.file);

function signatures(html: string): string[] {
  return [...html.matchAll(/<b>function<\/b> (.*?\))/g)].map(([, signature]) => signature!);
}

test('the retry loop is listed with the limit that makes it end', () => {
  expect(withProtocolListings('{protocol pickPeers}', SOURCE, vi.fn())).toContain('Math.min(count, among.length)');
});

test('the listing has every function of the protocol, and nothing of the driver', () => {
  const html = withProtocolListings('{protocol}', SOURCE, vi.fn());
  expect(signatures(html)).toEqual([
    'pickPeers(among, count = fanout)',
    'push(send)',
    'deliver(from, to, update)',
    'merge(update)',
    'isNewer(a, b)',
    'decay(update, wasNew)',
  ]);
  expect(withoutDriver(SOURCE)).not.toContain('console.log');
});

test('an excerpt has only the named functions, and each stop marks its lines', () => {
  const html = withProtocolListings(
    '{protocol push decay | for ... send(peer | | send(peer + hot.delete}',
    SOURCE,
    vi.fn(),
  );
  expect(signatures(html)).toEqual(['push(send)', 'decay(update, wasNew)']);
  const stops = [...html.matchAll(/data-stops="(.*?)"/g)].map(([, each]) => each);
  expect(stops.join()).toBe(',0,0,0 2,,,,,,,,,2,');
});

test.each(['missing', 'send(peer ... missing', 'missing ... send(peer'])('the highlight "%s" is reported', (range) => {
  const warn = vi.fn();
  withProtocolListings(`{protocol push | ${range}}`, SOURCE, warn);
  expect(warn.mock.calls).toEqual([[expect.stringContaining(`no line matches "${range}"`)]]);
});

test('an unknown function is reported, and a withheld file leaves a note', () => {
  const warn = vi.fn();
  withProtocolListings('{protocol pull}', SOURCE, warn);
  expect(warn.mock.calls).toEqual([['{protocol pull}: the protocol has no function pull']]);
  expect(withProtocolListings('{protocol}', undefined, warn)).toContain('released with the solution');
});

test('a diff marks only the lines that the first file lacks', () => {
  const warn = vi.fn();
  const html = withReliableListings('{reliable merge push sync pull}', readText(ROOT, RELIABLE.file), SOURCE, warn);
  const blocks = html.split('separator');
  expect(blocks.map((block) => block.split('<ins ').length - 1)).toEqual([0, 3, 6, 0]);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('has no function pull')]]);
  expect(withReliableListings('{reliable sync}', undefined, SOURCE, warn)).toContain('solution for anti-entropy');
});
