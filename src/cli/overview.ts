/** What somebody wants, and the command for it, or two of them. */
type Wish = readonly [command: string, wish: string];

interface Group {
  readonly title: string;
  readonly wishes: readonly Wish[];
}

/** By who needs them. All of it fits on a screen of 80 by 24, so the authors get one line. */
const GROUPS: readonly Group[] = [
  {
    title: 'Usage: node rumor <command>. Most of the time, npm start is all you need.',
    wishes: [
      ['start', 'watch mode: test the current step on every save'],
      ['step 3', 'run the tests for step 3 once'],
      ['play 4', 'watch a run: --nodes 200 --loss 0.1 --seed 7 --kill 17@5'],
      ['lab, incident', 'compare with published results; diagnose a real failure'],
      ['list', 'show your progress on all steps'],
      ['hint 3', 'show the next hint for step 3'],
      ['catch-up 4', 'skip to step 4: back up and replace earlier steps that fail'],
      ['reset 2', 'back up step 2 and restore its starter'],
      ['undo', 'restore the files that catch-up, reset or update replaced'],
    ],
  },
  {
    title: 'More commands',
    wishes: [
      ['ui, doctor', 'see your tests in a browser; check this machine'],
      ['update, scorecard', 'update the starter code; measure your step 9 protocol'],
      ['hunt 4, liar 4', 'search your step 4 for bugs, or diagnose one that we hid'],
      ['cluster, serf', 'run real processes over UDP; join a HashiCorp Serf cluster'],
      ['take-home ../mine', 'export your steps as a standalone library'],
      ['hand-in ann', 'test your steps and create ann.zip to submit'],
    ],
  },
  {
    title: 'For instructors (see WORKSHOP.md)',
    wishes: [
      ['check ann.zip', "test a learner's work; alone, check the course material"],
      ['slides, room', 'show the slides; run the whole class as one cluster'],
      ['kit, web', 'build an offline kit; serve the browser edition'],
      ['publish, grade', 'write a copy without solutions; grade submissions'],
    ],
  },
];

/** Commands of who works on the workshop itself. */
export const AUTHORS = ['test', 'verify', 'typecheck', 'bench', 'maelstrom'] as const;

/** `node rumor help`: the right command for a wish, on one screen. */
export function overview(): string {
  const width = Math.max(...GROUPS.flatMap(({ wishes }) => wishes.map(([command]) => command.length)));
  return [
    ...GROUPS.flatMap(({ title, wishes }) => [title, ...wishes.map(([command, wish]) => `  ${command.padEnd(width)}  ${wish}`)]),
    `For authors: ${AUTHORS.join(', ')}. Flags: play --help`,
    '',
  ].join('\n');
}
