import type { NodeId } from '../gossip/types.ts';
import { percent } from '../platform/text/brief.ts';
import { lossIn, outageIn } from '../sim/changes.ts';
import { inline, textOf } from '../platform/text/line.ts';
import type { Recording, Frame } from '../recording/recording.ts';
import { decays, isDown, messagesOf } from '../recording/reading.ts';
import { contextOf } from '../recording/views/scene.ts';
import { glyphsOf } from '../view/glyphs.ts';
import { describeFanout, titleOf } from './panels/header.ts';
import { messageWord } from './panels/messages.ts';
import { firstHeard, orderFor } from '../view/order.ts';
import { plainPickBars } from './panels/pick-bars.ts';
import { drawRow, planRaster, rasterHeading, type Pointed } from './panels/raster.ts';
import { topicOf } from '../view/topics/topics.ts';
import { ENDINGS, MOST_NAMED, named } from '../view/topics/words.ts';
import { summaryOf } from '../recording/views/views.ts';
import { factsOf } from '../recording/story/facts.ts';
import { storyOf } from '../recording/story/story.ts';

/** A terminal is this wide at least, and breaks no row. */
const COLUMNS = 79;
const MOST_ROWS = 60;

/** The raster of the whole run as text, below a sentence that says the same to whoever cannot see it. */
function plainRaster(film: Recording): string[] {
  const topic = topicOf(film);
  const last = film.frames.at(-1)!;
  const about = topic.about?.(film, last, undefined);
  const plan = planRaster(film, orderFor(film, topic.order, about), COLUMNS, film.frames.length);
  if (plan === undefined || film.frames.length < 2) return [];
  const pointed: Pointed = { mark: undefined, way: [], about, hasShapes: false };
  const stride = Math.ceil(film.frames.length / MOST_ROWS);
  const shown = film.frames.flatMap((_, at) => (at % stride === 0 || at === film.frames.length - 1 ? [at] : []));
  const every = stride === 1 ? '' : `, every ${stride} rounds`;
  const symbols = glyphsOf(contextOf(film, last, { about }), false).legend;
  const legend = plan.bucket > 1 ? topic.ramp : symbols.map(({ text, meaning }) => `${text} ${meaning}`).join(', ');
  return [
    `timeline: ${textOf(rasterHeading(film, plan, pointed)).trim()}${every}: ${legend}.${spreadSentence(film, about)}`,
    ...shown.map((at) => `${String(film.frames[at]!.round).padStart(plan.label - 1)} ${textOf(drawRow(film, at, plan, pointed))}`),
  ];
}

/** When half of them had heard, nine tenths, and the last: the shape of the raster in words. */
function spreadSentence(film: Recording, about: number | undefined): string {
  const { nodes } = film.scenario;
  const heard = [...firstHeard(film, about ?? -1).values()];
  if (heard.length < 2) return '';
  const roundOf = (share: number): number | undefined => heard[Math.ceil(share * nodes) - 1];
  const parts = ([['half', 0.5], ['90%', 0.9]] as const).flatMap(([name, share]) => (roundOf(share) === undefined ? [] : [`${name} by round ${roundOf(share)}`]));
  const end = `the last of ${heard.length} by round ${heard.at(-1)}`;
  const suspected = film.frames.some(({ opinions }) => opinions.some(({ suspect }) => suspect > 0));
  const verb = about === undefined ? 'was reached' : suspected ? 'suspected it' : 'marked it dead';
  return ` The first node ${verb} in round ${heard[0]}, ${[...parts, end].join(', ')}.`;
}

/**
 * A film as text that is only ever appended to: a title, one line a round, a summary, the raster. It says all
 * that the screen shows, for scripts and screen readers. Lines are as long as they need to be.
 */
export function plainLines(film: Recording): string[] {
  return [...plainStory(film), ...(film.view === 'calls' ? plainPickBars(film) : plainRaster(film.report ?? film))];
}

/** The same without the raster, for whoever is told the run after every save. */
export function plainStory(film: Recording): string[] {
  const { report = film } = film;
  return [plainTitle(film), ...report.frames.slice(1).map((frame) => plainRound(report, frame)), ...plainMoments(film), ...plainSummary(film)];
}

function plainMoments(recording: Recording): string[] {
  const { moments, ending = '', detail } = storyOf(recording);
  return [...moments.map(({ round, sentence }) => `story (round ${round}): ${sentence}`), `story (result): ${ending}${detail === undefined ? '' : ` ${detail}`}`].map(inline);
}

function plainTitle(film: Recording): string {
  const { nodes, k, loss, duplicate, seed } = film.scenario;
  const key = topicOf(film).key?.(film);
  const twice = duplicate === 0 ? '' : `, duplicate ${percent(duplicate, 1)}`;
  return `${inline(titleOf(film))}: ${nodes} nodes, ${describeFanout(film)}${decays(film) ? `, k ${k}` : ''}, loss ${percent(loss, 1)}${twice}, seed ${seed}${key === undefined ? '' : `. ${key}`}`;
}

function plainRound(film: Recording, frame: Frame): string {
  const before = film.frames[film.frames.indexOf(frame) - 1] ?? frame;
  const sentences = [
    ...worldSentences(film, frame, before),
    ...topicOf(film).story(film, frame),
    messageSentence(film, frame),
  ].filter((sentence) => sentence !== '');
  return `round ${String(frame.round).padStart(String(film.frames.length - 1).length)}: ${sentences.join('. ')}.`;
}

/** Nodes that went down or came back, a network in pieces, a loss that is not the scenario's. */
function worldSentences(film: Recording, frame: Frame, before: Frame): string[] {
  const nodes = film.scenario.nodes;
  const changed = (down: boolean): NodeId[] => {
    const found: NodeId[] = [];
    for (let node = 0; node < nodes; node++) if (isDown(frame, node) === down && isDown(before, node) !== down) found.push(node);
    return found;
  };
  const down = changed(true);
  const up = changed(false);
  const loss = lossIn(film.scenario, frame.round);
  const outage = outageIn(film.scenario, frame.round);
  return [
    down.length > 0 && film.view !== 'members' ? `node ${named(down)} went down` : '',
    up.length > 0 && film.view !== 'members' ? `node ${named(up)} recovered` : '',
    outage === undefined ? '' : outage === 'partition' ? 'the network is partitioned' : 'a link is down',
    loss !== film.scenario.loss ? `loss is ${percent(loss, 1)}` : '',
  ];
}

function messageSentence(film: Recording, frame: Frame): string {
  const messages = messagesOf(film, frame);
  if (messages.length === 0) return '';
  const shown = messages.slice(0, MOST_NAMED).map((message) => messageWord(film, message));
  const more = messages.length - shown.length + frame.unlisted;
  return `messages: ${shown.join(topicOf(film).signs.kinds ? ', ' : ' ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** What came of it, and what the signs mean. */
export function plainSummary(film: Recording): string[] {
  const last = film.frames.at(-1)!;
  const { report = film } = film;
  const topic = topicOf(report);
  const { needsMoreRounds, isCutShort } = factsOf(film);
  const advice = needsMoreRounds || isCutShort ? '; raise it with --rounds' : '';
  return [
    `end: ${inline(summaryOf(report))}`,
    ...(film.ending === undefined ? [] : [`finished after round ${last.round}: ${ENDINGS[film.ending].sentence}${advice}.`]),
    `legend: ${topic.signs.plain}.`,
    ...(film.fault === undefined ? [] : [`stopped in round ${film.fault.round}: ${inline(film.fault.sentence)}`]),
  ];
}

/** The round and the node that somebody was sent to look at. */
export function plainSpot(film: Recording, round: number | undefined, node: NodeId | undefined): string[] {
  if (round === undefined && node === undefined) return [];
  const frame = film.frames[Math.min(film.frames.length - 1, round ?? Infinity)]!;
  const about = node === undefined ? [] : topicOf(film).nodeWords(film, frame, node);
  return [`see round ${frame.round}${about.length === 0 ? ' above' : `: ${about.join('; ')}`}.`];
}
