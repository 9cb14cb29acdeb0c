import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SEEDS } from '../../../src/course/claims/decision.ts';
import { UNTUNED } from '../../../src/course/claims/tuning.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import { folderSource } from '../export/folder-source.ts';
import type { LearnerSettings } from '../export/learner-settings.ts';
import { libraryFiles } from '../export/library-files.ts';
import type { Gossip, Options } from '../template/index.ts';

const bundle = await bundleLibrary(join(ROOT, 'solutions'));

function exported(settings: LearnerSettings, hasApplications = false): (name: string) => string {
  const versions = { workshop: '1.0.0', chalk: '6.0.0' };
  const plan = { name: 'ours', own: new Set<number>(), hasApplications, hasAnimation: false, settings, versions };
  const files = libraryFiles(folderSource(ROOT), plan);
  return (name) => Buffer.from(files.get(name)!).toString();
}

test('the decided values are options in settings.ts', () => {
  const decided = {
    '--fanout': '3',
    '--versions': 'hybrid',
    '--suspicion-timeout': '9000',
    '--remember-dead': '10 --rejoin-every 10',
    '--seed-nodes': '0,4,8',
  };
  const read = exported({ decided });
  expect(read('settings.ts')).toContain(
    '= {\n  fanout: 3,\n  suspicionTimeout: 9000,\n  rememberDead: 10,\n} satisfies',
  );
  expect(read('README.md')).toContain('I chose `fanout: 3`, `suspicionTimeout: 9000` and `rememberDead: 10`.');
  expect(read('README.md')).not.toMatch(/unsafe|bad day/);
});

test.each([
  ['--proxies', '0', 'No proxies'],
  ['--suspicion-timeout', '3000', 'timeout of 3000 ms'],
  ['--remember-dead', 'unlimited', 'dead members forever'],
  ['--versions', 'counter', 'Counters as versions'],
  ['--seed-nodes', '0-2', 'All seeds in one zone'],
  ['--fanout', '500', 'range is 1 to 100'],
])('%s %s is explained instead of applied', (flag, value, words) => {
  const read = exported({ decided: { [flag]: value } });
  expect(read('settings.ts')).toContain('settings = {} satisfies');
  expect(read('README.md')).toMatch(new RegExp(`would be unsafe.*\\n\\n- .*${words}`));
});

test("the README has the ending's figures, unless they are of a setting that is not applied", () => {
  const row = (label: string, fanout: number, wronglyDead: number) => ({
    label,
    cluster: { ...UNTUNED, fanout, nodes: 100 },
    runs: SEEDS.map(() => [24, 18, wronglyDead, 40_000]),
  });
  const days = { tuned: row('Tuned', 3, 0), untuned: row('Untuned', 1, 15) };
  expect(exported({ decided: {}, days })('README.md')).toMatch(/^\| Tuned: fanout 3, .* \| 5 \| 14 \| 0 \| 10 \|$/m);
  expect(exported({ decided: { '--proxies': '0' }, days })('README.md')).not.toContain('Tuned');
});

test('the README names no lesson, and no application or picture that the export lacks', () => {
  const read = exported({ decided: {} });
  expect(read('README.md')).not.toMatch(
    /step \d|\blikes\b|like counter|createCounter|\bcart\b|ours\/applications|run\.svg|<!--|\{\{/i,
  );
  expect(read('package.json')).not.toContain('applications');
  expect(exported({ decided: {} }, true)('README.md')).toContain('node dist/likes.js');
});

async function statesSeen(options: Partial<Options>, fault: (net: VirtualNetwork, members: Gossip[]) => void) {
  const net = new VirtualNetwork(bundle);
  const members = await net.group(6, options);
  const states = new Set<string>();
  for (const member of members) member.on('member', ({ state }) => states.add(state));
  fault(net, members);
  await net.rounds(20);
  return [...states];
}

test('without proxies, one broken link causes suspicions', async () => {
  function breakLink(net: VirtualNetwork, members: Gossip[]): void {
    const ends = members.slice(-2).map(({ address }) => address);
    net.drop = (from, to) => ends.includes(from) && ends.includes(to);
  }
  expect(await statesSeen({ proxies: 0 }, breakLink)).toContain('suspect');
  expect(await statesSeen({ proxies: 1 }, breakLink)).toEqual([]);
});

test('with a timeout of three rounds, a pause of five gets a member declared dead', async () => {
  const pause = (net: VirtualNetwork, members: Gossip[]): void => net.pause(members[3]!, 5);
  expect(await statesSeen({ suspicionTimeout: 3000 }, pause)).toContain('dead');
  expect(await statesSeen({}, pause)).not.toContain('dead');
});
