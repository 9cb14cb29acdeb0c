/** The parts of the page's file that follow the script which uses them, so that the script need not wait for them. */
import { LATE_WORKERS } from '../shared/late-workers.ts';

const POLL_MS = 100;

/** A part is whole once another node follows it. */
function hasArrived(id: string): boolean {
  return Boolean(document.getElementById(id)?.nextSibling);
}

export function isPageWhole(): boolean {
  return hasArrived(LATE_WORKERS.language);
}

/** Rejects if the download ends without the part. */
export async function textOfPart(id: string): Promise<string> {
  while (!hasArrived(id)) {
    if (document.readyState !== 'loading') throw new Error('Part of the page did not load. Reload it to try again.');
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  return document.getElementById(id)!.textContent;
}
