/** What watch mode knows about the room, and shows of it on every page. */
import type { Session } from '../../../src/watch/session/page.ts';
import { askInstructorShortcut } from './ask-instructor.ts';
import { bannerLines, voteShortcut, type ShownNews } from './banner.ts';
import { readRoomLink, type RoomLink } from './help-request.ts';
import { readRoomFile } from './news-file.ts';

const ROOM_POLL_MS = 1_000;
const NEWS_POLL_MS = 250;
/** An editor may save while the learner types, so a save hides only news that there was time to read. */
const READING_TIME_MS = 15_000;

export class RoomOverlay {
  readonly #root: string;
  readonly #session: Session;
  #room: RoomLink | undefined;
  #news: ShownNews = {};
  /** The news as it was last read, and when it changed. */
  #read: { readonly text: string | undefined; readonly time: number } = { text: undefined, time: 0 };

  constructor(root: string, session: Session) {
    this.#root = root;
    this.#session = session;
  }

  /** Set while the learner is in a room. */
  get room(): RoomLink | undefined {
    return this.#room;
  }

  start(): void {
    setInterval(() => this.#followRoom(), ROOM_POLL_MS).unref();
    setInterval(() => this.#followNews(), NEWS_POLL_MS).unref();
    this.#session.subscribe((event) => {
      const isSave = event.type === 'testing' && event.isSave;
      const isShown = bannerLines(this.#news).length > 0;
      if (isSave && isShown && Date.now() - this.#read.time >= READING_TIME_MS) this.#hideNews();
    });
  }

  /** The learner may join or leave, and a request for help may change, in another process. */
  #followRoom(): void {
    const [session, before] = [this.#session, this.#room];
    const room = readRoomLink(this.#root, session.state.code);
    if (room?.pid === before?.pid && room?.wantsHelp === before?.wantsHelp) return;
    this.#show(room, this.#news);
    if (before?.wantsHelp === true) {
      session.notify(room === undefined ? 'You have left the room.' : 'Your help request was cleared.');
    } else if (before === undefined && session.host.plain) {
      session.notify('You are in a room. Press ! to ask the instructor for help.');
    }
  }

  #followNews(): void {
    const news = this.#room && readRoomFile(this.#room, 'news');
    const text = JSON.stringify(news);
    if (text === this.#read.text) return;
    this.#read = { text, time: Date.now() };
    this.#show(this.#room, news ?? {});
  }

  #hideNews(): void {
    this.#show(this.#room, { ...this.#news, isHidden: true });
  }

  #show(room: RoomLink | undefined, news: ShownNews): void {
    this.#room = room;
    this.#news = news;
    if (room === undefined) return this.#session.setOverlay(undefined);
    const ask = askInstructorShortcut(room, (changed) => this.#show(changed, this.#news));
    const vote = news.question === undefined ? [] : [voteShortcut(room, news.question.number)];
    const lines = bannerLines(news);
    const banner = lines.length === 0 ? undefined : { lines, keys: vote, hide: () => this.#hideNews() };
    this.#session.setOverlay({ keys: [ask, ...vote], banner });
  }
}
