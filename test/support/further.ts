import { FURTHER } from '../../src/runner/tests/outcome.ts';
import { declarations, standaloneCheck } from './checks.ts';
import { test } from './step-test.ts';

/** A test of a bonus task. Among checks, it waits for the specification as they do. */
export function further(title: string, body: () => void): void {
  const { pending } = declarations();
  const isAmongChecks = pending.length > 0 && pending.every((check) => check.title !== FURTHER + title);
  if (isAmongChecks) standaloneCheck(FURTHER + title, body);
  else test(FURTHER + title, body);
}
