const HANDS = 'A, B and C each add a vote, and Backspace undoes the last one. ';
/** A picture that waits for Enter; the one of the title plays by itself. */
const PICTURE = /<gossip-sim (?![^>]*\bautoplay\b)[^>]*>/g;
const ROUND = /(?:"|\| )(\d+): /g;

/** The notes with the keys of what is on the slide, after what there is to say. */
export function withKeys(text: string, isExercise: boolean): string {
  const keys = isExercise ? 'The countdown starts automatically. Enter pauses it.' : keysOf(text);
  if (keys === undefined) return text;
  return text.replace(/^\*\*Say\.\*\* .*$/m, (said) => `${said}\n\n**Keys.** ${keys}`);
}

function keysOf(text: string): string | undefined {
  if (text.includes('<gossip-walkthrough')) return 'Right arrow shows the next row. Left arrow goes back.';
  if (text.includes('class="pair fragment')) return 'Enter runs both. Discuss, then right arrow reveals the answer.';
  const [picture, other] = text.match(PICTURE) ?? [];
  if (picture === undefined) return undefined;
  if (other !== undefined) return 'Enter runs both.';
  const [, stops = ''] = /\bstops=("[^"]*")/.exec(picture) ?? [];
  const rounds = [...stops.matchAll(ROUND)].map(([, round]) => round);
  const enter =
    rounds.length > 1 ? `Enter runs to the next stop: round ${rounds.join(', then ')}.` : 'Enter runs the simulation.';
  return `${text.includes('<ol class="answers">') ? HANDS : ''}${enter}`;
}
