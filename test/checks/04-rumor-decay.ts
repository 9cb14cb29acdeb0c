import type { NodeSetup, StoringNode, Update } from '../../src/gossip/types.ts';
import { Epidemic } from '../../src/sim/epidemic.ts';
import { defineScenario } from '../../src/sim/scenario.ts';
import { createNode, type Feedback } from '../../steps/04-rumor-decay/rumor-decay.ts';
import type { Push } from '../../steps/02-push/push.ts';
import { batchesOf } from '../support/batches.ts';
import { successBounds } from '../support/chernoff.ts';
import { manyUpdates } from '../support/large-values.ts';
import { medianRun, RUNS } from '../support/median-of-runs.ts';
import { oneNode, only, told, type OneNode } from '../support/one-node.ts';
import { replayOf } from '../support/run.ts';
import { seeded, seeds } from '../support/seed.ts';
import { numbered } from '../support/show.ts';
import { deferInputChanges, reportInputChanges } from '../support/guard-inputs.ts';
import { checkGaps } from '../support/gap-checks.ts';
import { RUMOR_CHECKS } from '../support/step-gap-checks.ts';
import { check, exercises, further, test } from '../support/checks.ts';
import { ensure, inSituation } from '../support/step-test.ts';
import { EventLog, checkSequences, type Choice } from '../support/event-sequences.ts';
import { messageText, updateText, versionText } from '../../src/host/node/notation.ts';
import { NO_EVENT } from '../support/test-input.ts';
import { brief } from '../../src/platform/text/brief.ts';

deferInputChanges();
checkGaps(() => start().node, RUMOR_CHECKS);

type Rumors = OneNode<Push | Feedback>;

const RED: Update = { key: 'color', value: 'red', version: 1, writer: 4 };
const LARGE: Update = { key: 'size', value: 'large', version: 1, writer: 4 };
const BLUE: Update = { ...RED, value: 'blue', version: 2 };
/** The same version as {@link RED} from a higher writer ID, so it wins the tie. */
const RIVAL: Update = { ...RED, value: 'blue', writer: 6 };

/** Rumors that differ only in their keys. */
const MANY: readonly Update[] = numbered(20).map((n) => ({ ...RED, key: `rumor ${n}` }));

const start = (changes: Partial<NodeSetup> = {}): Rumors => oneNode<Push | Feedback>(createNode, changes);

const pushOf = (...updates: Update[]): Push => ({ type: 'push', updates: updates.map((update) => ({ ...update })) });

function answer({ key, version, writer }: Update, news: boolean): Feedback {
  return { type: 'feedback', key, version, writer, news };
}

/** A node that has known `updates` for a while, and spreads them. */
function spreading(updates: readonly Update[], changes: Partial<NodeSetup> = {}): Rumors {
  const one = start(changes);
  for (const update of updates) one.write(update);
  one.round();
  return one;
}

/** Sends `times` feedback messages saying that the peer already had the update. */
function sendRedundantFeedback(one: Rumors, update: Update, times: number): void {
  for (let i = 0; i < times; i++) one.tell(1 + i, answer(update, false));
}

const contacts = (times: number): string => `${times} redundant ${times === 1 ? 'push' : 'pushes'}`;

const hot = ({ node }: Rumors): string => `${node.isHot('color') ? 'kept' : 'stopped'} spreading the rumor`;

/** The `news` flags of the feedback messages. */
const newsOf = (sent: ReturnType<Rumors['tell']>): string =>
  only('feedback', sent)
    .map(({ message }) => message.news)
    .join();

/** Otherwise, the shape of the message is the mistake, so a failure shows the literal object that it expected. */
const isWellFormed = (sent: ReturnType<Rumors['tell']>): boolean =>
  sent.every(({ message }) => Object.keys(message).sort().join() === 'key,news,type,version,writer');

/** The number of pushes that the node sends in each of the first rounds. */
const pushesIn = (rounds: number, one: Rumors): string =>
  numbered(rounds)
    .map(() => only('push', one.round()).length)
    .join(', ');

exercises('spread');

check('pushes a rumor every round while it is hot', () => {
  for (const fanout of [1, 3]) {
    const one = start({ fanout, k: 2 });
    one.write(RED);
    for (let round = 1; round <= 8; round++) {
      const sent = one.round();
      const pushes = only('push', sent).filter(({ message }) => message.updates.some(({ key }) => key === 'color'));
      ensure(pushes.length === fanout && sent.length === fanout, () => ({
        did: told(sent),
        expected: `${fanout === 1 ? 'one push' : `${fanout} pushes`} with the rumor, and nothing else`,
        because: one.node.isHot('color')
          ? 'the rumor is still hot, so `spread` must push it in every round'
          : 'the rumor cooled without a redundant push. What removed it from this.hot?',
      }));
    }
  }
});

check('sends all hot rumors in one message to each peer', () => {
  const rumors = MANY.slice(0, 4);
  const sent = only('push', spreading(rumors, { fanout: 2 }).round());
  const peers = new Set(sent.map(({ to }) => to)).size;
  const counts = sent.map(({ message }) => new Set(message.updates.map(({ key }) => key)).size);
  ensure(sent.length === 2 && peers === 2 && counts.every((count) => count === 4), () => ({
    given: ['it had four hot rumors', 'a round began'],
    did:
      `sent ${sent.length} messages to ${peers} peers, ` +
      `with ${[...new Set(counts)].join(' or ') || 'no'} of the rumors in each`,
    expected: '2 messages to 2 peers, with all four in each',
    because: 'the fanout limits your messages, however many rumors you have, so each message carries all hot updates',
  }));
  ensure(new Set(sent.flatMap(({ message }) => message.updates)).size === 8, {
    did: 'sent the same object to two peers',
    about: NO_EVENT,
    expected: 'a copy for each peer: push makes them',
    because: 'if one node changes a shared object, it changes for the other node too',
  });
  const many = manyUpdates();
  const count = only('push', spreading(many).round())[0]?.message.updates.length ?? 0;
  ensure(count === many.length, {
    given: [`it had ${many.length} hot rumors`, 'a round began'],
    did: `pushed ${count} of them`,
    about: NO_EVENT,
    expected: 'all of them, in one message',
    because: 'a rumor that is left out does not spread',
  });
});

exercises('hear');

function whyOtherFeedback(sent: Parameters<typeof isWellFormed>[0], sender: number): string {
  if (!isWellFormed(sent)) return 'a Feedback has exactly these fields: type, key, version, writer and news';
  const [only, ...others] = sent;
  return only?.to === sender && others.length === 0 && messageText(only.message) === messageText(answer(RED, false))
    ? 'an update is news while its rumor is fresh, and `rumorAbout` finds that rumor only after `learn`'
    : "feedback goes to the sender, repeats the update's key, version and writer, and says whether it was news";
}

check('replies news: true when an update is new', () => {
  // Node 4 is the update's writer.
  for (const from of [7, 4]) {
    const sent = start().tell(from, pushOf(RED));
    const { key, version, writer, news } = (sent[0]?.message ?? {}) as Partial<Feedback>;
    const right = key === 'color' && version === 1 && writer === 4 && news === true;
    ensure(sent.length === 1 && sent[0]!.to === from && sent[0]!.message.type === 'feedback' && right, () => ({
      given: `it held nothing, and node ${from} pushed ${updateText(RED)}`,
      did: told(sent),
      expected: `${isWellFormed(sent) ? messageText(answer(RED, true)) : brief(answer(RED, true))} to node ${from}`,
      because: whyOtherFeedback(sent, from),
    }));
  }
});

check('replies news: false when it has known the rumor for a round', () => {
  // Node 0 receives its own update from a peer.
  const own = { ...RED, writer: 0 };
  const sent = spreading([own]).tell(8, pushOf(own));
  ensure(newsOf(sent) === 'false', () => ({
    given: `it had held ${updateText(own)} for a round, and node 8 pushed the same`,
    did: told(sent),
    expected: 'one reply to node 8, with news: false',
    because: "the sender's rumor cools only if it learns that the push was redundant",
  }));
  const given = `it had held ${updateText(BLUE)} for a round, and node 7 pushed ${updateText(RED)}`;
  const replaced = tellStale(spreading([BLUE]), [RED], given);
  ensure(newsOf(replaced) !== 'true', () => ({
    given,
    did: told(replaced),
    expected: 'news: false',
    because: NOT_FRESH,
  }));
});

check('replies news: true to every sender in the round it learns a rumor', () => {
  const one = start();
  one.tell(7, pushOf(RED));
  for (const from of [8, 9]) {
    const sent = one.tell(from, pushOf(RED));
    ensure(newsOf(sent) === 'true', () => ({
      given: [`node 7 pushed ${updateText(RED)}`, `node ${from} pushed it in the same round`],
      did: told(sent),
      expected: `news: true for node ${from} too: go by what you knew when the round began`,
      because: 'you did not know the rumor when the round began, so both pushes were useful',
    }));
  }
});

/** Pushes updates to a node that may have no hot rumor for the first one. */
const tellStale = (one: Rumors, updates: readonly Update[], given: string | string[]): ReturnType<Rumors['tell']> =>
  inSituation(
    {
      given,
      expected: 'a reply with news: false, even if rumorAbout finds no hot rumor',
      because: 'a stale or cooled update is not news. Tell the sender, or it keeps pushing',
    },
    () => one.tell(7, pushOf(...updates)),
  );

const NOT_FRESH =
  'an update is news only while its rumor is fresh. If rumorAbout finds no rumor, ' +
  'the update is stale or has cooled';

check('replies to each update in a push, with the same key, version and writer', () => {
  // The newer version comes first. In the other order, both are new to code that learns one update at a time.
  const cases = [
    [LARGE, [LARGE, RED], RED],
    [BLUE, [RED], undefined],
    [BLUE, [BLUE, RED], undefined],
    [LARGE, [BLUE, RED], BLUE],
    [LARGE, [RIVAL, RED], RIVAL],
  ] as const;
  for (const [known, updates, news] of cases) {
    const given = `it held ${updateText(known)}, and received ${messageText(pushOf(...updates))}`;
    const answers = only('feedback', tellStale(spreading([known]), updates, given));
    const says = ({ message }: (typeof answers)[number]): string => `{${versionText(message)}, news: ${message.news}}`;
    const right = updates.map((update) => `{${versionText(update)}, news: ${update === news}}`);
    const isEchoed = updates.every((update) =>
      answers.some(({ message }) => versionText(message) === versionText(update)),
    );
    const claimsNews = answers.some(
      ({ message }) => message.news && (!news || versionText(message) !== versionText(news)),
    );
    ensure(answers.map(says).sort().join() === right.toSorted().join(), () => ({
      given,
      did: `replied ${answers.map(says).join(' and ') || 'nothing'}`,
      expected: right.join(' and '),
      rule: 'each update in a push gets its own feedback, which says news: true only if its rumor is fresh',
      because:
        isEchoed && claimsNews
          ? NOT_FRESH
          : 'each rumor cools independently, so the sender needs feedback on the exact update it sent',
    }));
  }
  const many = manyUpdates();
  const replies = only('feedback', start().tell(7, pushOf(...many))).length;
  ensure(replies === many.length, {
    given: `a push with ${many.length} updates`,
    did: `sent ${replies} replies`,
    about: NO_EVENT,
    expected: 'one reply for each update',
    because: 'a rumor that gets no feedback never cools',
  });
  for (const { updates, newest, text } of batchesOf('color')) {
    const receiver = start();
    const replies = only('feedback', receiver.tell(7, pushOf(...updates))).map(({ message }) => message);
    const held = receiver.node.read('color');
    const answered = replies.map((reply) => versionText(reply));
    const isAnswered = updates.every((update) => answered.includes(versionText(update)));
    ensure(held?.version === newest.version && held.writer === newest.writer && isAnswered, () => ({
      given: `one push with ${text}`,
      did: `then held ${updateText(held)}, and replied about ${answered.join(', ') || 'none of them'}`,
      expected: `to hold ${updateText(newest)}, and to reply to each update`,
      because: 'a push can hold several versions of a key, in any order. Pass them all to `learn`',
    }));
  }
});

exercises('losesInterest', 'judge');

check('cools a rumor after exactly k redundant pushes in a row', () => {
  for (const k of [1, 2, 5]) {
    // A node's own write cools like any other rumor.
    const rumor = { ...RED, writer: k === 5 ? 0 : RED.writer };
    const one = spreading([rumor], { k });
    for (let times = 1; times <= k; times++) {
      // One contact a round, as with fanout 1.
      one.round();
      sendRedundantFeedback(one, rumor, 1);
      ensure(one.node.isHot('color') === times < k, () => ({
        given: `${contacts(times)}${times === 1 ? '' : ', one per round'}`,
        did: hot(one),
        expected: times < k ? `still hot: that was ${times} of ${k}` : `cooled: that was ${times} of ${k}`,
        rule: 'a rumor cools after exactly k redundant pushes. Sooner misses more nodes, and later only adds traffic',
        because:
          times < k
            ? 'it cooled before k redundant pushes, so more nodes never hear it'
            : 'a rumor that stays hot after k redundant pushes only adds traffic',
      }));
    }
    const sent = one.round();
    ensure(sent.length === 0, () => ({
      given: ['its only rumor had cooled', 'a round began'],
      did: told(sent),
      gap: 'spread',
      expected: 'nothing sent',
      because: 'the point of this step is that the network goes quiet, so `spread` pushes only hot rumors',
    }));
  }
});

exercises('judge', 'losesInterest');

check('resets the counter after a useful push', () => {
  const one = spreading([RED], { k: 3 });
  const answers = [false, false, true, false, false, false];
  for (const [i, news] of answers.entries()) {
    one.tell(2, answer(RED, news));
    const isLast = i === answers.length - 1;
    ensure(one.node.isHot('color') !== isLast, () => ({
      given: `feedback with news: ${answers.slice(0, i + 1).join(', ')}`,
      did: hot(one),
      expected: isLast ? 'cooled: three in a row' : 'still hot: a useful push resets the counter to 0',
      rule: 'a useful push resets the count to 0, so it takes k more redundant pushes in a row to cool the rumor',
      because: isLast
        ? 'every reply with news: false counts, even if several come from one peer in one round'
        : 'it stopped before k replies in a row had news: false. What is your counter after each reply?',
    }));
  }
});

check('keeps a cooled update, and replies news: false to it', () => {
  const one = spreading([RED], { k: 2 });
  sendRedundantFeedback(one, RED, 2);
  const known = one.node.read('color');
  ensure(known?.value === 'red', () => ({
    given: `it held ${updateText(RED)}, and that rumor cooled`,
    did: `then held ${updateText(known)}`,
    expected: `to keep ${updateText(RED)}`,
    because: 'when a rumor cools, the node stops spreading the update but still stores it',
  }));
  const given = [`${updateText(RED)} had cooled`, 'node 7 pushed it'];
  const sent = tellStale(one, [RED], given);
  ensure(newsOf(sent) === 'false' && !one.node.isHot('color'), () => ({
    given,
    did: `${told(sent)}, and ${one.node.isHot('color') ? 'made it hot again' : 'left it cooled'}`,
    gap: 'hear',
    expected: 'one reply to node 7, with news: false, and the rumor stays cooled',
    because: 'a cooled rumor is still known. If it became hot again, the gossip would never stop',
  }));
});

/** Delivers feedback for an update that is not hot. */
const tellLate = (one: Rumors, about: Update, news: boolean, given: string | string[]): ReturnType<Rumors['tell']> =>
  inSituation(
    {
      given,
      expected: 'no change: if rumorAbout finds no rumor, ignore the feedback',
      because: 'feedback can arrive late or twice, after the rumor has cooled or been replaced',
    },
    () => one.tell(2, answer(about, news)),
  );

check('ignores feedback for a rumor that is not hot', () => {
  for (const [now, about] of [
    [LARGE, RED],
    [BLUE, RED],
    [RIVAL, RED],
  ] as const) {
    const one = spreading([now], { k: 1 });
    const given = `it was spreading ${updateText(now)}, and received ${messageText(answer(about, false))}`;
    tellLate(one, about, false, given);
    ensure(one.node.isHot(now.key), {
      given,
      did: `stopped spreading ${updateText(now)}`,
      expected: 'still hot: that feedback is about another update',
      because: 'feedback counts only for the rumor with the same key, version and writer, which may have been replaced',
    });
  }
  const cooled = spreading([RED], { k: 1 });
  sendRedundantFeedback(cooled, RED, 1);
  const given = [`${updateText(RED)} had cooled`, `it received ${messageText(answer(RED, true))}`];
  tellLate(cooled, RED, true, given);
  ensure(!cooled.node.isHot('color'), {
    given,
    did: 'made the rumor hot again',
    expected: 'the rumor stays cooled: if rumorAbout finds no rumor, ignore the feedback',
    because: 'late feedback says nothing about the current round',
  });
});

check('cools each rumor independently', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((key) => ({ ...RED, key })) as [Update, Update, Update];
  const one = spreading([a, b, c], { k: 2 });
  for (const rumor of [a, c, b]) sendRedundantFeedback(one, rumor, 1);
  one.tell(5, answer(c, true));
  sendRedundantFeedback(one, b, 1);
  const left = only('push', one.round()).flatMap(({ message }) => message.updates.map(({ key }) => `'${key}'`));
  ensure(left.sort().join() === "'a','c'", () => ({
    given: ["key 'a' had one redundant push, 'b' two, and 'c' one followed by a useful one", 'a round began'],
    did: `pushed ${left.join(' and ') || 'nothing'}`,
    expected: "'a' and 'c': only 'b' has had two in a row",
    because: 'one rumor may be old news while others are just starting to spread',
  }));
  sendRedundantFeedback(one, a, 1);
  ensure(!one.node.isHot('a'), {
    given: "key 'a' had two redundant pushes, and in between, 'b' cooled and 'c' was news",
    did: "kept spreading 'a'",
    expected: "'a' cooled: it has had two in a row",
    because: 'each rumor has its own counter',
  });
});

/** A node under test, and its expected state for one key. */
interface Model {
  readonly story: EventLog;
  readonly one: Rumors;
  readonly k: number;
  readonly fanout: number;
  readonly peers: number;
  known?: Update | undefined;
  /** Whether the node has also received a second key, which never cools. */
  hasOther?: boolean;
  fresh: boolean;
  unnecessary: number;
}

/** Oldest first. The node wrote the last one itself, then lost it in a restart. */
const VERSIONS: readonly Update[] = [RED, RIVAL, { ...BLUE, value: '', writer: 0 }];

const isHot = ({ known, unnecessary, k }: Model): boolean => known !== undefined && unnecessary < k;

function begin(choice: Choice): Model {
  const [k, fanout, peers] = [1 + choice.int(3), 1 + choice.int(2), choice.of([3, 1, 3, 1, 0])];
  const one = start({ k, fanout, members: numbered(peers + 1) });
  return { story: new EventLog(), one, k, fanout, peers, fresh: false, unnecessary: 0 };
}

function ensureHotness(model: Model): void {
  const { story, one, known, unnecessary } = model;
  story.ensure(one.node.isHot('color') === isHot(model), () => ({
    did: `treated the rumor as ${isHot(model) ? 'cooled' : 'hot'}`,
    expected:
      `${isHot(model) ? 'hot' : 'cooled'}: ` + `${updateText(known ?? RED)} has had ${contacts(unnecessary)} in a row`,
    because: 'only feedback for this exact update counts, and only a newer update makes the key hot again',
  }));
}

function getsPush(model: Model, choice: Choice): void {
  const update = choice.of(VERSIONS);
  const from = choice.of([1, 1, 9]);
  // As a separate event, this would rarely fall between two pushes in one round.
  if (choice.int(4) === 3) getsOtherKey(model);
  const sender = from > model.peers ? `${from} (not in setup.members)` : from;
  model.story.happens(() => `node ${sender} pushed ${updateText(update)}`);
  if (model.known === undefined || VERSIONS.indexOf(update) > VERSIONS.indexOf(model.known)) {
    [model.known, model.fresh, model.unnecessary] = [update, true, 0];
  }
  const sent = model.one.tell(from, pushOf(update));
  const news = update === model.known && model.fresh;
  model.story.ensure(newsOf(sent) === String(news), () => ({
    did: told(sent),
    gap: 'hear',
    expected: `one reply, with news: ${news}`,
    because:
      sent.length === 0
        ? 'every sender needs feedback, or its rumor never cools. Why did this one get none?'
        : 'any update is news for the whole round in which you learn it, unless you know a newer one',
  }));
  ensureHotness(model);
}

function getsOtherKey(model: Model): void {
  model.story.happens(() => `node 1 pushed ${updateText(LARGE)}`);
  model.hasOther = true;
  model.one.tell(1, pushOf(LARGE));
}

function forgets(model: Model): void {
  const node = model.one.node as Partial<StoringNode<Push | Feedback>>;
  // Forget only cooled rumors, so that no counter is cut short. Older starters may have no `forget`.
  if (isHot(model) || node.forget === undefined) return;
  model.story.happens(() => "forget('color') removed the key, as step 07 will do");
  node.forget('color');
  model.known = undefined;
}

function getsFeedback(model: Model, choice: Choice): void {
  if (model.known === undefined || model.peers === 0) return;
  // Feedback can only follow a push.
  if (model.fresh) playsRound(model);
  const about = choice.of([model.known, ...VERSIONS.slice(0, VERSIONS.indexOf(model.known))]);
  const news = choice.of([false, false, true]);
  model.story.happens(() => `${messageText(answer(about, news))} arrived`);
  if (about === model.known && isHot(model)) model.unnecessary = news ? 0 : model.unnecessary + 1;
  model.one.tell(1, answer(about, news));
  ensureHotness(model);
}

function playsRound(model: Model): void {
  model.story.happens(() => 'a round began');
  model.fresh = false;
  const calls = only('push', model.one.round()).filter(
    ({ message }) => model.hasOther !== true || message.updates.some(({ key }) => key === 'color'),
  ).length;
  const right = isHot(model) ? Math.min(model.fanout, model.peers) : 0;
  model.story.ensure(calls === right, () => ({
    did: `pushed the rumor to ${calls} of its ${model.peers} peers`,
    gap: 'spread',
    expected: `${right} of them: ${isHot(model) ? 'the rumor is still hot' : 'the rumor is not hot'}`,
    because: 'send a rumor with the full fanout until it has cooled, then stop',
  }));
  ensureHotness(model);
}

exercises('judge', 'hear', 'spread', 'losesInterest');

check('handles a random mix of pushes, feedback and rounds', () => {
  const usual = [getsPush, getsFeedback, getsFeedback, getsFeedback, playsRound];
  checkSequences({ count: 60, length: 20, begin, events: [...usual, ...usual, getsPush, forgets] });
});

exercises('losesInterest', 'judge', 'hear', 'spread');

check('matches the residue and traffic in the 1987 paper', () => {
  const runs = seeds(RUNS).map((seed) => {
    const scenario = defineScenario({ nodes: 100, rounds: 100, k: 1, seed });
    const epidemic = new Epidemic(scenario, createNode);
    epidemic.simulation.run(() => epidemic.isOver);
    return { scenario, ...epidemic.outcome };
  });
  // Demers et al. 1987, Table 1, and the 0.1 % and the 99.9 % quantile of 30,000 runs of the solution.
  const figures = [
    ['residue', 'of the nodes never heard the rumor', 0.18, 0.05, 0.36],
    ['traffic', 'pushes were sent per node', 1.7, 1.33, 2.03],
  ] as const;
  for (const [figure, what, published, least, max] of figures) {
    const median = medianRun(runs, (each) => each[figure]);
    ensure(median[figure] >= least && median[figure] <= max, () => ({
      given: `the median of ${RUNS} runs with 100 nodes`,
      did: `${median[figure]} ${what}`,
      expected: `about ${published}; ${least} to ${max} is normal variation`,
      because: 'this figure depends on which pushes count as useful, and how many redundant ones cool a rumor',
      replay: () => replayOf(4, median.scenario, { round: median.rounds }),
    }));
  }
});

check('leaves its inputs unchanged in all of the tests above', () => {
  start().round();
  reportInputChanges();
});

/** Lets `play` toss a coin for each of many rumors, 1,000 times in all, and counts how many of them have cooled. */
function toss(changes: Partial<NodeSetup>, probability: number, when: string, play: (one: Rumors) => void): void {
  let lost = 0;
  for (const n of numbered(50)) {
    const one = start({ random: seeded(n), ...changes });
    for (const rumor of MANY) one.write(rumor);
    play(one);
    lost += MANY.filter(({ key }) => !one.node.isHot(key)).length;
  }
  const [least, max] = successBounds(1000, probability);
  ensure(lost >= least && lost <= max, () => ({
    given: `1000 trials`,
    did: `cooled the rumor in ${lost} of them ${when}`,
    expected: `about ${1000 * probability} times; ${Math.ceil(least)} to ${Math.floor(max)} is normal variation`,
    because: 'flip the coin once per redundant push; it cools the rumor with probability 1/k',
  }));
}

check('bonus: feedback-coin: only a redundant push cools the rumor, with probability 1/k', () => {
  for (const k of [2, 4]) {
    toss({ decay: 'feedback-coin', k }, 1 / k, 'after one useful push and one redundant push', (one) => {
      one.round();
      for (const rumor of MANY) for (const news of [true, false]) one.tell(3, answer(rumor, news));
    });
  }
});

exercises('hear', 'judge');

for (const decay of ['blind-counter', 'blind-coin'] as const) {
  check(`bonus: ${decay}: sends no feedback and ignores any it receives`, () => {
    const one = start({ decay, k: 1 });
    const sent = one.tell(7, pushOf(RED));
    ensure(sent.length === 0, () => ({
      did: told(sent),
      expected: 'nothing sent: blind means no feedback',
      because: 'replying to every push doubles the traffic, which this variant avoids',
    }));
    sendRedundantFeedback(one, RED, 1);
    ensure(one.node.isHot('color'), {
      did: hot(one),
      expected: 'still hot: it has not been pushed yet',
      because: 'each push is counted when it is sent, so feedback would count it twice',
    });
  });
}

exercises('spread', 'losesInterest');

check('bonus: blind-counter: cools a rumor after k pushes, useful or not', () => {
  const cases = [
    [{ k: 1 }, '1, 0, 0, 0, 0', 'one push'],
    [{ k: 3 }, '1, 1, 1, 0, 0', 'three pushes, one per round'],
    [{ k: 4, fanout: 2 }, '2, 2, 0, 0, 0', 'four pushes, two per round'],
    [{ k: 4, fanout: 2, members: [0, 1] }, '1, 1, 1, 1, 0', 'four pushes, all to the only peer'],
  ] as const;
  for (const [changes, expected, why] of cases) {
    const one = start({ decay: 'blind-counter', ...changes });
    one.write(RED);
    const sent = pushesIn(5, one);
    ensure(sent === expected, {
      did: `sent ${sent} pushes in rounds 1 to 5`,
      expected: `${expected}: ${why}`,
      because: sent.startsWith('0')
        ? 'send the rumor first, then count the push'
        : 'k counts the pushes you actually sent, not rounds or the fanout',
    });
  }
});

check('bonus: blind-counter: lets several rumors cool in the same round', () => {
  const rumors = MANY.slice(0, 4);
  const one = spreading(rumors, { decay: 'blind-counter', k: 1 });
  const left = rumors.filter(({ key }) => one.node.isHot(key));
  ensure(left.length === 0, {
    given: 'four rumors that it has pushed once',
    did: `kept spreading ${left.length} of them`,
    expected: 'all four cooled',
    because: 'a blind push counts for every rumor in it, so several can cool at once',
  });
});

check('bonus: blind-coin: every push cools the rumor with probability 1/k', () => {
  const one = start({ decay: 'blind-coin', k: 1 });
  one.write(RED);
  const sent = pushesIn(3, one);
  ensure(sent === '1, 0, 0', {
    did: `sent ${sent} pushes in rounds 1 to 3`,
    expected: '1, 0, 0: with probability 1/1 the first push is the last',
    because: 'send the rumor first, then flip the coin',
  });
  // A rumor survives two tosses of a coin with probability 1/4.
  toss({ decay: 'blind-coin', k: 2, fanout: 2 }, 3 / 4, 'after a round with two pushes', (one) => one.round());
});

// ---- An instructor's tests without an example go below. These names are kept for them.
export { further, test };
export const RUMOR: Update = { key: 'rumor', value: 'a', version: 1, writer: 4 };
export const OTHER: Update = { ...RUMOR, key: 'other', value: 'b' };
export const NEWER: Update = { ...RUMOR, value: 'c', version: 2 };
export const TWIN: Update = { ...RUMOR, value: 'c', writer: 6 };
