// Each test plays the histories listed here, then many random ones made of the same kinds of events. It judges only
// what users saw. Every replica gets a fresh copy of your file. A failure calls an unlisted history "a further case".
//
// `ensureHistories(application, replicas, histories)` plays each history, and then syncs all replicas. The events are:
//   like(0)                a user likes the post on replica 0
//   add(0, 'milk')         a user adds an item to the cart on replica 0; `remove` takes it out
//   edit(0)                the owner saves a text for the profile on replica 0
//   view(0, 'friend')      that user loads the profile from replica 0, with the token from their last page
//   sync(0, 1)             everything on replica 0 reaches replica 1
//   oneKey(0, 1)           only one key from replica 0 reaches replica 1; a third argument says which
//   restart(0)             replica 0 loses its data, and a new process creates your application again
//   restartWithData(0)     the same, but its peers' keys arrive first; with a second argument, only that key
import { createCart, createCounter, createProfile } from '../steps/10-applications/applications.ts';
import { add, cartRules, counterRules, edit, like, profileRules, remove, view } from './support/application-rules.ts';
import { ensureHistories, ensureSeparateStores, ensureShortHistories } from './support/histories.ts';
import { oneKey, restart, restartWithData, sync } from './support/histories.ts';
import { exercises, test } from './support/step-test.ts';

const counter = counterRules(createCounter);
const cart = cartRules(createCart);
const profile = profileRules(createProfile);

exercises('createCounter');

test('counter: counts the likes on one replica', () => {
  ensureHistories(counter, 1, [Array(12).fill(like(0))]);
});

test('counter: loses no concurrent like', () => {
  ensureHistories(counter, 3, [
    [like(0), like(1)],
    [like(0), sync(0, 1), like(1), oneKey(1, 2), like(2)],
  ]);
});

test('counter: loses no like after a restart', () => {
  ensureHistories(counter, 3, [
    [like(0), sync(0, 1), restart(0), like(0)],
    [like(0), like(1), sync(0, 1), restart(0), oneKey(1, 0), like(0)],
  ]);
});

exercises('createCart');

test('cart: adds, removes and adds again on one replica', () => {
  ensureHistories(cart, 1, [
    [add(0, 'milk'), add(0, 'tea'), remove(0, 'milk'), add(0, 'milk'), remove(0, 'tea')],
    [...Array(9).fill(add(0, 'milk')), remove(0, 'milk'), add(0, 'milk'), remove(0, 'milk')],
  ]);
});

test('cart: a concurrent add beats a remove, and removed items stay removed', () => {
  ensureHistories(cart, 3, [
    [add(0, 'milk'), add(1, 'tea')],
    [add(0, 'milk'), sync(0, 1), remove(1, 'milk'), add(0, 'milk')],
    [add(0, 'milk'), sync(0, 1), remove(1, 'milk'), add(0, 'tea')],
    [add(0, 'milk'), add(1, 'milk'), remove(0, 'milk'), remove(1, 'milk')],
    [add(0, 'milk'), add(1, 'milk'), sync(0, 1), remove(1, 'milk')],
  ]);
});

test('cart: survives restarts, and keys that arrive in any order', () => {
  ensureHistories(cart, 3, [
    [add(0, 'milk'), remove(0, 'milk'), sync(0, 1), restart(0), add(0, 'milk')],
    [
      add(0, 'milk'),
      add(0, 'tea'),
      sync(0, 1),
      remove(1, 'milk'),
      sync(1, 0),
      restart(1),
      oneKey(0, 1),
      remove(1, 'tea'),
    ],
  ]);
});

test('cart: keeps similar item names apart', () => {
  const items = ['tea', 'teapot', 'tea/green', 'tea: black, 1.5 kg', 'tea|#2; decaf-mix_@home', '__proto__'];
  items.push('green tea', 'green/tea', 'Tea', 'tea ', 'tea1', '1', '12" tray\nwith lid', 'constructor', '');
  const addAll = items.map((item) => add(0, item));
  const removeAll = items.map((item) => remove(1, item));
  ensureHistories(cart, 2, [
    [...addAll, sync(0, 1), ...removeAll],
    [...addAll, sync(0, 1), ...removeAll.toReversed()],
  ]);
});

exercises('createProfile');

test('profile: shows the latest edit on one replica', () => {
  ensureHistories(profile, 1, [
    [view(0, 'owner'), edit(0), view(0, 'owner'), edit(0), view(0, 'friend'), ...Array(9).fill(edit(0))],
  ]);
});

test('profile: the owner reads their own writes after a failover', () => {
  ensureHistories(profile, 3, [
    [edit(0), view(1, 'owner'), sync(0, 1), view(1, 'owner')],
    [edit(0), edit(0), edit(1)],
  ]);
});

test('profile: a friend never sees it go back in time', () => {
  ensureHistories(profile, 3, [[edit(0), sync(0, 1), edit(0), view(0, 'friend'), view(1, 'friend')]]);
});

test('profile: survives restarts, and keys that arrive in any order', () => {
  ensureHistories(profile, 3, [
    [edit(0), sync(0, 1), restart(0), view(0, 'owner'), edit(0)],
    [edit(0), oneKey(0, 1, 0), view(1, 'owner'), view(1, 'friend'), view(2, 'friend')],
    [edit(0), oneKey(0, 1, 1), view(1, 'owner'), view(1, 'friend'), view(2, 'friend')],
  ]);
});

// These try every order of a few requests, a restart and partial deliveries. They come late, to delay no other failure.
exercises('createCounter');

test('counter: is right in every short history', () => {
  ensureShortHistories(counter, [like(0)]);
});

exercises('createCart');

test('cart: is right in every short history', () => {
  ensureShortHistories(cart, [add(0, 'milk'), add(0, 'tea'), remove(0, 'milk')]);
});

exercises('createProfile');

test('profile: is right in every short history', () => {
  ensureShortHistories(profile, [edit(0), view(0, 'friend')]);
});

// A program creates an application after joining the cluster, and may have many stores. These tests earn no points.
exercises('createCounter');

test('library: the counter can be created on a store that has data', () => {
  ensureHistories(counter, 2, [
    [like(0), like(1), sync(0, 1), restartWithData(0, 1), like(0)],
    [like(0), sync(0, 1), restartWithData(0), like(0)],
  ]);
});

test('library: counters on two stores of one process are independent', () => {
  ensureSeparateStores(counter, [[like(0), like(1), like(0)]]);
});

exercises('createCart');

test('library: the cart can be created on a store that has data', () => {
  ensureHistories(cart, 2, [
    [add(0, 'milk'), remove(0, 'milk'), sync(0, 1), restartWithData(0, 0), add(0, 'tea')],
    [add(0, 'milk'), sync(0, 1), restartWithData(0), add(0, 'tea'), remove(1, 'milk')],
  ]);
});

test('library: carts on two stores of one process are independent', () => {
  ensureSeparateStores(cart, [[add(0, 'milk'), add(1, 'tea'), remove(1, 'milk'), add(0, 'eggs')]]);
});

exercises('createProfile');

test('library: the profile can be created on a store that has data', () => {
  ensureHistories(profile, 2, [[edit(0), sync(0, 1), restartWithData(0), view(0, 'friend'), edit(0)]]);
});

test('library: profiles on two stores of one process are independent', () => {
  ensureSeparateStores(profile, [[edit(0), view(1, 'friend'), edit(1), edit(1), view(0, 'owner')]]);
});
