import type { Package } from '../../src/cli/command.ts';

const [TOOLS, DRIVER] = ['packages/browser', 'packages/classroom/test/browser'];

export default {
  commands: {
    web: async () => (await import('./commands/web.ts')).web,
    kit: async () => (await import('./commands/kit.ts')).kit,
  },
  help: { instructors: [['web', 'serve the browser edition, or build it as one file']] },
  projects: [
    { folder: TOOLS, installs: [TOOLS] },
    { folder: 'packages/browser/test/browser', installs: [TOOLS, DRIVER], suite: 'web' },
  ],
} satisfies Package;
