/** Makes the deck follow the course's order. The talk has no steps to write, so it stays whole. */
import {
  ALL_STEPS,
  indexOfStep,
  isBefore,
  isInCourse,
  REQUIRED_STEPS,
} from '../../../src/course/content/course-steps.ts';
import { idOf, labelOf, type Step } from '../../../src/course/content/step.ts';
import { escapeMarkup } from '../../../src/platform/text/markup.ts';
import type { Path, Slide } from './slide-format.ts';

/** What an instructor's own step says about itself in its lesson. */
export interface OwnStep {
  readonly number: number;
  readonly title: string;
  /** The lesson's first paragraph, if that is a question. */
  readonly question?: string | undefined;
  readonly idea?: string | undefined;
  readonly price?: string | undefined;
}

const OWN_STEPS_TEXT = /\{own steps: ([^{}]*)\}/g;
const STEP_TEXT = /\{step (\d+)(?: without (\d+))?: ([^{}]*)\}/g;
const ADJACENT_STEP_TEXTS = new RegExp(`(?:${STEP_TEXT.source})+`, 'g');
const TABLE_WITHOUT_ROWS = /^\|.*\|\n\|[-|: ]+\|\n(?!\|)/gm;

/** A step's section has the name of its folder, without the number. */
export function stepOfSection(section: string): Step | undefined {
  return ALL_STEPS.find((step) => idOf(step) === section);
}

function stepsOf({ section, needs }: Slide): number[] {
  return [stepOfSection(section)?.number ?? [], needs ?? []].flat();
}

/** Drops the slides of steps that are left out, and moves each own step's slides to its place. */
export function inCourseOrder(slides: readonly Slide[], path: Path): Slide[] {
  if (path === 'talk') return [...slides];
  const own = REQUIRED_STEPS.filter(({ isOwn }) => isOwn === true);
  const kept = slides.filter((slide) => stepsOf(slide).every(isInCourse));
  const ordered = kept.filter(({ section }) => !own.some((step) => idOf(step) === section));
  const isRequired = (number: number): boolean => REQUIRED_STEPS.some((step) => step.number === number);
  for (const step of own) {
    const isEarlier = (number: number): boolean => isRequired(number) && isBefore(number, step.number);
    const last = ordered.findLastIndex((slide) => stepsOf(slide).length > 0 && stepsOf(slide).every(isEarlier));
    const first = ordered.findIndex((slide) => stepsOf(slide).length > 0);
    const section = kept.filter((slide) => slide.section === idOf(step));
    const original = kept.slice(0, kept.indexOf(section[0]!)).filter((slide) => ordered.includes(slide)).length;
    ordered.splice(last >= 0 ? last + 1 : first >= 0 ? first : original, 0, ...section);
  }
  return ordered;
}

/** The required steps that these slides teach. An own step without a section is part of every timetable. */
export function taughtSteps(slides: readonly Slide[], sections: readonly string[]): Step[] {
  return REQUIRED_STEPS.filter(
    (step) => slides.some(({ section }) => section === idOf(step)) || (step.isOwn && !sections.includes(idOf(step))),
  );
}

/**
 * Resolves `{step 5: text}`, `{step 6 without 8: text}` and `{own steps: text}`. Those that follow each other
 * directly, such as the rows of a table, are put in the course's order.
 */
export function withStepText(markdown: string, path: Path, ownSteps: readonly OwnStep[]): string {
  const has = (number: string): boolean => path === 'talk' || isInCourse(Number(number));
  const expanded = markdown.replace(OWN_STEPS_TEXT, (_, template: string) =>
    (path === 'talk' ? [] : ownSteps).map((step) => ownStepText(step, template)).join(''),
  );
  return expanded.replace(ADJACENT_STEP_TEXTS, (texts) => {
    const shown = [...texts.matchAll(STEP_TEXT)].filter(([, step, other]) => has(step!) && !(other && has(other)));
    const placeOf = ([, step]: RegExpExecArray): number => (path === 'talk' ? 0 : indexOfStep(Number(step)));
    return shown
      .sort((a, b) => placeOf(a) - placeOf(b))
      .map(([, , , text]) => text)
      .join('');
  });
}

/** Empty if the template asks for a price, and the lesson names none. */
function ownStepText({ number, title, idea = '', question = idea, price }: OwnStep, template: string): string {
  if (price === undefined && template.includes('PRICE')) return '';
  const values: Record<string, string> = {
    NUMBER: labelOf(number),
    TITLE: title,
    QUESTION: question,
    IDEA: idea,
    PRICE: price ?? '',
  };
  const asText = (value: string): string =>
    escapeMarkup(value).replace(/[{}|*_`[\]\\]/g, (character) => `&#${character.charCodeAt(0)};`);
  return `{step ${number}: ${template.replace(/NUMBER|TITLE|QUESTION|IDEA|PRICE/g, (name) => asText(values[name]!))}}`;
}

/** A table's rows may all be about steps that are left out. */
export function withoutEmptyTables(markdown: string): string {
  return markdown.replace(TABLE_WITHOUT_ROWS, '');
}
