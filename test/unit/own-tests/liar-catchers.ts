/** For each step, the bodies of tests that catch the liars which the examples miss. */
export const CATCHERS: Readonly<Record<number, readonly string[]>> = {
  3: [
    `const cluster = createCluster(createNode);
     cluster.write(1, 'color', 'red');
     cluster.write(4, 'color', 'blue');
     cluster.run(20);
     expect(cluster.values('color')).toEqual(['blue']);
     cluster.write(0, 'color', 'green');
     cluster.run(20);
     expect(cluster.values('color')).toEqual(['green']);`,
  ],
  4: [
    `const node = driveNode(createNode);
     const push = { type: 'push', updates: [{ key: 'color', value: 'red', version: 1, writer: 1 }] };
     node.receive(1, push);
     expect(node.receive(2, push)[0].message.news).toBe(true);`,
    `const node = driveNode(createNode, { nodes: 2, k: 2 });
     node.write({ key: 'color', value: 'red', version: 1, writer: 0 });
     for (const news of [false, true, false]) {
       node.round();
       node.receive(1, { type: 'feedback', key: 'color', version: 1, writer: 0, news });
     }
     expect(node.round()).toHaveLength(1);`,
  ],
  5: [
    `const cluster = createCluster(createNode);
     cluster.partition([0], [1]);
     cluster.run(10);
     expect(cluster.beliefsAbout(1)).toEqual(['alive']);`,
    `const cluster = createCluster(createNode, { nodes: 12 });
     cluster.crash(5);
     while (cluster.beliefsAbout(5).includes('alive')) cluster.run(1);
     const after = cluster.round;
     cluster.run(12);
     expect(cluster.messages({ type: 'ping', to: 5, after })).toEqual([]);`,
    `const node = driveNode(createNode);
     const [first] = ofType('ping', node.round());
     const [second] = ofType('ping', node.round());
     node.receive(first.to, { ...first.message, type: 'ack' });
     node.round();
     expect(node.belief(second.to)).toBe('dead');`,
  ],
  6: [
    `const node = driveNode(createNode);
     const [ping] = ofType('ping', node.round());
     expect(ofType('ping', node.round()).map(({ to }) => to)).toContain(ping.to);`,
    `const node = driveNode(createNode, { nodes: 2 });
     node.write({ key: 'member/1', value: 'suspect', version: 2, writer: 1 });
     expect(ofType('push', node.round())).toHaveLength(1);`,
    `const node = driveNode(createNode);
     node.receive(2, { type: 'push', updates: [{ key: 'member/1', value: 'suspect', version: 2, writer: 1 }] });
     node.wait(4500);
     expect(node.belief(1)).toBe('dead');`,
  ],
  7: [
    `const node = driveNode(createNode);
     const updates = [{ key: 'color', value: 'red', version: 1, writer: 1 }];
     expect(node.receive(1, { type: 'delta', updates, wanted: [] })).toEqual([]);
     expect(node.receive(2, { type: 'digest', versions: [] })[0]?.message.updates).toEqual(updates);`,
    `const cluster = createCluster(createNode, { repairEvery: 5 });
     cluster.run(10);
     expect(cluster.messages({ type: 'digest', from: 0 })).toHaveLength(2);`,
  ],
};
