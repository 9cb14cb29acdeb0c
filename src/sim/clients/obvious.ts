import type { Applications } from './applications.ts';

/** Each application as it would be written for a single database. Lesson 10 and the deck show them failing. */
export const OBVIOUS_DESIGNS: Applications = {
  createCounter(store) {
    const count = (): number => Number(store.get('likes') ?? 0);
    return { count, like: () => store.set('likes', String(count() + 1)) };
  },
  createCart(store) {
    const items = (): string[] => JSON.parse(store.get('cart') ?? '[]') as string[];
    const without = (item: string): string[] => items().filter((each) => each !== item);
    return {
      items,
      add: (item) => store.set('cart', JSON.stringify([...without(item), item])),
      remove: (item) => store.set('cart', JSON.stringify(without(item))),
    };
  },
  createProfile: (store) => ({
    view: () => ({ text: store.get('profile') ?? '', token: '' }),
    edit(text) {
      store.set('profile', text);
      return { text, token: '' };
    },
  }),
};
