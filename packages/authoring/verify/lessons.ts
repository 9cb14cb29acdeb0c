import { isDecision } from '../../../src/course/claims/decision.ts';
import { experimentIdFor } from '../../../src/course/content/experiment-id.ts';
import { experimentsOf, experimentsWithoutId, parseExperiments } from '../../../src/course/content/experiments.ts';
import { WHY } from '../../../src/course/content/hints.ts';
import type { Document } from '../../../src/course/content/markdown.ts';
import { readText } from '../../../src/course/content/material.ts';
import { PLACES } from '../../../src/course/content/questions.ts';
import { questionIn } from '../../../src/course/content/read-questions.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import type { Finding } from './finding.ts';

/** What a lesson has, in this order. Its review question can go anywhere. */
const PARTS = [
  'The problem',
  PLACES.guess.heading,
  'The idea',
  'Your task',
  'What you should see',
  'Now break it',
  'In the wild',
  'Bonus tasks',
  'Recap',
];
const NOT_ALWAYS = ['In the wild'];

const numberOf = (step: Step): string => String(step.number).padStart(2, '0');

export function checkLesson(step: Step, lesson: Document): Finding[] {
  if (step.isOwn === true) return checkQuestions(step, lesson);
  return [
    ...checkTitle(lesson, `Step ${numberOf(step)}: ${step.title}`),
    ...checkParts(lesson),
    ...checkQuestions(step, lesson),
  ];
}

/** The claims of an experiment are checked with the lesson's others. */
export function checkExperiments(root: string, { where }: Document): Finding[] {
  try {
    return checkExperimentIds(root, where).map((problem) => ({ where, problem }));
  } catch (error) {
    return [{ where, problem: `has an experiment that cannot be offered: ${(error as Error).message}` }];
  }
}

/** Learners' results are stored under these IDs. */
function checkExperimentIds(root: string, where: string): string[] {
  const markdown = readText(root, where);
  const experiments = parseExperiments(markdown);
  const others = ALL_STEPS.filter(({ folder }) => !where.includes(`/${folder}/`));
  const decisions = others.flatMap((step) => experimentsOf(root, step).filter(isDecision));
  const repeated = experiments.filter((each, index) =>
    [...experiments.slice(0, index), ...(isDecision(each) ? decisions : [])].some(({ id }) => id === each.id),
  );
  return [
    ...experimentsWithoutId(markdown).map(
      (title) => `has no ID for the experiment "${title}"; add <!-- id: ${experimentIdFor(title)} --> below its <summary>`,
    ),
    ...repeated.map(({ id, title }) => `gives the experiment "${title}" the ID ${id}, which another one has`),
  ];
}

function checkParts({ where, headings }: Document): Finding[] {
  const found = headings.filter(({ level, text }) => level === 2 && text !== PLACES.last.heading);
  const names = found.map(({ text }) => text);
  const expected = PARTS.filter((part) => !NOT_ALWAYS.includes(part) || names.includes(part));
  const wrong = names.findIndex((name, i) => name !== expected[i]);
  if (wrong !== -1) {
    const instead = expected[wrong] === undefined ? 'nothing' : `“## ${expected[wrong]}”`;
    return [{ where: `${where}:${found[wrong]!.line}`, problem: `has “## ${names[wrong]}” where ${instead} is expected` }];
  }
  return expected.slice(names.length).map((part) => ({ where, problem: `has no section “## ${part}”` }));
}

function checkQuestions(step: Step, lesson: Document): Finding[] {
  // An instructor's own lesson needs no question, but one that it has must be readable.
  const isExpected = (place: keyof typeof PLACES): boolean =>
    step.isOwn === true ? lesson.headings.some(({ text }) => text === PLACES[place].heading) : place === 'guess' || step.number > 1;
  return (['last', 'guess'] as const)
    .filter(isExpected)
    .filter((place) => questionIn(lesson, place) === undefined)
    .map((place) => {
      const { heading, summary } = PLACES[place];
      const problem =
        `needs a question under “## ${heading}”, with the options “a) …”, “b) …” and “c) …” on one line each, ` +
        `and the correct one collapsed under “${summary}”, as in “**c)** Round 6”`;
      return { where: lesson.where, problem };
    });
}

export function checkHints(step: Step, hints: Document): Finding[] {
  const findings = step.isOwn === true ? [] : checkTitle(hints, `Hints for step ${numberOf(step)}`);
  const all = hints.headings.filter(({ level }) => level === 2);
  const parts = all.filter(({ text }) => text !== WHY);
  if (step.isOwn !== true && all.at(-1)?.text !== WHY) {
    const problem = 'should end with “## Why”: the reasoning behind the reference solution, and one tempting mistake';
    findings.push({ where: hints.where, problem });
  }
  if (parts.length === 0) findings.push({ where: hints.where, problem: 'has no hints' });
  parts.forEach(({ text, line }, i) => {
    if (!new RegExp(`^${i + 1}\\. \\S`).test(text)) {
      findings.push({ where: `${hints.where}:${line}`, problem: `“## ${text}” should be “## ${i + 1}. ” and a title` });
    }
  });
  return findings;
}

function checkTitle({ where, headings }: Document, expected: string): Finding[] {
  const title = headings.find(({ level }) => level === 1);
  if (title?.text === expected) return [];
  return [{ where: title === undefined ? where : `${where}:${title.line}`, problem: `should have the title “# ${expected}”` }];
}
