import { Workshop } from '../../../journeys/workshop.ts';

/** A copy that has held no class. Its placeholder for the browser edition keeps a room from building one. */
export function roomFolder(): Workshop {
  const workshop = Workshop.fresh();
  workshop.write('dist/workshop.html', '<!doctype html>');
  return workshop;
}
