import type { Package } from '../../src/cli/command.ts';

export default {
  commands: {
    'hand-in': async () => (await import('./commands/hand-in.ts')).handIn,
    check: async () => (await import('./commands/check.ts')).check,
    grade: async () => (await import('./commands/grade.ts')).grade,
  },
  help: {
    learners: [['hand-in ann', 'test your steps and create ann.zip to submit']],
    instructors: [['check, grade', "test the course or a learner's work; grade submissions"]],
  },
  secondOpinion: async (code) => (await import('./hand-in/sandbox-check.ts')).createSandboxCheck(code),
  unpackSubmission: async (zip, folder) => (await import('./submissions/unpack.ts')).unpackSubmission(zip, folder),
} satisfies Package;
