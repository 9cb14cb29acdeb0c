// @ts-check
// One update asks git the same questions hundreds of times, and each takes a process, which is slow on Windows.

/** These read only refs, objects and settings. */
const QUERY = /^(rev-parse|rev-list|merge-base|for-each-ref|ls-tree|diff-tree|cat-file|show|var) /;
/** So do these, but their commands have other forms that write. */
const READING_FORM = /^(reflog show |config --get-regexp |symbolic-ref --quiet \S+$)/;
/** These change no ref or setting. They read the index or the files, or only add objects. */
const HARMLESS = /^(ls-files|write-tree|hash-object|read-tree|update-index) /;

/** @type {Map<string, { output: Buffer } | { error: unknown }> | undefined} */
let answers;

/**
 * Remembers git's answers while `work` runs, until it runs a command that may change them. It must be synchronous.
 * @template T
 * @param {() => T} work
 */
export function withGitCache(work) {
  if (answers !== undefined) return work();
  answers = new Map();
  try {
    return work();
  } finally {
    answers = undefined;
  }
}

/**
 * Runs a git command, unless {@link withGitCache} knows its answer.
 * @param {string} root
 * @param {readonly string[]} args
 * @param {() => Buffer} run
 */
export function throughCache(root, args, run) {
  const command = args.join(' ');
  if (answers === undefined || HARMLESS.test(`${command} `)) return run();
  if (!QUERY.test(command) && !READING_FORM.test(command)) {
    answers.clear();
    return run();
  }
  const key = [root, ...args].join('\0');
  const answer = answers.get(key) ?? attempt(run);
  answers.set(key, answer);
  if ('error' in answer) throw answer.error;
  return answer.output;
}

/** @param {() => Buffer} run */
function attempt(run) {
  try {
    return { output: run() };
  } catch (error) {
    return { error };
  }
}
