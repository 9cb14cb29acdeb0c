/**
 * Takes a picture of every slide, and lays nine on a sheet, to be looked at:
 *
 *     node --import tsx packages/classroom/test/browser/screenshots.ts [width] [height] [from] [to] [90|half|day|all|talk] [light]
 *
 * The pictures go to dist/slides/shots/. A simulation is shown at its poster round, a question also before it is answered.
 */
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildDeck } from '../../deck/build.ts';
import { outputFolder } from '../../deck/vite-config.ts';
import { openBrowser, openDeck, settled } from './open.ts';

const [width = 1280, height = 720, from = 1, to = Infinity] = process.argv.slice(2, 6).map(Number);
const minutes = process.argv[6] ?? 'half';
const A_SHEET = 9;
const folder = join(outputFolder(undefined), 'shots');
await mkdir(folder, { recursive: true });
const browser = await openBrowser();
try {
  const page = await browser.newPage({ viewport: { width, height } });
  const url = `${pathToFileURL(await buildDeck(undefined)).href}?path=${minutes}`;
  await openDeck(page, url);
  if (process.argv[7] === 'light') await page.keyboard.press('t');
  const count = await page.locator('.slides > section').count();
  const shots: string[] = [];
  for (let number = from; number <= Math.min(to, count); number++) {
    await page.goto(`${url}#/${number - 1}`);
    await settled(page);
    const path = join(folder, `${width}-${String(number).padStart(2, '0')}.png`);
    if ((await page.locator('section.present.guess').count()) > 0) {
      for (const key of 'aabbbbbbbc') await page.keyboard.press(key);
      shots.push(path.replace('.png', 'a.png'));
      await page.screenshot({ path: shots.at(-1)! });
    }
    await page.evaluate(() => {
      for (const sim of document.querySelectorAll<HTMLElement & { showPoster(): void }>('section.present gossip-sim')) sim.showPoster();
      for (const fragment of document.querySelectorAll('section.present .fragment')) fragment.classList.add('visible');
    });
    await settled(page);
    await page.screenshot({ path });
    shots.push(path);
  }
  for (let first = 0; first < shots.length; first += A_SHEET) {
    const images = await Promise.all(shots.slice(first, first + A_SHEET).map(async (path) => `<img src="data:image/png;base64,${(await readFile(path)).toString('base64')}">`));
    const sheet = await browser.newPage({ viewport: { width: 1960, height: 1110 } });
    await sheet.setContent(`<style>body{margin:4px;background:#888;display:grid;grid-template-columns:repeat(3,1fr);gap:4px}img{width:100%;display:block}</style>${images.join('')}`);
    await writeFile(join(folder, `sheet-${width}-${from + first}.png`), await sheet.screenshot());
    await sheet.close();
  }
  console.log(`${shots.length} pictures in ${folder}`);
} finally {
  await browser.close();
}
