import { expect, test } from 'vitest';
import { blameStep, floodDetector } from '../../room/blame-step.ts';

const stack = `TypeError: no such peer
    at selectPeers (/home/ann/.workshop/room/1/0/01-peer-selection/select-peers.ts:12:3)
    at Detector.handle (/home/ann/.workshop/room/1/0/05-failure-detection/failure-detection.ts:57:10)`;

test('blames the innermost learner step in the stack trace', () => {
  expect(blameStep({ sentence: '', stack }, [1, 5])).toEqual({ step: 1, line: 12 });
  expect(blameStep({ sentence: '', stack }, [4, 5])).toEqual({ step: 5, line: 57 });
  expect(blameStep({ sentence: '', stack: 'at handle (file:///C:/ann/04-rumor-decay/rumor-decay.ts)' }, [4])).toEqual({
    step: 4,
  });
});

test.each([
  ['push', 200, 0, undefined],
  ['push', 201, 0, 'push'],
  ['push', 1000, 5, undefined],
  ['feedback', 1900, 0, undefined],
  ['feedback', 2100, 0, 'feedback'],
])('sending %s %i times, %i ms apart, is a flood of %s', (type, count, interval, sends) => {
  const detect = floodDetector();
  const faults = Array.from({ length: count }, (_, index) => detect(type, index * interval));
  expect(faults.find(Boolean)?.sends).toBe(sends);
});

test('blames a flood on the step that sends that message type', () => {
  expect(blameStep({ sentence: '', sends: 'push' }, [1, 2, 3])).toEqual({ step: 2 });
  expect(blameStep({ sentence: '', sends: 'ping' }, [1, 5, 6])).toEqual({ step: 5 });
});

test("falls back to the learner's last step, if there is one", () => {
  expect(blameStep({ sentence: '' }, [1, 2, 3])).toEqual({ step: 3 });
  expect(blameStep({ sentence: '', stack }, [])).toBeUndefined();
});
