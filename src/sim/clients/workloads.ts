/** What the users of each application do in a simulation, and what they are entitled to see. */
import type { Update } from '../../gossip/types.ts';
import { checkedApplication, countOf, itemsOf, requestPage } from './applications.ts';
import type { Applications, Backing, Cart, Counter, Profile, Store } from './applications.ts';
import { OBVIOUS_DESIGNS } from './obvious.ts';

/** Users stop after this round, so that the replicas can converge. */
const BUSY_ROUNDS = 40;
const LIKES_PER_ROUND = 5;
const ROUNDS_PER_EDIT = 4;
const CART_CONFLICT_ROUND = 15;

export interface Request<App> {
  /** Which live replica gets it. */
  readonly at: 'first' | 'last' | 'random';
  /** Returns what happened, if that is worth reporting. */
  run(this: void, app: App): string | void;
}

export interface Workload<App> {
  start(store: Store, backing: Backing): App;
  requestsIn(round: number): Request<App>[];
  /** The request that a write in the scenario stands for. */
  write(app: App, value: string): string;
  /** What a new visitor sees on a replica, and what they should see. */
  shownBy(app: App): string;
  truth(): string;
  readonly tally?: { requests: number; stale: number; refused: number };
}

export const WORKLOADS = { counter, cart, profile };
export type ApplicationName = keyof typeof WORKLOADS;

export function isApplication(name: string): name is ApplicationName {
  return Object.hasOwn(WORKLOADS, name);
}

/** Undefined if `name` is a topic without users. */
export function workloadOf(name: string, applications: Applications = OBVIOUS_DESIGNS): Workload<unknown> | undefined {
  return isApplication(name) ? WORKLOADS[name](applications) : undefined;
}

function counter({ createCounter }: Applications): Workload<Counter> {
  let given = 0;
  function like(app: Counter): void {
    app.like();
    given++;
  }
  return {
    start: (store) => checkedApplication('createCounter', createCounter(store)),
    requestsIn: (round) => Array(round <= BUSY_ROUNDS ? LIKES_PER_ROUND : 0).fill({ at: 'random', run: like }),
    write(app) {
      like(app);
      return 'one extra like';
    },
    shownBy: (app) => String(countOf(app)),
    truth: () => String(given),
  };
}

interface Addition {
  readonly item: string;
  readonly app: Cart;
  readonly round: number;
  readonly writes: readonly Update[];
}

function cart({ createCart }: Applications): Workload<Cart> {
  const backings = new Map<Cart, Backing>();
  /** The adds that no remove has seen. */
  let surviving: Addition[] = [];
  let writes: Update[] = [];
  let now = 0;
  function add(app: Cart, ...items: string[]): string {
    for (const item of items) {
      writes = [];
      app.add(item);
      surviving.push({ item, app, round: now, writes: [...writes] });
    }
    return `adds ${items.join(' and ')}`;
  }
  function hasSeen(app: Cart, addition: Addition): boolean {
    if (addition.round === now) return addition.app === app;
    return addition.writes.every(({ key, version }) => (backings.get(app)!.read(key)?.version ?? 0) >= version);
  }
  function remove(app: Cart, ...items: string[]): string {
    const visible = itemsOf(app).filter((item) => items.includes(item));
    surviving = surviving.filter((addition) => !visible.includes(addition.item) || !hasSeen(app, addition));
    for (const item of visible) app.remove(item);
    return `removes ${visible.join(' and ') || 'nothing'}`;
  }
  function start(store: Store, backing: Backing): Cart {
    function set(key: string, value: string): void {
      store.set(key, value);
      const update = backing.read(key);
      if (update !== undefined) writes.push(update);
    }
    const app = checkedApplication('createCart', createCart({ ...store, set }));
    backings.set(app, backing);
    return app;
  }
  return {
    start,
    requestsIn(round) {
      now = round;
      if (round === 1) return [{ at: 'first', run: (app) => `the phone ${add(app, 'milk', 'soap')}` }];
      if (round !== CART_CONFLICT_ROUND) return [];
      return [
        { at: 'last', run: (app) => `the laptop ${remove(app, 'milk', 'soap')}, and ${add(app, 'tea')}` },
        { at: 'first', run: (app) => `the phone ${add(app, 'eggs', 'milk')}` },
      ];
    },
    write: (app, item) => `a user ${add(app, item)}`,
    shownBy: (app) => `[${itemsOf(app).join(', ')}]`,
    truth: () => `[${[...new Set(surviving.map(({ item }) => item))].sort().join(', ')}]`,
  };
}

function profile({ createProfile }: Applications): Workload<Profile> {
  const edits = [''];
  const tally = { requests: 0, stale: 0, refused: 0 };
  const owner = { name: 'the owner', token: '', seen: 0 };
  const friend = { name: 'a friend', token: '', seen: 0 };
  function request(app: Profile, user: typeof owner, isEdit: boolean): string {
    const text = isEdit ? `edit ${edits.length}` : undefined;
    const reply = requestPage(app, user.token, text);
    tally.requests++;
    if (reply === 'refused') {
      tally.refused++;
      return `${user.name} is refused`;
    }
    user.token = reply.token;
    const index = text === undefined ? edits.indexOf(reply.text) : edits.push(text) - 1;
    if (index < user.seen) {
      tally.stale++;
      return `${user.name} sees "${reply.text}" after "${edits[user.seen]}" (stale)`;
    }
    user.seen = index;
    return `${user.name} ${isEdit ? 'saves' : 'sees'} "${edits[index]}"`;
  }
  return {
    start: (store) => checkedApplication('createProfile', createProfile(store)),
    requestsIn(round) {
      if (round > BUSY_ROUNDS) return [];
      return [
        { at: 'random', run: (app) => request(app, owner, round % ROUNDS_PER_EDIT === 1) },
        { at: 'random', run: (app) => request(app, friend, false) },
      ];
    },
    write: (app) => request(app, owner, true),
    shownBy(app) {
      const reply = requestPage(app, '');
      return reply === 'refused' ? 'a refusal' : `"${reply.text}"`;
    },
    truth: () => `"${edits.at(-1)}"`,
    tally,
  };
}
