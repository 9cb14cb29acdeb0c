/**
 * Did a process that we have not stopped probably end for lack of memory? Node aborts at its own limit. If the machine
 * runs out first, Node crashes, or Linux kills it.
 */
export function isOutOfMemory(ending: string): boolean {
  return ['SIGABRT', 'exit code 134', 'SIGTRAP', 'SIGSEGV', 'SIGKILL'].includes(ending);
}
