import type { Package } from '../../src/cli/command.ts';

export default {
  commands: {
    'take-home': async () => (await import('./commands/take-home.ts')).takeHome,
    serf: async () => (await import('./commands/serf.ts')).serf,
    maelstrom: async () => (await import('./commands/maelstrom.ts')).maelstrom,
  },
  help: {
    learners: [['take-home, serf', 'export your steps as a library; join a Serf cluster']],
    authors: ['maelstrom'],
  },
} satisfies Package;
