import * as v from 'valibot';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { endpoint } from './channel/endpoint.ts';
import type { EditionPart } from './hosted-client.ts';
import type { Route } from './web-server.ts';
import { Count } from '../../../src/platform/schema.ts';

/** A browser shows each part as it arrives, and repeats only that part if the Wi-Fi drops it. */
const PART_LENGTH = 1 << 17;

/** Serves the browser edition to those who have the ticket. `read` returns undefined until it is built. */
export function editionRoute(ticket: string, read: () => string | undefined): Route {
  let edition: { readonly html: string; readonly build: string } | undefined;
  return endpoint('edition', ticket, v.object({ part: Count }), ({ part }): EditionPart => {
    // Each download begins with the latest build.
    if (part === 0 || edition === undefined) {
      const html = read();
      if (html !== edition?.html)
        edition = html === undefined ? undefined : { html, build: checksum(Buffer.from(html)) };
    }
    if (edition === undefined) return { text: '', isLast: false };
    const end = (part + 1) * PART_LENGTH;
    const { html, build } = edition;
    return { build, text: html.slice(end - PART_LENGTH, end), isLast: end >= html.length };
  });
}
