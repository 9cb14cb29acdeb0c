import { guessFor, type News } from '../room/notice.ts';
import { readRoomFile, writeRoomFile, type RoomNews } from '../watch/news-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

const OWNER = { root: ROOT, pid: process.pid };
const POLL_INTERVAL_MS = 200;
const ANSWER_KEYS: Readonly<Record<string, number>> = { 1: 0, 2: 1, 3: 2, a: 0, b: 1, c: 2 };

/** Shows a demonstration's news in the room's terminal and in watch mode, and takes votes from both. */
export class NewsRelay {
  readonly #say: (sentence: string) => void;
  readonly #onGuess: (guess: string) => void;
  #news: News = {};
  #vote: RoomNews['vote'];
  #lastVoteAt = 0;

  constructor(say: (sentence: string) => void, onGuess: (guess: string) => void) {
    this.#say = say;
    this.#onGuess = onGuess;
    setInterval(() => this.#readVote(), POLL_INTERVAL_MS).unref();
  }

  get hasNews(): boolean {
    return linesOf(this.#news).length > 0;
  }

  show(news: News): void {
    if (JSON.stringify(news) === JSON.stringify(this.#news)) return;
    const isNewPoll = news.question?.number !== this.#news.question?.number;
    const printed = isNewPoll ? [] : linesOf(this.#news);
    if (isNewPoll) this.#vote = undefined;
    this.#news = news;
    for (const line of linesOf(news)) if (!printed.includes(line)) this.#say(line);
    this.#tellWatchMode();
  }

  press(key: string): void {
    if (Object.hasOwn(ANSWER_KEYS, key)) this.#cast(ANSWER_KEYS[key]!);
  }

  #readVote(): void {
    const { question } = this.#news;
    const vote = question && readRoomFile(OWNER, 'vote');
    if (vote === undefined || vote.question !== question?.number || vote.at === this.#lastVoteAt) return;
    this.#lastVoteAt = vote.at;
    this.#cast(vote.answer);
  }

  #cast(answer: number): void {
    const { question } = this.#news;
    if (question === undefined) return;
    this.#vote = answer;
    this.#onGuess(guessFor(question, answer));
    this.#say(`Your vote: ${question.answers[answer]}.`);
    this.#tellWatchMode();
  }

  #tellWatchMode(): void {
    writeRoomFile(OWNER, 'news', { ...this.#news, vote: this.#vote });
  }
}

function linesOf({ question, headline, lines = [] }: News): readonly string[] {
  if (question !== undefined)
    return [`\n${question.text}`, ...question.answers.map((each, i) => `  [${i + 1}] ${each}`)];
  return headline === undefined ? lines : [`\n>>> ${headline}`, ...lines];
}
