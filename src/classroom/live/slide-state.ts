/** What the deck tells the room. Each message repeats the whole state, so a lost or repeated one is harmless. */
import { ACTS, type ActName } from './acts/acts.ts';
import { isQuestion, type Question } from './notice.ts';

export type Asked = Omit<Question, 'number'>;

/** A row of the timetable. */
export interface Part {
  /** Unique within the timetable. */
  readonly name: string;
  /** What the timetable calls it, if that is not its name. */
  readonly title?: string | undefined;
  readonly minutes: number;
}

/** What the class should be doing. */
export interface Cue {
  /** Identifies the slide that asks the question. */
  readonly id?: string | undefined;
  readonly question?: Asked | undefined;
  readonly isClosed?: boolean | undefined;
  /** The raised hands for each answer. */
  readonly hands?: readonly number[] | undefined;
  /** The correct answer, once the slide marks it. */
  readonly right?: number | undefined;
  /** The demonstration that the question belongs to. */
  readonly act?: ActName | undefined;
  /** Present once the demonstration has started: the frame of its replay, or 0 for the class as it is. */
  readonly position?: number | undefined;
  /** Sent only until the room has answered, so that a restarted room starts nothing by itself. */
  readonly request?: (typeof REQUESTS)[number] | undefined;
}

export interface SlideState extends Cue {
  /** The class that this state belongs to. The decks of earlier releases do not say. */
  readonly classId?: number | undefined;
  /** When the instructor last used this window. If several have the deck open, the latest leads. */
  readonly changedAt: number;
  readonly isHidden?: boolean | undefined;
  /** The name of the slide's part in the timetable. */
  readonly part?: string | undefined;
  readonly timetable?: readonly Part[] | undefined;
}

const REQUESTS = ['start', 'conclude', 'reset'] as const;
/** A longer question would not fit in a bulletin, so its slide keeps to raised hands. */
const MAX_QUESTION_BYTES = 1_000;

export function canAsk(question: unknown): question is Asked {
  const numbered: unknown = { ...Object(question), number: 0 };
  return isQuestion(numbered) && new TextEncoder().encode(JSON.stringify(numbered)).length <= MAX_QUESTION_BYTES;
}

export function parseActName(value: unknown): ActName | undefined {
  return typeof value === 'string' && Object.hasOwn(ACTS, value) ? (value as ActName) : undefined;
}

/** Copies the valid fields out of a request. */
export function parseSlideState(fields: Readonly<Record<string, unknown>>): SlideState {
  const { classId, changedAt, id, question, hands, right, position, part, timetable } = fields;
  return {
    classId: isCount(classId) ? classId : undefined,
    changedAt: isCount(changedAt) ? changedAt : Date.now(),
    isHidden: fields.isHidden === true,
    id: typeof id === 'string' ? id : undefined,
    question: canAsk(question) ? { text: question.text, answers: question.answers } : undefined,
    isClosed: fields.isClosed === true,
    hands: Array.isArray(hands) && hands.every(isCount) ? hands : undefined,
    right: isCount(right) && right < 3 ? right : undefined,
    act: parseActName(fields.act),
    position: isCount(position) ? position : undefined,
    request: REQUESTS.find((each) => each === fields.request),
    part: typeof part === 'string' ? part : undefined,
    timetable: Array.isArray(timetable) && timetable.every(isPart) ? timetable : undefined,
  };
}

function isPart(value: unknown): value is Part {
  const { name, title = '', minutes } = Object(value) as Record<string, unknown>;
  return typeof name === 'string' && typeof title === 'string' && isCount(minutes);
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
