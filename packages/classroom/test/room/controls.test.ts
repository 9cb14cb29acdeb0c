import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import * as v from 'valibot';
import { Control, projectorControls } from '../../room/projector-controls.ts';
import { CLUSTER_KEYS } from '../../../../src/cluster/live.ts';
import { VIEWER_KEYS } from '../../../../src/terminal-viewer/playing/viewer-keys.ts';
import { SHARED_KEYS } from '../../../../src/terminal/shared-keys.ts';
import { WATCH_KEYS } from '../../../../src/watch/actions/shortcuts.ts';
import { ACT_KEYS, HIDE_KEY, effectOf } from '../../room/projector-keys.ts';
import { SavedPolls } from '../../room/saved-polls.ts';
import { canAsk, SlideState } from '../../room/slide-state.ts';

const parseSlideState = (fields: object) => v.parse(SlideState, fields);
const QUESTION = { text: 'How many?', answers: ['1', '2', '3'] };
const press = (step: number) => ({ command: { do: 'press', step } });
const select = (step: number) => ({ command: { do: 'step', step } });

test.each([
  ['G starts the rumor', { key: 'G' }, 'page', {}, { command: { do: 'act', act: 'rumor' } }],
  ['Escape stops', { key: 'Escape' }, 'page', {}, { command: { do: 'act' } }],
  ['x hides a name', { key: 'x' }, 'button', {}, { command: { do: 'hide' } }],
  ['w goes to the field', { key: 'w' }, 'page', {}, { field: 'focus' }],
  ['an unknown key does nothing', { key: 'z' }, 'page', { act: 'cut' }, {}],
  ['Ctrl+D is left to the browser', { key: 'd', ctrlKey: true }, 'page', {}, {}],
  ['Alt+D is left to the browser', { key: 'd', altKey: true }, 'page', {}, {}],
  ['Space advances', { key: ' ' }, 'page', {}, press(1)],
  ['Space is left to a button', { key: ' ' }, 'button', {}, {}],
  ['a held clicker advances once', { key: 'PageDown', repeat: true }, 'page', {}, {}],
  ['Right selects between demonstrations', { key: 'ArrowRight' }, 'page', { lastAct: 'cut' }, select(1)],
  ['Right advances a demonstration', { key: 'ArrowRight' }, 'page', { act: 'cut' }, press(1)],
  ['Left selects before the first one', { key: 'ArrowLeft' }, 'page', {}, select(-1)],
  ['Left reopens the last replay', { key: 'ArrowLeft' }, 'page', { lastAct: 'cut' }, press(-1)],
  ['a letter in the field is text', { key: 'g' }, 'end of field', {}, {}],
  ['Enter leaves the field', { key: 'Enter' }, 'field', {}, { field: 'blur' }],
  ['Right moves the cursor', { key: 'ArrowRight' }, 'field', {}, {}],
  ['Right after the text advances', { key: 'ArrowRight' }, 'end of field', {}, { field: 'blur', ...press(1) }],
  ['a clicker works from the field', { key: 'PageUp' }, 'field', {}, press(-1)],
] as const)("on the projector's page, %s", (_, key, focus, view, effect) => {
  expect(effectOf(key, focus, view)).toEqual(effect);
});

describe("a slide's state", () => {
  test('keeps its valid fields', () => {
    const timetable = [{ name: 'push', title: 'Step 02', minutes: 30 }];
    const poll = { id: 'a', question: QUESTION, isClosed: true, hands: [0, 4, 1], right: 2 };
    const state = { ...poll, classId: 7, changedAt: 5, isHidden: true, act: 'cut', position: 0, request: 'reset' };
    expect(parseSlideState({ ...state, part: 'push', timetable, other: 1 })).toEqual({
      ...state,
      part: 'push',
      timetable,
    });
  });

  test.each([
    { id: 7 },
    { hands: [1, 0.5] },
    { right: 3 },
    { act: 'toString' },
    { request: 'quit' },
    { timetable: [{ name: 1, minutes: 5 }] },
    { timetable: [{ name: 'push', minutes: '5' }] },
    { question: { text: 'Which?', answers: ['1', '2'] } },
  ])('drops %j', (fields) => {
    expect(parseSlideState({ classId: 1, changedAt: 5, ...fields })).toEqual({ classId: 1, changedAt: 5 });
  });

  test('asks no question of more than 1,000 bytes', () => {
    expect(['e', '€'].map((letter) => canAsk({ ...QUESTION, text: letter.repeat(400) }))).toEqual([true, false]);
  });
});

describe("the projector's routes", () => {
  function open() {
    const calls: unknown[][] = [];
    const spy =
      (name: string) =>
      (...args: unknown[]) =>
        calls.push([name, ...args.filter((each) => typeof each !== 'object')]) > 0;
    const names = ['setRumor', 'act', 'press', 'select', 'moveSelection', 'toggleName', 'showSlide'];
    const view = { say: 'Hello' };
    const projector = { ...Object.fromEntries(names.map((name) => [name, spy(name)])), view: () => view };
    return { calls, view, handle: projectorControls(projector as never, '<p>The view</p>', spy('onSlide')) };
  }

  test.each([
    [{ do: 'words', words: 'Cake' }, [['setRumor', 'Cake']], []],
    [{ do: 'act', act: 'lid' }, [['act', 'lid']], []],
    [{ do: 'press', step: -1, act: 'cut' }, [['press', -1, 'cut']], []],
    [{ do: 'step', step: 9 }, [['moveSelection', 1]], []],
    [{ do: 'choose', id: 4 }, [['select', 4]], []],
    [{ do: 'hide', id: 4 }, [['select', 4], ['toggleName']], []],
    [{ do: 'page' }, [], ['html']],
    [{ do: 'slide', changedAt: 5 }, [], ['view', 'isLeading', 'qr']],
    [{ do: 'view' }, [], ['view', 'isLeading', 'qr']],
    [{ do: 'slide', classId: 1, changedAt: 5 }, [['showSlide'], ['onSlide']], ['view', 'isLeading', 'qr']],
  ])('carry out %j', (fields, expected, replyKeys) => {
    const { calls, handle } = open();
    expect(Object.keys(handle(v.parse(Control, fields))!)).toEqual(replyKeys);
    expect(calls).toEqual(expected);
  });
});

test('saved votes return only to their own class, and damaged ones are left out', () => {
  const folder = mkdtempSync(join(tmpdir(), 'polls-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'polls.json');
  const poll = { id: 'a', question: { ...QUESTION, number: 1 }, votes: [[101, 2]], hands: [0, 3, 0] } as const;
  const damaged = [{ id: 5 }, { question: {} }, { hands: ['3'] }, { votes: 'none' }, { votes: [[101, null]] }];
  new SavedPolls(file).save(7, [poll as never, ...damaged.map((fields) => ({ ...poll, ...fields }) as never)]);
  expect([7, 8].map((classId) => new SavedPolls(file).load(classId))).toEqual([[poll], []]);
  writeFileSync(file, '{"version":1,"classId":7,"polls":"');
  expect(new SavedPolls(file).load(7)).toEqual([]);
});

test("the projector's faults have the viewer's keys, and its other keys have no meaning there or in watch mode", () => {
  const { crash, partition, loss } = SHARED_KEYS;
  expect([ACT_KEYS.lid[0], ACT_KEYS.cut[0], ACT_KEYS.loss[0]]).toEqual([
    crash.keys[0],
    partition.keys[0],
    loss.keys[0],
  ]);
  const taken = [...WATCH_KEYS, ...VIEWER_KEYS, ...CLUSTER_KEYS].flatMap(({ keys }) => keys);
  expect([ACT_KEYS.rumor[0], HIDE_KEY].filter((key) => taken.includes(key))).toEqual([]);
});
