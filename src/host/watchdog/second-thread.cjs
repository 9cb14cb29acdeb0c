// The second thread of a process that runs somebody's code: it judges by the processor time that the
// process has used, whatever the first thread does. See watch.ts.
const { writeSync } = require('node:fs');
const { Session } = require('node:inspector');
const { workerData } = require('node:worker_threads');

const { words, WORD, turn, reportTo, isDebugged } = workerData;

const EVERY = 50;
/** So much later than a guarded piece should have ended by itself, in milliseconds of the processor. */
const GRACE = 500;
/** So many turns of the event loop without a result, and code waits for what never comes. */
const MOST_TURNS = 50;
/** So many looks in a row in which the process wanted next to nothing of the processor, and it waits in the middle of a call. */
const MOST_LOOKS = 200;
/** In milliseconds, a hundredth of what those looks last: more than they cost, less than a busy machine gives to who wants it. */
const NEXT_TO_NOTHING = 100;
const LOOKS_A_REPORT = 10;
/** What one call may take, in milliseconds. The garbage of the whole run may be collected in the middle of it. */
const [FOR_A_CALL, FOR_A_GIGABYTE] = [3000, 8000];

const session = new Session();
session.connectToMainThread();

let guard = { id: 0, cpu: 0 };
let call = { number: 0, cpu: 0 };
let life;
/** Since when the process may want next to nothing. */
let calm;
let looks = 0;
/** What the looks alone have cost while the process stood still, as at a breakpoint or after Ctrl-S. */
const standing = { since: 0, cost: 0 };

setInterval(look, EVERY);

function look() {
  const { user, system } = process.cpuUsage();
  const cpu = (user + system) / 1000;
  if (++looks % MOST_LOOKS === 0) {
    if (cpu - standing.since < NEXT_TO_NOTHING) standing.cost += cpu - standing.since;
    standing.since = cpu;
  }
  endGuarded(cpu - standing.cost);
  if (reportTo === undefined) return;
  if (looks % LOOKS_A_REPORT === 0) report({ cpu, idle: read('turns') * turn, isDebugged });
  judge(cpu);
}

/** Whoever changes the number first has it: the first thread, which has come back, or this one, which ends it. */
function endGuarded(cpu) {
  const id = read('guard');
  const number = read('calls');
  if (id !== guard.id || number !== call.number) call = { number, cpu };
  if (id !== guard.id) guard = { id, cpu };
  const limit = id > 0 ? limitPassed(cpu) : undefined;
  if (limit === undefined || Atomics.compareExchange(words, WORD.guard, id, -id) !== id) return;
  Atomics.store(words, WORD.limit, limit);
  session.post('Runtime.terminateExecution');
}

/** The limit that the guarded piece is past, if any: its own, or that of one call. */
function limitPassed(cpu) {
  if (cpu - guard.cpu > read('limit')) return read('limit');
  if (call.number === 0 || cpu - call.cpu <= FOR_A_CALL) return undefined;
  const limit = FOR_A_CALL + FOR_A_GIGABYTE * Math.round(process.memoryUsage.rss() / 2 ** 30);
  return cpu - call.cpu > limit ? limit : undefined;
}

/** What cannot be ended from here is told to the parent, once for each stretch without a sign of life. */
function judge(cpu) {
  const now = read('life');
  if (now !== life?.now) {
    life = { now, cpu: cpu - standing.cost, turns: read('turns'), printed: read('printed'), told: false };
    calm = { cpu, looks };
  }
  if (life.told) return;
  const patience = read('patience');
  if (cpu - standing.cost - life.cpu > patience + GRACE) tell('endless', patience);
  else if (read('theirs') === 1 && waits(cpu)) tell('waits', patience);
}

function waits(cpu) {
  if (read('turns') - life.turns >= MOST_TURNS) return true;
  // Code may stand at a breakpoint for as long as somebody likes.
  if (isDebugged) return false;
  // A look costs something, too: what all of them come to says nothing, what these do does.
  if (cpu - calm.cpu >= NEXT_TO_NOTHING) calm = { cpu, looks };
  return looks - calm.looks >= MOST_LOOKS;
}

function tell(verdict, patience) {
  life.told = true;
  report({ verdict, patience, printed: read('printed') - life.printed });
}

/** Where nobody is left to hear it, there is nobody left to end this process either. */
function report(what) {
  try {
    writeSync(reportTo, `${JSON.stringify(what)}\n`);
  } catch (error) {
    if (error.code !== 'EAGAIN') process.kill(process.pid, 'SIGKILL');
  }
}

function read(word) {
  return Atomics.load(words, WORD[word]);
}
