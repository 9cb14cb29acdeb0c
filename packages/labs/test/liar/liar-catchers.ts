const RED = "{ key: 'color', value: 'red', version: 1, writer: 1 }";
const SUSPECT = "{ key: 'member/1', value: 'suspect', version: 2, writer: 1 }";
const DRAWS = `const random = createRandom();
  const draws = (fanout) => Array.from({ length: 3000 }, () => selectPeers(5, [0, 1, 2, 3, 4, 5], fanout, random));`;

/** Step 03: `first` and then `second` arrive, each as a version and a writer. */
function arrivals(first: [number, number], second: [number, number], winner: 'first' | 'second'): string {
  const receive = (value: string, [version, writer]: [number, number]): string =>
    `node.receive(1, { type: 'push', updates: [${JSON.stringify({ key: 'k', value, version, writer })}] });`;
  return `const node = driveNode(createNode); ${receive('first', first)} ${receive('second', second)}
    expect(node.read('k')).toBe('${winner}');`;
}

/** Step 04: a node with k = 2 gets this feedback, and should then push so many messages. */
function afterFeedback(answers: boolean[], pushes: number): string {
  return `const node = driveNode(createNode, { nodes: 2, k: 2 });
    node.write(${RED});
    for (const news of ${JSON.stringify(answers)}) {
      node.round();
      node.receive(1, { type: 'feedback', key: 'color', version: 1, writer: 1, news });
    }
    expect(node.round()).toHaveLength(${pushes});`;
}

/** For each liar's description, the body of a test of exactly that sentence. */
export const CATCHERS: Readonly<Record<string, string>> = {
  'It picks the same few peers every time.': `${DRAWS} expect(new Set(draws(2).flat()).size).toBeGreaterThan(2);`,
  'It never picks one particular node.': `${DRAWS} expect(new Set(draws(2).flat()).size).toBe(5);`,
  'It sometimes picks too few peers.': `${DRAWS} expect(draws(3).every((peers) => peers.length === 3)).toBe(true);`,
  'It can pick any peer, but is biased toward some.': `${DRAWS}
    const picks = draws(1).flat();
    for (const peer of [0, 1, 2, 3, 4]) expect(picks.filter((each) => each === peer).length).toBeLessThan(700);`,

  'It forwards a rumor immediately instead of in the next round.': `
    expect(driveNode(createNode).receive(1, { type: 'push', updates: [${RED}] })).toEqual([]);`,
  'It pushes to more peers than the fanout allows.': `
    const node = driveNode(createNode, { fanout: 2 });
    node.write(${RED});
    expect(node.round().length).toBeLessThanOrEqual(2);`,
  'It pushes for five rounds, then stops.': `
    const node = driveNode(createNode);
    node.write(${RED});
    for (let round = 0; round < 6; round++) expect(node.round()).not.toEqual([]);`,
  'It stops pushing a rumor once it hears it again.': `
    const node = driveNode(createNode);
    for (const from of [1, 2]) node.receive(from, { type: 'push', updates: [${RED}] });
    expect(node.round()).not.toEqual([]);`,

  'The last update to arrive wins, regardless of version.': arrivals([2, 1], [1, 1], 'first'),
  'In a tie, the first value received wins.': arrivals([1, 1], [1, 2], 'second'),
  'In a tie, the lower writer ID wins.': arrivals([1, 2], [1, 1], 'first'),
  'An older version replaces a newer one, but only if its writer ID is higher.': arrivals([2, 1], [1, 2], 'first'),

  'It replies "news" to every push of a rumor that it is still spreading.': `
    const node = driveNode(createNode);
    node.receive(1, { type: 'push', updates: [${RED}] });
    node.round();
    expect(node.receive(2, { type: 'push', updates: [${RED}] })[0].message.news).toBe(false);`,
  'It cools a rumor one redundant push too late.': afterFeedback([false, false], 0),
  'It tells the second sender in a round that its push was redundant.': `
    const node = driveNode(createNode);
    node.receive(1, { type: 'push', updates: [${RED}] });
    expect(node.receive(2, { type: 'push', updates: [${RED}] })[0].message.news).toBe(true);`,
  'It counts all redundant pushes instead of consecutive ones.': afterFeedback([false, true, false], 1),

  'It never sends indirect probes.': `
    const node = driveNode(createNode);
    node.round();
    expect(ofType('ping-req', node.wait(900))).not.toEqual([]);`,
  'After hearing that a peer is dead, it still probes that peer in the current pass.': `
    const node = driveNode(createNode);
    const probe = () => {
      const [ping] = ofType('ping', node.round());
      node.receive(ping.to, { ...ping.message, type: 'ack' });
      return ping.to;
    };
    const first = probe();
    const dead = first === 1 ? 2 : 1;
    node.receive(first, { type: 'push', updates: [{ key: 'dead/' + dead, value: 'dead', version: 1, writer: dead }] });
    for (let round = 0; round < 4; round++) expect(probe()).not.toBe(dead);`,
  'It sends indirect probes but ignores the acks that the proxies relay.': `
    const node = driveNode(createNode);
    const [ping] = ofType('ping', node.round());
    const [request] = ofType('ping-req', node.wait(900));
    node.receive(request.to, { ...ping.message, type: 'ack' });
    node.round();
    expect(node.belief(ping.to)).toBe('alive');`,
  'It mistakes a late ack for the reply to its current probe.': `
    const node = driveNode(createNode);
    const [first] = ofType('ping', node.round());
    const [second] = ofType('ping', node.round());
    node.receive(first.to, { ...first.message, type: 'ack' });
    node.round();
    expect(node.belief(second.to)).toBe('dead');`,

  'It declares a suspect dead even after the suspect refutes.': `
    const node = driveNode(createNode);
    node.receive(2, { type: 'push', updates: [${SUSPECT}] });
    node.receive(1, { type: 'push', updates: [{ key: 'member/1', value: 'alive', version: 4, writer: 1 }] });
    node.wait(4500);
    expect(node.belief(1)).toBe('alive');`,
  'It does not ping a peer right away when it starts to suspect it.': `
    const node = driveNode(createNode);
    const [ping] = ofType('ping', node.round());
    expect(ofType('ping', node.round()).map(({ to }) => to)).toContain(ping.to);`,
  'It stops gossiping to suspected peers.': `
    const node = driveNode(createNode, { nodes: 2 });
    node.write(${SUSPECT});
    expect(ofType('push', node.round())).toHaveLength(1);`,
  'It starts a suspicion timer only for suspicions that it raised itself.': `
    const node = driveNode(createNode);
    node.receive(2, { type: 'push', updates: [${SUSPECT}] });
    node.wait(4500);
    expect(node.belief(1)).toBe('dead');`,

  'It never starts a sync with a peer that it considers dead.': `
    const node = driveNode(createNode, { nodes: 2, repairEvery: 2 });
    node.write({ key: 'member/1', value: 'dead', version: 3, writer: 1 });
    expect(ofType('digest', [...node.round(), ...node.round()])).toHaveLength(1);`,
  'It replies to a delta even when nothing was requested.': `
    expect(driveNode(createNode).receive(1, { type: 'delta', updates: [${RED}], wanted: [] })).toEqual([]);`,
  'Its reply to a digest leaves out the keys that the digest does not list.': `
    const node = driveNode(createNode);
    node.write(${RED});
    expect(node.receive(2, { type: 'digest', versions: [] })[0]?.message.updates).toEqual([${RED}]);`,
  'It syncs more often than configured.': `
    const cluster = createCluster(createNode, { repairEvery: 5 });
    cluster.run(10);
    expect(cluster.messages({ type: 'digest', from: 0 })).toHaveLength(2);`,
};
