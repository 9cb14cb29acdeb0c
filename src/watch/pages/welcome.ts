/** The first thing that a newcomer sees: a rumor spreading. It runs a demonstration node, and no step's solution. */
import type { Recording } from '../../recording/recording.ts';
import { Session as Simulation } from '../../recording/session.ts';
import { createDemoNode } from '../../sim/demo-node.ts';
import { DEFAULTS } from '../../sim/scenario.ts';
import { join, line, type Line } from '../../platform/text/line.ts';
import { drawFrame } from '../../terminal-viewer/layout/frame.ts';
import { drawStrip } from '../../terminal-viewer/panels/strip.ts';
import { advance, cueOf, openPlayer } from '../../playback/player.ts';
import type { Written } from '../../learner/model/standing.ts';
import type { Page, Session } from '../session/page.ts';
import { FIRST_STEP } from '../../course/content/course-steps.ts';
import { kindOf } from '../../course/content/step.ts';

/** With this seed, the rumor reaches 2, 4, 8, 15, 26, 36 and 40 nodes. */
const SCENARIO = { ...DEFAULTS, seed: 785, rounds: 7 };
const SPEED = 0.6;

const CAPTIONS = [
  { round: 0, text: 'This is gossip: each round, every node that knows a rumor tells a random peer.' },
  { round: 4, text: 'No node is in charge, yet the rumor nearly doubles its reach each round.' },
  { round: 6, text: 'Consul and Cassandra keep track of their servers with gossip.' },
];
const FIRST_TASK = kindOf(FIRST_STEP).picksPeers ? ' First, a node must pick its peers.' : '';
const ENDING = `You will build this protocol, step by step.${FIRST_TASK}`;

export function isFirstStart(hasProgress: boolean, files: readonly Written[]): boolean {
  return !hasProgress && files.every(({ file }) => file === 'starter' || file === 'missing');
}

function record(): Recording {
  const simulation = new Simulation(
    { scenario: SCENARIO, view: 'rumor', title: 'Gossip', motion: 'outline' },
    createDemoNode,
  );
  simulation.record();
  // Without an ending, the picture rests on the network instead of on who told whom.
  return { ...simulation.recording, ending: undefined };
}

/** For plain mode, and for output that is not a terminal. */
export function welcomeLines(): Line[] {
  const recording = record();
  const rows = recording.frames
    .slice(1)
    .map(({ round }) =>
      join(line(`  round ${round}`), drawStrip(recording, round, { columns: Infinity, unicode: false })),
    );
  return [line(CAPTIONS[0]!.text), ...rows, line(ENDING), []];
}

/** Any key skips it, and so does a save. */
export function showWelcome(session: Session): void {
  let player = openPlayer(record(), { pace: 'steady', speed: SPEED, hasMotion: session.state.playback.hasMotion });
  const page: Page = {
    title: 'Rumor Has It: a workshop on gossip protocols',
    content(_state, { columns, unicode }) {
      const { recording, round, isPlaying } = player;
      const text = isPlaying ? CAPTIONS.findLast((each) => each.round <= round)!.text : ENDING;
      const options = {
        unicode,
        brief: true,
        isInset: true,
        facts: [],
        hidesMessages: !isPlaying,
        caption: { text, isCurrent: true },
      };
      return [
        {
          priority: 'essential',
          minRows: 1,
          animate: isPlaying ? (milliseconds) => void (player = advance(player, milliseconds)) : undefined,
          draw: (rows) => drawFrame(recording, cueOf(player).position, { columns, rows: rows + 1 }, options),
        },
      ];
    },
  };
  session.show(page);
  session.ask({
    text: 'Press any key to start step 1.',
    name: undefined,
    onKey(key) {
      session.show(undefined);
      return key !== 'q' && key !== '?';
    },
  });
}
