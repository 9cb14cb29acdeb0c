/** What the users of each step 10 application must see. No rule looks at the keys or values in the store. */
import { checkedApplication, countOf, itemsOf, requestPage } from '../../src/sim/clients/applications.ts';
import type { Applications, Cart, Counter, Profile } from '../../src/sim/clients/applications.ts';
import { hasAll, Violation, type Judge, type Replica, type Request } from './histories.ts';

const request = (action: string, at: number, argument = ''): Request => ({ type: 'request', action, at, argument });
export const like = (at: number) => request('like', at);
export const add = (at: number, item: string) => request('add', at, item);
export const remove = (at: number, item: string) => request('remove', at, item);
export const edit = (at: number) => request('edit', at, 'owner');
export const view = (at: number, user: 'owner' | 'friend') => request('view', at, user);

/** Notes that a replica has served a request that changes something. */
function served<T extends object>(replica: Replica<unknown>, change: T): T {
  replica.received.add(change);
  replica.heardOf.add(change);
  return change;
}

/** A replica that has only part of a request's writes may not be able to use them yet. */
function isWhole(replica: Replica<unknown>): boolean {
  return hasAll(replica, replica.heardOf);
}

export function counterRules(create: Applications['createCounter']): () => Judge<Counter> {
  return () => ({
    start: (store) => checkedApplication('createCounter', create(store)),
    serve(replica, _, tell) {
      tell(`${replica.name} takes a like`, () => replica.app.like());
      served(replica, {});
    },
    inspect(replica) {
      const count = countOf(replica.app);
      const likes = replica.heardOf.size;
      const did = `${replica.name} counts ${count}`;
      if (count > likes) throw new Violation(did, `at most ${likes}`, 'each like must count only once');
      if (count < likes && isWhole(replica)) {
        const lost = likes - count === 1 ? 'one like is' : `${likes - count} likes are`;
        throw new Violation(`${did}, so ${lost} lost`, String(likes), 'every like must count, wherever it was given');
      }
      return String(count);
    },
  });
}

export function cartRules(create: Applications['createCart']): () => Judge<Cart> {
  return () => {
    const adds: { item: string }[] = [];
    /** For each remove, the adds that it certainly saw, and those that it may have seen. */
    const removes: { certain: object[]; possible: object[] }[] = [];
    return {
      start: (store) => checkedApplication('createCart', create(store)),
      serve(replica, { action, argument: item }, tell) {
        const { name, app, heardOf, received } = replica;
        if (action === 'add') {
          tell(`${name} adds "${item}"`, () => app.add(item));
          adds.push(served(replica, { item }));
          return;
        }
        const possible = adds.filter((each) => each.item === item && heardOf.has(each));
        const sawOnlyAdd = possible.length === 1 && itemsOf(app).includes(item);
        tell(`${name} removes "${item}"`, () => app.remove(item));
        removes.push(
          served(replica, { possible, certain: possible.filter((each) => sawOnlyAdd || received.has(each)) }),
        );
      },
      inspect(replica) {
        const items = itemsOf(replica.app);
        const did = `${replica.name} shows ${JSON.stringify(items)}`;
        const known = adds.filter((each) => replica.heardOf.has(each));
        const applied = removes.filter((each) => replica.received.has(each));
        const surviving = (seen: 'certain' | 'possible'): string[] =>
          known.filter((each) => !applied.some((removal) => removal[seen].includes(each))).map(({ item }) => item);
        const extra = items.find((item) => !surviving('certain').includes(item));
        if (extra !== undefined) {
          const wasAdded = known.some(({ item }) => item === extra);
          const because = wasAdded ? 'a removed item stays removed until it is added again' : 'it was never added';
          throw new Violation(did, `a cart without "${extra}"`, because);
        }
        const missing = surviving('possible').find((item) => !items.includes(item));
        if (missing !== undefined && isWhole(replica)) {
          throw new Violation(did, `a cart with "${missing}"`, 'only a remove that has seen an add can undo it');
        }
        if (new Set(items).size < items.length) throw new Violation(did, 'each item once', 'the cart is a set');
        return JSON.stringify(items);
      },
    };
  };
}

/** Their order cannot be told from their length or spelling, and they contain common separators. */
const TEXTS = ['in Oslo', 'in Lima', 'on call 24/7', 'away: back soon', 'tea, no sugar', 'dev | ops'];

export function profileRules(create: Applications['createProfile']): () => Judge<Profile> {
  return () => {
    const edits = [{ text: '' }];
    const sessions = new Map<string, { token: string; seen: number }>();
    const latestOn = ({ received }: Replica<Profile>) =>
      edits.findLastIndex((each, i) => i === 0 || received.has(each));

    /** Sends one request, and returns the user's session after it, unless it was rightly refused. */
    function visit(replica: Replica<Profile>, user: string, newText?: string) {
      const { token, seen } = sessions.get(user) ?? { token: '', seen: 0 };
      const reply = requestPage(replica.app, token, newText);
      if (reply === 'refused') {
        if (latestOn(replica) < seen || !isWhole(replica)) return undefined;
        const did = `${replica.name} refuses ${user}, whose token is '${token}'`;
        throw new Violation(did, 'a page', `this replica has everything that ${user} has written or seen`);
      }
      if (newText !== undefined) edits.push(served(replica, { text: newText }));
      const shown = edits.findIndex(({ text }) => text === reply.text);
      const did = `${replica.name} shows "${reply.text}" to ${user}`;
      const due = newText !== undefined || isWhole(replica) ? latestOn(replica) : 0;
      if (shown < due && seen <= due) {
        throw new Violation(did, `"${edits[due]!.text}"`, 'that is the latest edit that has reached this replica');
      }
      if (shown < seen) {
        const because = `${user} has already seen that text, and the page must not go back in time`;
        throw new Violation(did, `"${edits[seen]!.text}", or 'refused'`, because);
      }
      return { token: reply.token, seen: shown };
    }

    return {
      start: (store) => checkedApplication('createProfile', create(store)),
      serve(replica, { action, argument }, tell) {
        const user = `the ${argument}`;
        const count = edits.length - 1;
        const text = TEXTS[count % TEXTS.length] + '!'.repeat(count / TEXTS.length);
        const session =
          action === 'edit'
            ? tell(`${user} sends "${text}" to ${replica.name}`, () => visit(replica, user, text))
            : tell(`${user} views ${replica.name}`, () => visit(replica, user));
        if (session !== undefined) sessions.set(user, session);
      },
      inspect(replica, isFinal) {
        for (const user of isFinal ? ['a new visitor', ...sessions.keys()] : []) visit(replica, user);
        // Each visit has been compared with the latest edit, so the replicas need no further comparison.
        return '';
      },
    };
  };
}
