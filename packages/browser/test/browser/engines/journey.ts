/** Edit, fail, fix, simulate, reload. Arguments: firefox or webkit, the page's URL, and an empty folder. */
import assert from 'node:assert/strict';
import { eventually, startFirefox, startWebKit } from './drivers.ts';

const [engine, url, home] = process.argv.slice(2);
const driver = await (engine === 'firefox' ? startFirefox : startWebKit)(home!);
const run = (script: string, ...args: string[]) => driver('ExecuteScript', { script, args });
const click = (selector: string) => run('document.querySelector(arguments[0]).click()', selector);

function expectText(selector: string, expected: string): Promise<string> {
  return eventually(async () => {
    const text = String(await run('return document.querySelector(arguments[0]).textContent', selector));
    assert.ok(text.includes(expected), `${selector} should contain "${expected}": ${text}`);
    return text;
  });
}

async function type(text: string): Promise<void> {
  const actions = text.split('').flatMap((value) => [
    { type: 'keyDown', value },
    { type: 'keyUp', value },
  ]);
  await driver('PerformActions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
}

await driver('Navigate', { url: `${url}#1` });
const [line] = /\d+/.exec(await expectText('#tests .primary', 'Go to line'))!;
await run('document.body.dataset.errors = ""; onerror = (message) => { document.body.dataset.errors += message; }');
await click('#tests .primary');
await type('return members.no.such;');
await expectText('#tests', 'TypeError');
await expectText('#tests', `select-peers.ts:${line}`);
await click('[data-panel=simulation]');
await expectText('#simulation .notice', `select-peers.ts:${line}`);

await click('#tests .failure .link');
await run(
  'document.execCommand("insertText", false, arguments[0])',
  'const rest = members.filter((id) => id !== self); const length = Math.min(fanout, rest.length); ' +
    'return Array.from({ length }, () => rest.splice(random.int(rest.length), 1)[0]!); // ',
);
await expectText('#tests', 'Step 1 is done');

// This code leaves nothing behind, so one worker serves every edit.
await run('document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { key: "End", ctrlKey: true }))');
const workers = new Set<string>();
for (const edit of [1, 2, 3]) {
  // A worker is known by its first edit. The check for changed globals ignores the workshop's own symbols.
  const log = `console.log('edit ${edit} in', (globalThis[Symbol.for('rumor-has-it:first-edit')] ??= ${edit}));`;
  await run('document.execCommand("insertText", false, arguments[0])', log);
  const printed = await expectText('#tests', `edit ${edit} in`);
  workers.add(/[\d.]+/.exec(printed.split(`edit ${edit} in`).at(-1)!)![0]);
}
assert.equal(workers.size, 1);

// Each switch is recorded in the history entry, which WebKit allows only 100 times in a row.
await run(`for (let i = 0; i < 60; i++) {
  for (const name of ['lesson', 'simulation']) document.querySelector('[data-panel=' + name + ']').click();
}`);
await expectText('#simulation .author', 'Your code');
await expectText('#simulation .round', 'of 20');
assert.equal(await run('return document.body.dataset.errors'), '');
await eventually(async () => assert.equal(await run('return history.state.side'), 'simulation'));

await driver('Refresh');
await eventually(async () => assert.equal(await run('return "errors" in document.body.dataset'), false));
await expectText('#tests', 'Step 1 is done');
await expectText('#simulation .round', 'of 20');

// A link opens its run, even though WebKit keeps the state of the history entry that it replaces.
await click('[data-panel=lesson]');
await run('location.replace("#2?play=2")');
await expectText('#filename', '02-push');
assert.equal(await run('return document.querySelector("#simulation").offsetParent === null'), false);

// The whole tour, of which only the first screen has to move.
await run('document.body.dataset.errors = ""; onerror = (message) => { document.body.dataset.errors += message; }');
await run('location.assign("#1?watch")');
const screens = Number((await expectText('#tour-count', '1 of ')).split(' ').at(-1));
await run('matchMedia = () => ({ matches: true })');
for (let number = 1; number <= screens; number++) {
  await expectText('#tour[data-state=ended] #tour-count', `${number} of `);
  // The first press shows the attack, the race or the decision that the reader has skipped.
  const isAttack = await run('return document.querySelector("#tour-guesses").textContent.includes("Crash")');
  const isRace = await run('return document.querySelector("#tour-text").textContent.includes("its price")');
  const isDecision = await run('return document.querySelector("#tour .decision") !== null');
  if (isAttack || isRace || isDecision) await click('#tour-next');
  if (isAttack) await expectText('#tour[data-state=ended] #tour-outcome', 'still reached');
  if (isRace) await expectText('#tour .narration', 'is lost');
  if (isDecision) await expectText('#tour-verdict', 'This meets the goals');
  if (number < screens) await click('#tour-next');
}
assert.equal(await run('return document.body.dataset.errors'), '');
console.log('The journey is complete.');
process.exit(0);
