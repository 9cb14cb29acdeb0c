import { plural } from '../../../terminal/line.ts';
import { incarnationOf, memberIn } from '../../../view/sequence/talk.ts';
import { heardIn, timersOf, type Given, type Moment } from '../moment.ts';
import { beliefIn, wrongBelief } from './last-writer-wins.ts';
import { openProbe } from './probe.ts';
import type { Broken, Promised } from './invariant.ts';
import { nodes } from './words.ts';

export const accuses: Promised = {
  sentence: 'A peer is suspected or declared dead exactly when it fails a probe or does not refute in time.',
  since: 5,
  isAboutTalk: false,
  broken: (now, given, step) =>
    (step === 5 ? wrongVerdict(now) : (wrongStatement(now) ?? wrongTimer(now, given))) ??
    (heardIn(now).length === 0 ? wrongBelief(now) : undefined),
};

/** In step 05, the silent are dead at once. */
function wrongVerdict(now: Moment): Broken | undefined {
  const silent = now.event.type === 'round' ? openProbe(now.before)?.target : undefined;
  const told = new Set(heardIn(now).map(({ key }) => memberIn(key)));
  for (const member of new Set([
    ...now.view.beliefs.keys(),
    ...now.before!.view.beliefs.keys(),
    ...(silent === undefined ? [] : [silent]),
  ])) {
    if (told.has(member)) continue;
    const [did, before] = [beliefIn(now.view, member), beliefIn(now.before!.view, member)];
    const right = member === silent ? 'dead' : before;
    const why = member === silent ? ': no ack matched the seq of the last ping' : '';
    if (did !== right) return { did: `considers node ${member} ${did}`, right: `${right}${why}` };
  }
  if (silent === undefined || now.view.known.has(`dead/${silent}`)) return undefined;
  return { did: `declares node ${silent} dead but writes no update`, right: 'a membership update' };
}

const STATES = ['alive', 'suspect', 'dead'];
const ALIVE = 1;

/** From step 06 on, the silent are suspect, and dead if they have not denied when the time is up. */
function wrongStatement(now: Moment): Broken | undefined {
  const said = now.before!.view.known;
  const silent = now.event.type === 'round' ? openProbe(now.before)?.target : undefined;
  const judged = suspicionOf(now);
  for (const key of new Set([
    ...said.keys(),
    ...now.view.known.keys(),
    ...(silent === undefined ? [] : [`member/${silent}`]),
  ])) {
    const member = memberIn(key);
    if (member === undefined || member === now.node) continue;
    const heard = heardIn(now)
      .filter((update) => update.key === key)
      .map(({ version }) => version);
    let right = Math.max(said.get(key)?.version ?? ALIVE, ...heard);
    if (member === silent) right = Math.max(right, 3 * incarnationOf(right) + 2);
    if (member === judged?.member && right === judged.version) right++;
    const did = now.view.known.get(key)?.version ?? ALIVE;
    if (did !== right) return { did: `says that node ${member} is ${stateText(did)}`, right: stateText(right) };
  }
  return undefined;
}

function stateText(version: number): string {
  return `${STATES[(version - 1) % 3]} in incarnation ${incarnationOf(version)}`;
}

export const SUSPICION = /^suspect (\d+) (\d+)$/;

/** Whose time is up, and by which statement they were suspect. */
function suspicionOf({ event }: Moment): { member: number; version: number } | undefined {
  const [, member, version] = (event.type === 'timer' && SUSPICION.exec(event.id)) || [];
  // Who is dead already has nothing to fear from a timer.
  return member === undefined || STATES[(Number(version) - 1) % 3] !== 'suspect'
    ? undefined
    : { member: Number(member), version: Number(version) };
}

/** Whoever believes a suspicion waits for the denial. What a delta brought is waited for from the next event on. */
function wrongTimer(now: Moment, { suspicionTimeout }: Given): Broken | undefined {
  if (isDelta(now)) return undefined;
  const since = isDelta(now.before!) ? [now, now.before!] : [now];
  const before = since.at(-1)!.before!.view.known;
  const suspects = [...now.view.known.values()].filter(
    ({ key, value, version }) =>
      value === 'suspect' && memberIn(key) !== now.node && before.get(key)?.version !== version,
  );
  const timers = since.flatMap(timersOf).filter(({ after }) => after === suspicionTimeout);
  // Who is silent once more may get another one.
  if (timers.length >= suspects.length) return undefined;
  const set = `${plural(timers.length, 'timer')} of ${suspicionTimeout} ms`;
  return {
    did: `suspects ${nodes(suspects.map(({ key }) => memberIn(key)!))}, and sets ${set}`,
    right: `one for each suspect: suspicionTimeout is ${suspicionTimeout}`,
  };
}

function isDelta({ event }: Moment): boolean {
  return event.type === 'message' && event.message.type === 'delta';
}
