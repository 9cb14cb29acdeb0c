import { solutions } from 'generated:tour';
import { TourRuns } from '../../canvas/views.ts';
import { textOfPart } from '../page/late-parts.ts';
import { unpack } from '../page/worker-client.ts';

/** The recordings of withheld steps are further parts of the page. */
export const tourRuns = new TourRuns(solutions, async (id) => {
  const packed = await unpack(await textOfPart(id));
  return JSON.parse(await packed.text()) as unknown;
});
