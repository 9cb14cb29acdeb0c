import type { Package } from '../../src/cli/command.ts';

export default {
  commands: {
    hunt: async () => (await import('./commands/hunt.ts')).hunt,
    liar: async () => (await import('./commands/liar.ts')).liar,
    lab: async () => (await import('./commands/lab.ts')).lab,
    scorecard: async () => (await import('./commands/scorecard.ts')).scorecard,
  },
  help: {
    learners: [
      ['hunt 4, liar 4', 'search your step 4 for bugs, or diagnose one that we hid'],
      ['lab, scorecard', 'compare with published results; measure your step 9'],
    ],
  },
  watch: async () => (await import('./watch/extension.ts')).extension,
} satisfies Package;
