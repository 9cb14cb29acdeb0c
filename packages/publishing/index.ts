import type { Package } from '../../src/cli/command.ts';

export default {
  commands: {
    update: async () => (await import('./commands/update.ts')).update,
    publish: async () => (await import('./commands/publish.ts')).publish,
    kit: async () => (await import('./commands/kit.ts')).kit,
  },
  help: { instructors: [['publish, kit', 'write a copy without solutions; build an offline kit']] },
  checkRepository: async (root) => (await import('./git/repository-state.ts')).checkRepository(root),
  watch: async () => (await import('./watch/extension.ts')).extension,
} satisfies Package;
