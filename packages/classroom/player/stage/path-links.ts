import { el } from '../../../canvas/dom.ts';
import type { Path } from '../../deck/slide-format.ts';

const NAMES: readonly (readonly [Path, string])[] = [
  ['talk', '35-minute talk'],
  ['90', '90 minutes'],
  ['half', 'Half a day'],
  ['day', 'Full day'],
];

/** Fills each `data-paths` element with links to the timetables. */
export function offerPaths(current: Path): void {
  for (const place of document.querySelectorAll('[data-paths]')) {
    const links = NAMES.map(([path, name]) =>
      el('a', { href: addressOf(path), 'aria-current': String(path === current) }, name),
    );
    place.setAttribute('aria-label', 'Timetables');
    place.replaceChildren(...links);
  }
}

/** Keeps the address's other parameters. */
export function addressOf(path: Path): string {
  const query = new URLSearchParams(location.search);
  query.set('path', path);
  return `?${query}`;
}
