import { parseFields } from './badge.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { isQuestion } from './notice.ts';
import { qrSvg } from './qr.ts';
import type { Projector } from './projector.ts';
import type { Route } from './web-server.ts';

const REFRESH_INTERVAL_MS = 150;
/** The view is repeated this often, so that the page can tell a quiet room from a frozen one. */
const REPEAT_INTERVAL_MS = 3_000;
/** A longer question would not fit in a bulletin, so its slide keeps to raised hands. */
const MAX_QUESTION_BYTES = 1_000;

/** The projector page's event stream and command endpoint. Both require `key` in the URL. */
export function projectorRoutes(projector: Projector, key: string): Readonly<Record<string, Route>> {
  return {
    '/wall/events': {
      open(query, send) {
        if (!query.has(key)) return undefined;
        let [lastView, lastQrUrl] = ['', ''];
        const sendChanges = (): void => {
          const view = projector.view();
          const { phone = '' } = view;
          if (phone !== lastQrUrl) send(JSON.stringify({ qr: qrSvg((lastQrUrl = phone)) }));
          const json = JSON.stringify(view);
          if (json !== lastView) send((lastView = json));
        };
        sendChanges();
        const timers = [
          setInterval(sendChanges, REFRESH_INTERVAL_MS),
          setInterval(() => send(lastView), REPEAT_INTERVAL_MS),
        ];
        return () => timers.forEach(clearInterval);
      },
    },
    '/wall/do': {
      post(query, text) {
        if (!query.has(key)) return false;
        const { do: command, act, id, step, words, question, isClosed } = parseFields(text);
        const name = typeof act === 'string' && Object.hasOwn(ACTS, act) ? (act as ActName) : undefined;
        if (command === 'act') projector.act(name);
        if (command === 'press') projector.press(step === -1 ? -1 : 1, name);
        if (command === 'words' && typeof words === 'string') projector.setRumor(words);
        if (command === 'poll') showPoll(projector, question, isClosed === true);
        if (command === 'hide' && Number.isSafeInteger(id)) projector.select(id as number);
        if (command === 'choose') projector.select(Number.isSafeInteger(id) ? (id as number) : undefined);
        if (command === 'step') projector.moveSelection(step === -1 ? -1 : 1);
        if (command === 'hide') projector.toggleName();
        return true;
      },
    },
  };
}

function showPoll({ polls }: Projector, data: unknown, isClosed: boolean): void {
  const question: unknown = { ...Object(data), number: 0 };
  const isValid = isQuestion(question) && Buffer.byteLength(JSON.stringify(question)) <= MAX_QUESTION_BYTES;
  polls.show(isValid ? { text: question.text, answers: question.answers } : undefined, isClosed);
}
