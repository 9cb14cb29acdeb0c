// @ts-check
// A member's watchdog thread. It reports the stack when step code blocks the main thread, which cannot do so itself. It
// measures CPU time, so that a busy machine is not mistaken for an infinite loop.
const { writeSync } = require('node:fs');
const { workerData } = require('node:worker_threads');

/** @type {{ life: Int32Array, patience: Int32Array, reportTo: number }} */
const { life, patience, reportTo } = workerData;
const POLL_MS = 100;

/** The inspector interrupts the main thread. An error created there captures its source-mapped stack. */
function reportStack() {
  const session = new (require('node:inspector').Session)();
  session.connectToMainThread();
  session.post('Runtime.evaluate', { expression: 'new Error().stack' }, (_, answer) => {
    writeSync(reportTo, `${String(answer?.result.value).replaceAll('\n', ' ')}\n`);
  });
}

let last = { sign: -1, cpu: 0 };
setInterval(() => {
  const { user, system } = process.cpuUsage();
  const cpu = (user + system) / 1_000;
  const sign = Atomics.load(life, 0);
  if (sign !== last.sign) last = { sign, cpu };
  else if (cpu - last.cpu > Atomics.load(patience, 0)) {
    reportStack();
    last = { sign, cpu: Infinity };
  }
}, POLL_MS);
