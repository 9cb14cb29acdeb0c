import { minutesOf, PATHS, type Path, type Slide } from '../deck/slide-format.ts';
import { withKeys } from './shortcut-notes.ts';
import { withQuestion, type Questions } from './question.ts';
import { withoutEmptyTables, withStepText, type OwnStep } from '../deck/course-slides.ts';

/** What a slide can say that stands elsewhere: what the lessons ask, and where the repository is. */
export interface Course {
  readonly questions: Questions;
  readonly repository: { readonly address: string; readonly folder: string };
  /** How many steps this path teaches, and which of those are the instructor's own. */
  readonly stepCount?: number;
  readonly ownSteps?: readonly OwnStep[];
}

const NOWHERE: Course = { questions: {}, repository: { address: 'ADDRESS', folder: 'rumor-has-it' } };
/** In fewer minutes nobody writes a step: it is only shown. */
const LEAST_TO_WRITE = 5;
const NUMBERS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine', 'Ten'];

/** A path also shows the text that is marked for its base. */
const BASE_PATHS: Partial<Record<Path, Path>> = { all: 'day', talk: '90' };
const PATH_TEXT = new RegExp(`\\{(not )?((?:(?:${PATHS.join('|')}) ?)+): ([^{}]*)\\}`, 'g');

/** Does the room write on this slide, on this path? */
export function isExercise(slide: Slide, path: Path): boolean {
  if (path === 'talk') return false;
  // An exercise that was planned to be short is still an exercise.
  return slide.classes === 'exercise' && minutesOf(slide, path) >= Math.min(LEAST_TO_WRITE, slide.minutes / 4);
}

/**
 * The Markdown of a slide as it is shown on a path: `{minutes}` are its minutes there, and what
 * stands in `{90: …}` or `{not 90: …}` is said there only, or everywhere else.
 */
export function textOf(slide: Slide, path: Path, { questions, repository, stepCount = 0, ownSteps = [] }: Course = NOWHERE): string {
  const filled = withKeys(withQuestion(slide.markdown, questions), isExercise(slide, path))
    .replaceAll('{repository}', repository.address)
    .replaceAll('{folder}', repository.folder)
    .replaceAll('{minutes}', String(minutesOf(slide, path)))
    .replaceAll('{step count}', `${NUMBERS[stepCount] ?? stepCount} ${stepCount === 1 ? 'step' : 'steps'}`);
  // Text for a step may be inside text for a path, or the other way around.
  const text = withoutEmptyTables(withPathText(withStepText(withPathText(filled, path), path, ownSteps), path));
  return unbroken(/^Note:$/m.test(text) ? `${text.trimEnd()}\n\n**Minutes.** ${minutesOf(slide, path)}.\n` : text);
}

function withPathText(markdown: string, path: Path): string {
  return markdown.replace(PATH_TEXT, (_, not: string | undefined, names: string, words: string) => {
    const isNamed = names.split(' ').some((name) => name === path || name === BASE_PATHS[path]);
    return isNamed === (not === undefined) ? words : '';
  });
}

/** Keeps together what a line must not break: “et al.”, “step 06”, and a span of numbers such as 02–04. */
function unbroken(text: string): string {
  return text.replaceAll('et al.', 'et\u00a0al.').replace(/\b([Ss]teps?) (0\d)\b/g, '$1\u00a0$2').replace(/(\d)–(\d)/g, '$1–\u2060$2');
}
