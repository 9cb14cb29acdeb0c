import type { Package } from '../../src/cli/command.ts';

const INSTALLS = ['packages/browser', 'packages/classroom/test/browser'];

export default {
  commands: {
    check: async () => (await import('./commands/check.ts')).check,
    verify: async () => (await import('./commands/verify.ts')).verify,
    bench: async () => (await import('./commands/bench.ts')).bench,
  },
  help: { authors: ['verify', 'bench'] },
  projects: [{ folder: 'packages/authoring/test/browser', installs: INSTALLS, suite: 'web' }],
} satisfies Package;
