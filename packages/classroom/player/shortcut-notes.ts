const VOTING_KEYS =
  'A, B and C each add a raised hand, and Backspace undoes the last one. With a class in the room, the first press ' +
  'reveals the votes. ';
/** Matches a simulation that waits for the speaker. The one on the title slide plays automatically. */
const SIMULATION = /<gossip-sim (?![^>]*\bautoplay\b)[^>]*>/g;
const ROUND = /(?:"|\| )(\d+): /g;

/** Adds a slide's keyboard shortcuts to its speaker notes, after the "Say" paragraph. */
export function withKeys(text: string, isExercise: boolean): string {
  const keys = isExercise ? 'The countdown starts automatically. Enter pauses it.' : keysOf(text);
  if (keys === undefined) return text;
  return text.replace(/^\*\*Say\.\*\* .*$/m, (sayLine) => `${sayLine}\n\n**Keys.** ${keys}`);
}

function keysOf(text: string): string | undefined {
  if (text.includes(' data-room='))
    return (
      'Right arrow opens the poll, reveals the votes, starts the demonstration, and steps through its replay. R ' +
      'twice starts over. Without a class, or after Escape, the slide plays a simulation instead.'
    );
  if (text.includes('<gossip-decision')) return 'Right arrow shows the runs, and then marks the winner.';
  if (/<gossip-(walkthrough|replicas)/.test(text)) return 'Right arrow shows the next row. Left arrow goes back.';
  if (text.includes('class="pair fragment'))
    return 'Right arrow runs both. Discuss, then press it again for the answer.';
  const [simulation, other] = text.match(SIMULATION) ?? [];
  if (simulation === undefined) return undefined;
  if (other !== undefined) return 'Right arrow runs both.';
  const [, stops = ''] = /\bstops=("[^"]*")/.exec(simulation) ?? [];
  const rounds = [...stops.matchAll(ROUND)].map(([, round]) => round);
  const run =
    rounds.length > 1
      ? `Right arrow runs to the next stop: round ${rounds.join(', then ')}.`
      : 'Right arrow runs the simulation.';
  const changes = simulation.includes(' changes="') ? ' Each further press makes the next change.' : '';
  return `${text.includes('<ol class="answers">') ? VOTING_KEYS : ''}${run}${changes}`;
}
