import type { Help, HelpRow, Package } from './command.ts';

const EVERYDAY: readonly HelpRow[] = [
  ['start', 'watch mode: test the current step on every save'],
  ['step 3', 'run the tests for step 3 once'],
  ['play 4', 'watch a run: --nodes 200 --loss 0.1 --seed 7 --kill 17@5'],
  ['list', 'show your progress on all steps'],
  ['hint 3', 'show the next hint for step 3'],
  ['catch-up 4', 'skip to step 4: back up and replace earlier steps that fail'],
  ['reset 2', 'back up step 2 and restore its starter'],
  ['undo', 'restore the files that catch-up, reset or update replaced'],
];

const WORKSHOP: Help = {
  learners: [
    ['ui, doctor', 'see your tests in a browser; check this machine'],
    ['update', 'update the starter code, or import work from another copy'],
    ['incident, cluster', 'diagnose a real failure; run real processes over UDP'],
  ],
  authors: ['test', 'typecheck'],
};

/** `node rumor help`. With every package, it still fits on a screen of 80 by 24. */
export function overview(packages: readonly Package[]): string {
  const all = [WORKSHOP, ...packages.map(({ help = {} }) => help)];
  const groups = [
    { title: 'Usage: node rumor <command>. Most of the time, npm start is all you need.', rows: EVERYDAY },
    { title: 'More commands', rows: all.flatMap(({ learners = [] }) => learners) },
    { title: 'For instructors (see WORKSHOP.md)', rows: all.flatMap(({ instructors = [] }) => instructors) },
  ].filter(({ rows }) => rows.length > 0);
  const width = Math.max(...groups.flatMap(({ rows }) => rows.map(([example]) => example.length)));
  const format = ([example, purpose]: HelpRow): string => `  ${example.padEnd(width)}  ${purpose}`;
  return [
    ...groups.flatMap(({ title, rows }) => [title, ...rows.map(format)]),
    `For authors: ${all.flatMap(({ authors = [] }) => authors).join(', ')}. Flags: play --help`,
    '',
  ].join('\n');
}
