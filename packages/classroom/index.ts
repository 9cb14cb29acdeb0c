import type { Package } from '../../src/cli/command.ts';

const BROWSER_TESTS = 'packages/classroom/test/browser';

export default {
  commands: {
    room: async () => (await import('./commands/room.ts')).room,
    slides: async () => (await import('./commands/slides.ts')).slides,
  },
  help: { instructors: [['slides, room', 'show the slides; run the whole class as one cluster']] },
  watch: async () => (await import('./watch/extension.ts')).createExtension(),
  projects: [
    { folder: 'packages/classroom/player' },
    { folder: 'packages/classroom/room/page' },
    { folder: BROWSER_TESTS, installs: [BROWSER_TESTS], suite: 'slides' },
  ],
} satisfies Package;
