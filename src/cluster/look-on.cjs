// @ts-check
// The second thread of a member: when somebody's code does not come back, it says where that code is. Only another
// thread can, for the first one hears nothing any more. It counts the processor time of the process: a busy machine
// makes nobody's code endless.
const { writeSync } = require('node:fs');
const { workerData } = require('node:worker_threads');

/** @type {{ life: Int32Array, patience: Int32Array, reportTo: number }} */
const { life, patience, reportTo } = workerData;
const EVERY = 100;

/** The inspector interrupts the first thread. An error that is made there has its stack, with the source's lines. */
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
}, EVERY);
