/** Shows the room's poll and demonstration below the current page. */
import { join, line, type Line } from '../../platform/text/line.ts';
import { printableName } from '../../platform/text/printable.ts';
import type { Session, Shortcut } from '../session/page.ts';
import type { WatchState } from '../session/state.ts';
import { readRoomFile, writeRoomFile } from './news-file.ts';

const POLL_INTERVAL_MS = 250;
/** An editor may save while the learner types, so a save hides only news that there was time to read. */
const READING_TIME_MS = 15_000;

export function followNews(session: Session): void {
  let shown: string | undefined;
  let shownAt = 0;
  setInterval(() => {
    const { room } = session.state;
    const news = room && readRoomFile(room, 'news');
    if (JSON.stringify(news) === shown) return;
    shown = JSON.stringify(news);
    shownAt = Date.now();
    session.dispatch({ type: 'news', news });
  }, POLL_INTERVAL_MS).unref();
  session.subscribe((event) => {
    const isSave = event.type === 'testing' && event.isSave;
    if (isSave && hasBanner(session.state) && Date.now() - shownAt >= READING_TIME_MS) hide(session);
  });
}

export function bannerLines({ news = {} }: WatchState, canHide = false): Line[] {
  const { question, vote, headline, lines = [], isHidden } = news;
  let title = headline;
  let text = lines.join(' ');
  if (question !== undefined) {
    title = vote === undefined ? `Class poll: ${question.text}` : `You voted "${question.answers[vote]}".`;
    text = `Press ${question.answers.map((answer, index) => `[${index + 1}] ${answer}`).join('  ')}`;
  }
  if (isHidden === true || (title === undefined && text === '')) return [];
  const rows = [line(` ${printableName(title ?? 'From the class:')}`, 'fresh')];
  if (text !== '') rows.push(line(` ${printableName(text)}`, 'bold'));
  return canHide ? rows.with(0, join(rows[0]!, line('  (esc hides)', 'dim'))) : rows;
}

export function hasBanner(state: WatchState): boolean {
  return bannerLines(state).length > 0;
}

function hide(session: Session): void {
  session.dispatch({ type: 'news', news: { ...session.state.news, isHidden: true } });
}

export const hideNewsShortcut: Shortcut = {
  keys: ['escape'],
  help: 'hide the banner',
  isAvailable: hasBanner,
  run: hide,
};

export const voteShortcut: Shortcut = {
  keys: ['1', '2', '3'],
  help: "vote in the class's poll",
  isAvailable: ({ room, news }) => room !== undefined && news?.question !== undefined,
  run(session, key) {
    const { room, news } = session.state;
    const vote = { question: news!.question!.number, answer: Number(key) - 1, at: Date.now() };
    if (!writeRoomFile(room!, 'vote', vote)) session.notify('Cannot write to .workshop, so vote by hand.');
  },
};
