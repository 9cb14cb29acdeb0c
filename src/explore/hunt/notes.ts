/** The notes in a node's column: what happens inside it. */
import { factOf, incarnationOf, memberIn } from '../../view/sequence/talk.ts';
import { backFrom, heardIn, isSame, roundOf, sendsOf, timersOf, type Moment } from './moment.ts';
import { SUSPICION } from './invariants/suspicion.ts';
import { probesIn } from './invariants/probe.ts';

/** What a node believes otherwise than before. */
export function changesIn({ node, event, before, view }: Moment): string[] {
  const old = before!.view;
  const learned = [...view.known.values()].filter(
    (update) => memberIn(update.key) === undefined && !isSame(update, old.known.get(update.key)),
  );
  const cooled = [...old.hot].filter((key) => memberIn(key) === undefined && view.known.has(key) && !view.hot.has(key));
  const warmed = [...view.hot].filter((key) => !old.hot.has(key) && isSame(view.known.get(key), old.known.get(key)));
  const self = view.known.get(`member/${node}`);
  const members = new Set([...old.beliefs.keys(), ...view.beliefs.keys()]);
  return [
    ...(event.type === 'write' ? [] : learned.map(factOf)),
    ...[...old.known.keys()].filter((key) => !view.known.has(key)).map((key) => `forgets ${key}`),
    ...cooled.map((key) => `${key} has cooled`),
    ...warmed.map((key) => `${key} is hot again`),
    ...(self === undefined || isSame(self, old.known.get(self.key))
      ? []
      : [self.value === 'alive' ? `my incarnation is ${incarnationOf(self.version)}` : `I am ${self.value}`]),
    ...[...members]
      .filter((peer) => old.beliefs.get(peer) !== view.beliefs.get(peer))
      .map((peer) => `${peer} is ${view.beliefs.get(peer) ?? 'alive'}`),
  ];
}

/** A mistake may be that nothing happens. No arrow shows that, so a note says it. */
export function omissions(moment: Moment, showsSent: boolean): string[] {
  const { event, view } = moment;
  if (showsSent) return sendsOf(moment).length === 0 ? ['sends nothing'] : [];
  if (changesIn(moment).length > 0) return [];
  const answered = event.type === 'message' ? event.message.key : undefined;
  if (answered !== undefined && view.hot.has(answered)) return [`${answered} stays hot`];
  return heardIn(moment).flatMap((update) => {
    const known = view.known.get(update.key);
    if (known === undefined) return [`drops ${factOf(update)}`];
    return isSame(known, update) ? [] : [`keeps ${factOf(known)}`];
  });
}

/** The timer of a suspicion names the suspect. Any other is known by the ping that left with it. */
export function timerWords(timer: string, moment: Moment): string {
  const [, member, version] = SUSPICION.exec(timer) ?? [];
  if (member !== undefined) {
    const isOld = moment.before!.view.known.get(`member/${member}`)?.version !== Number(version);
    return isOld ? `old timer for ${member}` : `timeout for ${member}`;
  }
  const past = [...backFrom(moment.before)];
  const set = past.find((each) => timersOf(each).some(({ id }) => id === timer));
  const [probe] = set === undefined ? [] : probesIn(set);
  if (probe === undefined) return 'a timer fires';
  return set === roundOf(moment) ? `timer: ping to ${probe.target}` : `timer: old ping to ${probe.target}`;
}
