import type { Package } from '../../src/cli/command.ts';

export default {
  projects: [{ folder: 'packages/canvas' }],
} satisfies Package;
