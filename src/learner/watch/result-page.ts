import { drawFrame } from '../../view/frame.ts';
import { join, line, type Line, type Size } from '../../terminal/line.ts';
import { CLUSTER_STEP, dependenciesOf } from '../../course/content/steps.ts';
import { standingsOf } from '../progress/standing.ts';
import { isDone } from '../../runner/tests/outcome.ts';
import { tellPrinted } from '../../terminal/printable.ts';
import { failureLines, verdictParts, tellBrokenEarlier, partStartedBy } from '../../runner/tests/render-outcome.ts';
import { wrap } from '../../terminal/wrap.ts';
import { BUSY } from '../../terminal/progress.ts';
import { guessLines, questionLines } from './guess.ts';
import { isGreen, replayOf, shownFailure, stepOf, type LoopState } from './state.ts';

/** A picture of less than this is not worth its place. */
export const LEAST_PICTURE = 3;
/** Advice never shortens an explanation to fewer lines than this. */
const LEAST_FAILURE = 3;
/** If less than this would be left of an explanation, what is told besides it goes first. */
const LEAST_WITH_REST = 8;
/** With a smaller share of its rows, a small world confuses more than it explains. */
const LEAST_OF_A_WORLD = 2 / 3;
/** What a program prints gets so many lines while there is a picture. */
const MOST_PRINTED = 3;
const COUNTEREXAMPLE = 'Found a counterexample. Press w to see it in full.';

/** The verdict, and below it the rumor spreading, or the question that comes before it. */
export function verdictBody(state: LoopState, size: Size, room: number, unicode: boolean): Line[] {
  const whole = questionLines(state, size.columns);
  // In a low window, the answers to choose from matter more than why the last answer was right.
  const bare = questionLines({ ...state, recalled: undefined }, size.columns);
  const right = state.questions?.last?.right;
  const recap = state.recalled === undefined || bare.length > room ? [] : [line(state.recalled === right ? `  ${right} is correct.` : `  The answer is ${right}.`)];
  const question = whole.length <= room ? whole : [...recap, ...bare];
  const known = state.early !== undefined || state.outcome !== undefined;
  if (!known) return question.slice(0, room);
  const { explained, advice, rest } = wordsOf(state, size.columns);
  if (question.length > 0) {
    const words = [...explained, ...advice, ...rest, line('-'.repeat(size.columns), 'dim')];
    return [...(words.length + question.length <= room ? words : []), ...question].slice(0, room);
  }
  const pictured = state.film !== undefined || state.recording || state.failingWorld !== undefined;
  // The explanation is what the learner needs, so the visualization gets only the rows that are left.
  const words = [...explained.slice(0, explained.findLastIndex((each) => each.length > 0) + 1), ...advice, ...rest];
  const picture = room - 1 - words.length;
  if (!pictured) return withoutPicture({ explained, advice, rest }, room, state);
  if (picture < LEAST_PICTURE) {
    const told = withoutPicture({ explained, advice, rest }, room, state);
    const offer = state.failingWorld === undefined ? 'Enlarge the window to see the run.' : COUNTEREXAMPLE;
    return told.length < room ? [...told, line(`  ${offer}`, 'dim')] : told;
  }
  return [...words, line('-'.repeat(size.columns), 'dim'), ...pictureOf(state, { columns: size.columns, rows: picture + 1 }, unicode)];
}

/** Where there is little room even so, the failure and where to look matter most: the first lines count the others anyway. */
function withoutPicture({ explained, advice, rest }: Words, room: number, state: LoopState): Line[] {
  const most = Math.max(LEAST_FAILURE, room - advice.length);
  const left = most - rest.length;
  const shown = left < Math.min(explained.length, LEAST_WITH_REST) ? most : left;
  return [...shortened(explained, shown, state), ...advice, ...rest].slice(0, room);
}

function pictureOf({ film, position, early, busy, failingWorld, outcome }: LoopState, size: Size, unicode: boolean): Line[] {
  const small = failingWorld !== undefined && outcome !== undefined && !isDone(outcome) ? smallWorldLines(failingWorld, size.rows - 1) : [];
  if (small.length > 1 || (small.length === 1 && film === undefined)) return small;
  const options = { unicode, brief: true, overview: true, status: outcome?.step === CLUSTER_STEP.number ? 'SIMULATED' : '' };
  if (film !== undefined) return [...small, ...drawFrame(film, position, { ...size, rows: size.rows - small.length }, options)];
  return [
    line(
      early === undefined
        ? `  simulating your code …${busy === true ? ` ${BUSY}` : ''}`
        : '  the simulation starts when the tests finish',
      'dim',
    ),
  ];
}

/** Where there is little room, the reason goes first, and then the first arrows: the last ones are where it breaks. */
function smallWorldLines(lines: readonly Line[], room: number): Line[] {
  if (lines.length < room) return [line('  Your code also fails on this counterexample:', 'dim'), ...lines];
  const title = line(`  ${COUNTEREXAMPLE}`, 'dim');
  const blank = lines.findIndex((each) => each.length === 0);
  const [heading, ...arrows] = lines.slice(0, blank);
  const below = lines.slice(blank + 1);
  const caption = below.slice(0, below.findIndex((each) => each.length === 0 || partStartedBy(each) === 'because'));
  const shown = room - 2 - caption.length;
  return shown < LEAST_OF_A_WORLD * arrows.length ? [title] : [title, heading!, ...arrows.slice(-shown), ...caption];
}

interface Words {
  /** The failure. */
  readonly explained: Line[];
  /** Where to look instead. */
  readonly advice: Line[];
  /** What is short anyway. */
  readonly rest: Line[];
}

function wordsOf(state: LoopState, columns: number): Words {
  const telling = { width: columns, keys: true };
  if (state.early !== undefined) return { explained: failureLines(state.early, { ...telling, step: stepOf(state).number }), advice: [], rest: [] };
  const { explained, counted } = verdictParts(state.outcome!, telling);
  const printed = tellPrinted(state.outcome!.printed, MOST_PRINTED);
  const advice = earlierLines(state, columns);
  const rest = [...counted, ...doubtLines(state, columns), ...comparedLines(state, columns), ...guessLines(state, columns), ...typeLines(state, columns), ...faultLines(state, columns), ...printed];
  // The verdict on the code before this save must not be taken for the new one.
  return state.testing ? { explained: explained.map(dimmed), advice: advice.map(dimmed), rest: rest.map(dimmed) } : { explained, advice, rest };
}

/** The search sees some mistakes that no test does. */
export function doubtLines(state: LoopState, columns = Infinity): Line[] {
  if (state.failingWorld === undefined || !isGreen(state)) return [];
  return wrap('  But your code fails in a case that the tests miss. Press w to see it.', columns).map((text) => line(text, 'suspect'));
}

/** The number that this step changes, beside that of the step before. */
export function comparedLines({ compared, progress }: LoopState, columns = Infinity): Line[] {
  if (compared === undefined) return [];
  const { what, before, now } = compared;
  return wrap(`  ${what}: ${before} with step ${progress.current - 1}, ${now} with this one`, columns).map((text) => line(text, 'bold'));
}

function dimmed(spans: Line): Line {
  return spans.map((span) => ({ ...span, style: 'dim' }));
}

/** A step that does not pass although an earlier one is broken: what fails here may be that one's fault. */
export function earlierLines(state: LoopState, columns = Infinity): Line[] {
  const { progress, files, outcome } = state;
  if (outcome === undefined || isDone(outcome)) return [];
  const failure = shownFailure(state)?.failure ?? outcome.trouble?.failure;
  const earlier = dependenciesOf(stepOf(state));
  const broken = earlier[standingsOf(files, progress.tested, earlier).indexOf('open')];
  if (broken === undefined || failure?.kind === 'todo') return [];
  return wrap(`  ${tellBrokenEarlier(broken.number)}`, columns).map((text) => line(text));
}

/** The first lines: what the code did, and what was expected. Why it matters comes last, and can wait. */
function shortened(explained: readonly Line[], most: number, state: LoopState): Line[] {
  if (explained.length <= most) return [...explained];
  const withoutBlank = explained.at(-1)?.length === 0 ? explained.slice(0, -1) : explained;
  if (withoutBlank.length <= most) return [...withoutBlank];
  const run = replayOf(shownFailure(state)) === undefined ? '' : ', v to replay';
  return [...withoutBlank.slice(0, most - 1), line(`    … press t for more${run}`, 'dim')];
}

/** The first type error of the file. */
export function typeLines({ types }: Pick<LoopState, 'types'>, columns = Infinity): Line[] {
  if (types === undefined) return [];
  const more = types.count > 1 ? `  (+${types.count - 1} more)` : '';
  return wrap(`  types: ${types.first}${more}`, columns).map((text) => line(text, 'suspect'));
}

/** Why there is no picture. A TODO, and a file that does not load, are told by the tests already. */
export function faultLines({ fault, film, outcome }: LoopState, columns = Infinity): Line[] {
  if (fault === undefined || film !== undefined || outcome?.trouble !== undefined || fault.failure?.kind === 'todo') return [];
  const place = fault.place === undefined ? [] : [join(line('    at '), line(fault.place, 'place'))];
  return [...wrap(`  simulation: ${fault.sentence}`, columns).map((text) => line(text)), ...place];
}
