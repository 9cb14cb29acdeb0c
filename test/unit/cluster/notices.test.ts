import { expect, test } from 'vitest';
import { tellDropping, Told } from '../../../src/cluster/notices.ts';

function told(): { readonly told: Told; readonly heard: string[] } {
  const heard: string[] = [];
  const made = new Told();
  made.listen((sentence) => heard.push(sentence));
  return { told: made, heard };
}

test('what is said once is said once', () => {
  const { told: each, heard } = told();
  each.sayOnce('key', 'a stranger');
  each.sayOnce('key', 'another stranger');
  each.say('something else');
  expect(heard).toEqual(['a stranger', 'something else']);
});

test('nothing that a stranger sends is obeyed by a terminal', () => {
  const { told: each, heard } = told();
  each.say('\u001b[2Jgone\u009b1m\u202e');
  expect(heard).toEqual(['?[2Jgone?1m?']);
});

test('says why something was dropped; that a node has moved is nothing to tell', () => {
  expect(tellDropping(2, { why: 'key', from: '10.0.0.9:40001' })).toBe('member 2 is dropping data from 10.0.0.9:40001: authentication failed (different secret or label, or corrupted in transit). Further drops are only counted.');
  expect(tellDropping(2, { why: 'update', from: 7 })).toContain('from node 7: an update exceeds');
  expect(tellDropping(2, { why: 'other', from: '10.0.0.9:40001' })).toBeUndefined();
});

test('a trouble is told once while it lasts, and again when it comes back', () => {
  const [told, said] = [new Told(), [] as string[]];
  told.listen((sentence) => said.push(sentence));
  for (const sentence of ['gone', 'gone', undefined, 'gone']) told.sayWhile('network', sentence);
  expect(said).toEqual(['gone', 'gone']);
});

test('a live view hears what was said just before it opened', () => {
  const { told: each } = told();
  const heard: string[] = [];
  each.say('member 0 has failed');
  each.listen((sentence) => heard.push(sentence));
  expect(heard).toEqual(['member 0 has failed']);
});
