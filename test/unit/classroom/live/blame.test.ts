import { expect, test } from 'vitest';
import { blame } from '../../../../src/classroom/live/blame.ts';

const stack = `TypeError: no such peer
    at selectPeers (/home/ann/.workshop/room/1/0/01-peer-selection/select-peers.ts:12:3)
    at Detector.handle (/home/ann/.workshop/room/1/0/05-failure-detection/failure-detection.ts:57:10)`;

test('a stack leads to the innermost step that is somebody’s own', () => {
  expect(blame({ sentence: '', stack }, [1, 5])).toEqual({ step: 1, line: 12 });
  expect(blame({ sentence: '', stack }, [4, 5])).toEqual({ step: 5, line: 57 });
  expect(blame({ sentence: '', stack: 'at handle (file:///C:/ann/04-rumor-decay/rumor-decay.ts)' }, [4])).toEqual({
    step: 4,
  });
});

test('too many messages of a kind are the work of the step that makes them', () => {
  expect(blame({ sentence: '', sends: 'push' }, [1, 2, 3])).toEqual({ step: 2 });
  expect(blame({ sentence: '', sends: 'ping' }, [1, 5, 6])).toEqual({ step: 5 });
});

test('without a trace it is the last of their own steps, and nobody where there is none', () => {
  expect(blame({ sentence: '' }, [1, 2, 3])).toEqual({ step: 3 });
  expect(blame({ sentence: '', stack }, [])).toBeUndefined();
});
