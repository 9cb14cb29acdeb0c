/** Reads a walkthrough's script. docs/slides.md describes its syntax. */
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Row } from '../../../src/recording/walkthrough.ts';
import type { Attributes } from '../run/settings.ts';

export interface Script {
  readonly attributes: Attributes;
  readonly cues: readonly Cue[];
}

/** One line of a script: the event to show next, and its caption. */
export interface Cue extends Pick<Row, 'isProblem' | 'round' | 'caption' | 'gaps'> {
  /** The row leaves out what happened in earlier rounds. */
  readonly skips: boolean;
  /** A message type if there is a sender; `end` for the end of the round; otherwise a local event, such as `write`. */
  readonly event: string;
  /** How the ID of the timer starts. */
  readonly timer: string | undefined;
  readonly from: NodeId | 'all' | undefined;
  readonly node: NodeId | 'all' | undefined;
  /** The row shows the whole cluster, with this many of each node's messages. */
  readonly fanout: number | undefined;
}

const EVENT = /([\w-]+)(?: ([a-z]+))? (?:(\d+|all) to|at) (\d+|all)|fanout (\d+)/;
const CUE = new RegExp(`^(problem, )?(skip to )?round (\\d+)(?:, (?:${EVENT.source}))?(?: \\(([\\w, ]+)\\))?: (.+)$`);

/** The walkthroughs in a section of the deck. The first is the lesson's, so a `checked` one goes first. */
export function walkthroughsIn(markdown: string): Script[] {
  const scripts = [...markdown.matchAll(/<gossip-walkthrough( [^>]*)>([^<]*)</g)].map(([, tag, script]) => {
    const getAttribute = (name: string): string | null => {
      const match = new RegExp(` ${name}(?:="([^"]*)"|(?= |$))`).exec(tag!);
      return match === null ? null : (match[1] ?? '');
    };
    return { attributes: { getAttribute }, cues: parseScript(script!) };
  });
  const isChecked = ({ attributes }: Script): number => Number(attributes.getAttribute('checked') !== null);
  return scripts.sort((a, b) => isChecked(b) - isChecked(a));
}

/** Parses lines such as `round 1, push 0 to 2 (handle): Caption` and `problem, skip to round 9: Caption`. */
export function parseScript(script: string): Cue[] {
  const lines = script
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  return lines.map((line) => {
    const [, problem, skip, round, event = 'end', timer, from, node, fanout, gaps, caption] = CUE.exec(line) ?? [];
    if (caption === undefined || (from === undefined && node === 'all')) {
      throw new Error(`Cannot read “${line}”. Expected a line like “round 1, push 0 to 2: Caption”.`);
    }
    return {
      isProblem: problem === undefined ? undefined : true,
      round: Number(round),
      skips: skip !== undefined,
      event,
      timer,
      from: partyOf(from),
      node: partyOf(node),
      fanout: fanout === undefined ? undefined : Number(fanout),
      caption,
      gaps: gaps?.match(/\w+/g) ?? undefined,
    };
  });
}

function partyOf(text: string | undefined): NodeId | 'all' | undefined {
  return text === undefined || text === 'all' ? text : Number(text);
}
