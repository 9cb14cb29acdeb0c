/** The rumor to play with on the first screen. */
import { setText } from '../../src/canvas/draw/controls.ts';
import { Picture } from '../../src/canvas/draw/picture.ts';
import { listenToTaps } from '../../src/canvas/draw/pointer.ts';
import { Surface } from '../../src/canvas/draw/surface.ts';
import { Ticker } from '../../src/canvas/draw/ticker.ts';
import { createDemoNode } from '../../src/sim/demo-node.ts';
import { Run } from '../../src/canvas/model/run.ts';
import { readSettings } from '../../src/canvas/model/settings.ts';
import { byId, prefersStillness } from '../page/dom.ts';

const NODES = 200;
const STILL_ROUND = 7;

const surface = new Surface();
const ticker = new Ticker((seconds) => {
  demo?.run.advance(seconds);
  paint();
});
let demo: { run: Run; picture: Picture } | undefined;
let seed = 0;

export function setUpDemo(): void {
  const { canvas } = surface;
  canvas.ariaLabel = `A rumor spreading through ${NODES} nodes`;
  byId('demo-network').replaceChildren(canvas);
  byId('demo-start').onclick = () => startRumor(Math.floor(Math.random() * NODES));
  listenToTaps(canvas, () => demo?.run.places ?? [], startRumor);
  new ResizeObserver(() => {
    surface.measureAgain();
    if (canvas.offsetWidth === 0) {
      ticker.stop();
      demo = undefined;
    } else if (demo === undefined) {
      startRumor(0);
    }
    paint();
  }).observe(canvas);
}

function startRumor(node: number): void {
  const attributes: Readonly<Record<string, string | number>> = {
    nodes: NODES,
    rounds: 22,
    speed: 1.8,
    seed: ++seed,
    node,
    writes: `1:${node}:a`,
  };
  const run = new Run(readSettings({ getAttribute: (name) => attributes[name]?.toString() ?? null }), () => []);
  run.load(createDemoNode);
  if (prefersStillness()) run.seek(STILL_ROUND);
  else run.play();
  demo = { run, picture: new Picture(run) };
  ticker.start();
}

function paint(): void {
  if (demo === undefined) return;
  const { run, picture } = demo;
  const { position, playing } = run.head;
  if (!playing) ticker.stop();
  surface.paint((context, width, height) => picture.paintNetwork(context, width, height, position, undefined));
  const informed = picture.looksAt(position).filter(({ shape }) => shape !== 'ring').length;
  setText(byId('demo-count'), `${informed} of ${NODES} know.\nPick any dot to start again.`);
}
