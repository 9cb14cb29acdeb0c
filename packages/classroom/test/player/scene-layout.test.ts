import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simulatedReliableNode } from '../../player/model/standalone.ts';
import * as runtime from '../../../../solutions/08-cluster/cluster.ts';
import * as reliable from '../../../../solutions/reliable-gossip.ts';
import type { Point } from '../../../canvas/run/place.ts';
import { pointOn, RADIUS, SceneLayout, type Box, type Line } from '../../../canvas/walkthrough/layout.ts';
import { placeLabels } from '../../../canvas/walkthrough/place-labels.ts';
import { walkthroughsIn, type Script } from '../../../canvas/walkthrough/script.ts';
import { traceWalkthrough } from '../../../canvas/walkthrough/trace.ts';
import { filesIn, readText } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { loadCode } from '../../../../src/course/source/load-code.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { Row } from '../../../../src/recording/walkthrough.ts';

const GUIDE = { width: 500, height: 300 };
const SLIDE = { width: 620, height: 224 };

const sections = filesIn(ROOT, 'slides/content').map((file) => readText(ROOT, `slides/content/${file}`));
const walkthroughs = await Promise.all(sections.flatMap(walkthroughsIn).map(trace));

test.each([
  ['an upright phone', 366, 480, GUIDE],
  ['a lesson on a phone', 340, 204, GUIDE],
  ['a phone in landscape', 520, 300, GUIDE],
  ['the Guide', 520, 340, GUIDE],
  ['an example', 520, 200, GUIDE],
  ['a slide', 1152, 428, SLIDE],
])('every scene is readable in %s, at %ix%i', (_, width, height, preferred) => {
  expect(walkthroughs).not.toEqual([]);
  for (const { rows } of walkthroughs) {
    const layout = new SceneLayout(rows, preferred, { width, height });
    const fontSize = (14 * width) / layout.size.width;
    expect(fontSize).toBeGreaterThan(11.99);
    for (const row of rows) expect.soft(flawsOf(row, layout), row.caption).toEqual([]);
  }
});

function trace(script: Script) {
  const additions = script.attributes.getAttribute('additions')?.split(' ');
  return traceWalkthrough(
    script,
    async ({ step }) =>
      additions ? simulatedReliableNode(reliable, additions) : loadCode(join(ROOT, 'solutions'), ALL_STEPS[step - 1]!),
    async () => runtime,
  );
}

function flawsOf(row: Row, layout: SceneLayout): string[] {
  const { width, height } = layout.size;
  const labels = [...placeLabels(row, layout)].map(([event, box]) => ({ ...box, event, name: box.lines.join(' ') }));
  const nodes = row.cards.flatMap(({ node }) => [
    { ...layout.centerOf(node, row), width: 2 * RADIUS, height: 2 * RADIUS, name: `node ${node}` },
    { ...layout.cardOf(node, row), name: `card ${node}` },
  ]);
  const boxes = [...labels, ...nodes];
  const flaws: string[] = [];
  for (const [index, box] of boxes.entries()) {
    const allowed = { x: width / 2, y: height / 2, width: width - box.width + 1, height: height - box.height + 1 };
    if (!contains(allowed, box)) flaws.push(`${box.name} is clipped`);
    for (const other of boxes.slice(index + 1)) {
      const reach = { ...box, width: box.width + other.width, height: box.height + other.height };
      if (contains(reach, other)) flaws.push(`${box.name} covers ${other.name}`);
    }
  }
  for (const message of row.events.filter(({ from }) => from !== undefined)) {
    const arrow = pointsOf(layout.arrowOf(message, row));
    const touchesArrow = (box: Box): boolean => arrow.some((point) => contains(box, point));
    flaws.push(...boxes.filter(touchesArrow).map(({ name }) => `${name} covers an arrow`));
    for (const { event, leader, name } of labels) {
      const isConnected = pointsOf(leader).some(({ x, y }) => touchesArrow({ x, y, width: 4, height: 4 }));
      if (isConnected !== (event === message)) flaws.push(`${name} points at the wrong arrow`);
    }
  }
  return flaws;
}

function pointsOf(line: Line): Point[] {
  return Array.from({ length: 101 }, (_, percent) => pointOn(line, percent / 100));
}

function contains(box: Box, { x, y }: Point): boolean {
  return Math.abs(x - box.x) < box.width / 2 && Math.abs(y - box.y) < box.height / 2;
}
