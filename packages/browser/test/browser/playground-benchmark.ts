/**
 * Plays with the first screen's playground, and prints its delay, work and memory for each minute.
 * Arguments: [minutes] [CPU slowdown] [--reduced-motion].
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ROUND_MS } from '../../../canvas/playground/playground.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { buildInto, launch } from './support.ts';

const [minutes = 30, slowdown = 1] = process.argv.slice(2, 4).map(Number);
const reducedMotion = process.argv.includes('--reduced-motion') ? 'reduce' : 'no-preference';
/** Each minute is the same: a cut for half of it, and twenty taps in five seconds after the cut and after the heal. */
const TAPS = 20;
const TAP_MS = 250;

const folder = mkdtempSync(join(tmpdir(), 'rumor-benchmark-'));
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion });
  await page.goto(`${await buildInto(folder)}#home`);
  await page.click('text=Show all controls');
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  // From the input event, including its wait for a running round, until the next frame has been painted.
  const delays = await page.evaluateHandle(() => {
    const all: number[] = [];
    addEventListener('pointerup', ({ timeStamp }) => {
      requestAnimationFrame(() => setTimeout(() => all.push(performance.now() - timeStamp)));
    });
    return all;
  });
  const { x, y, width, height } = (await page.locator('#demo .cluster').boundingBox())!;
  let worked = 0;
  for (let minute = 1; minute <= minutes; minute++) {
    for (const label of ['Cut', 'Heal']) {
      const rest = sleep(30_000);
      await page.click(`#demo button:text("${label}")`);
      // The busiest rounds come once the suspicions time out.
      await sleep(4 * ROUND_MS);
      for (let tap = 0; tap < TAPS; tap++) {
        await Promise.all([page.mouse.click(x + (width * (tap + 2)) / (TAPS + 4), y + height / 2), sleep(TAP_MS)]);
      }
      await rest;
    }
    await session.send('HeapProfiler.collectGarbage');
    const { metrics } = await session.send('Performance.getMetrics');
    const read = (wanted: string): number => metrics.find(({ name }) => name === wanted)!.value;
    const times = (await delays.evaluate((all) => all.splice(0))).sort((a, b) => a - b);
    const figures = [
      `delay ${times[times.length >> 1]!.toFixed(0)} ms, at most ${times.at(-1)!.toFixed(0)}`,
      `${(((read('ScriptDuration') - worked) * ROUND_MS) / 60).toFixed(1)} ms of script a round`,
      `heap ${(read('JSHeapUsedSize') / 1e6).toFixed(1)} MB`,
      `${read('Nodes')} DOM nodes`,
    ];
    worked = read('ScriptDuration');
    console.log(`minute ${minute}: ${figures.join('; ')}`);
  }
} finally {
  await browser.close();
  removeFolder(folder);
}
