/** Shows the room's poll and demonstration below the current page. */
import { line, type Line } from '../../../src/platform/text/line.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import type { Shortcut } from '../../../src/watch/session/page.ts';
import type { RoomLink } from './help-request.ts';
import { writeRoomFile, type RoomNews } from './news-file.ts';

export type ShownNews = RoomNews & { readonly isHidden?: boolean };

export function bannerLines({ question, vote, headline, lines = [], isHidden }: ShownNews): Line[] {
  let title = headline;
  let text = lines.join(' ');
  if (question !== undefined) {
    title = vote === undefined ? `Class poll: ${question.text}` : `You voted "${question.answers[vote]}".`;
    text = `Press ${question.answers.map((answer, index) => `[${index + 1}] ${answer}`).join('  ')}`;
  }
  if (isHidden === true || (title === undefined && text === '')) return [];
  const rows = [line(` ${printableName(title ?? 'From the class:')}`, 'fresh')];
  if (text !== '') rows.push(line(` ${printableName(text)}`, 'bold'));
  return rows;
}

export function voteShortcut(room: RoomLink, question: number): Shortcut {
  return {
    keys: ['1', '2', '3'],
    help: "vote in the class's poll",
    run(session, key) {
      const vote = { question, answer: Number(key) - 1, at: Date.now() };
      if (!writeRoomFile(room, 'vote', vote)) session.notify('Cannot write to .workshop, so vote by hand.');
    },
  };
}
