import { rmSync } from 'node:fs';
import { Workshop } from '../../../../test/journeys/workshop.ts';

/** A copy that has held no class. It has a placeholder for the browser edition, and cannot build another. */
export function roomFolder(): Workshop {
  const workshop = Workshop.fresh();
  workshop.write('dist/workshop.html', '<!doctype html>');
  rmSync(`${workshop.root}/packages/browser/package-lock.json`);
  return workshop;
}
