/** A pattern for a failure (its title, a line break, its message), and the gaps that can cause it, likeliest first. */
export type GapRule = readonly [failure: RegExp, ...gaps: string[]];

/**
 * Which gaps each test exercises, by step. Earlier rules take priority, and `^` marks the start of a test's title.
 * `verify` measures these rules against the known mistakes.
 */
export const TESTED_GAPS: Readonly<Record<number, readonly GapRule[]>> = {
  1: [[/^/, 'selectPeers']],
  2: [
    [/^(sends (one|to|nothing when)|forwards|gives every|follows)|passed to push/, 'push'],
    [/^/, 'handle'],
  ],
  3: [
    [/^(prefers|compares|breaks ties|says)/, 'isNewer'],
    [/^/, 'merge'],
  ],
  4: [
    [/^(pushes|sends all)|network goes quiet|full fanout/, 'spread'],
    [/^replies|one reply|blind means no feedback/, 'hear'],
    [/^(cools a rumor|feedback-coin|matches)/, 'losesInterest', 'judge'],
    [/^blind-\w+: (cools|lets|every)/, 'spread', 'losesInterest'],
    [/^/, 'judge'],
  ],
  5: [
    [/includes the node itself|once per pass/, 'nextTarget'],
    [/^(pings one|sends nothing|gives every)/, 'startProbe', 'nextTarget'],
    [/startProbe|timer was ignored|sequence number in the timer ID|still be in flight\. Most/, 'startProbe'],
    [/^(probes every|reshuffles|keeps its probe order when|with probeOrder)/, 'nextTarget'],
    [
      /^(starts an|sends ping-reqs|ignores the timer|picks proxies)|before the round was over/,
      'askOthers',
      'startProbe',
    ],
    [/^keeps responsive/, 'askOthers', 'nextTarget'],
    [/^(gives a peer|spreads|keeps its probe order after)|spread every membership update/, 'declareDead'],
    [/^/, 'answer'],
  ],
  6: [
    [/^builds/, 'statement'],
    [/^piggybacks|a ping piggybacks/, 'alongWith'],
    [/^(suspects|spreads|pings)|set no timer for the suspicion|an extra ping/, 'suspect'],
    [/timer ID must name/, 'hear'],
    [/^(declares|does not let)|declared dead only when/, 'condemn', 'suspect'],
    [/^/, 'hear'],
  ],
  7: [
    [/^deletes: offers|an entry for every key/, 'offered', 'repair'],
    [/^(puts|sends a digest|eventually|also syncs|syncs|sends no digest|converges)|digest is due/, 'repair', 'offered'],
    [/^(answers|deletes)/, 'compare', 'answer'],
    [/^(sends nothing|budget)|share an object/, 'delta', 'compare'],
    [/^/, 'answer'],
  ],
  8: [
    [/^(decode|rejects)/, 'decode'],
    [/^(runs one|waits)|stop scheduling rounds/, 'waitForRound'],
    [/^(announces|sends (its|nothing)|tries|stops|builds|joins|a cluster forms)|`join`/, 'join'],
    [/^(declares|notifies|a node that leaves)/, 'leave'],
    [/^/, 'happen'],
  ],
  // Step 09 has one gap, so its hints are named after the levels instead.
  9: [1, 2, 3, 4, 5].map((level) => [new RegExp(`^level ${level}`), `Level ${level}`]),
};
