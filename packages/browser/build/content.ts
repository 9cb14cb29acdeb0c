/** Collects what the page displays: lessons, their walkthroughs, and articles. */
import { join, posix } from 'node:path';
import { walkthroughsIn, traceWalkthrough } from '../../canvas/runs.ts';
import { loadClusterCode } from '../../../src/cluster/code.ts';
import { EXPERIMENT, parseExperiments } from '../../../src/course/content/experiments.ts';
import { parseIncident, SIZING_FILE } from '../../../src/course/content/incidents.ts';
import { hasSolutions } from '../../../src/course/content/material.ts';
import { questionsOf } from '../../../src/course/content/read-questions.ts';
import { ALL_STEPS, CLUSTER_STEP, OFFERS, stepAt } from '../../../src/course/content/course-steps.ts';
import { fileOf, idOf, type Step } from '../../../src/course/content/step.ts';
import { parseTakeaway } from '../../../src/course/content/takeaways.ts';
import { EXAMPLES_FILE } from '../../../src/course/source/own-test-files.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Article, Files, Lesson } from '../shared/protocol.ts';
import { readAll, Reference } from './reference.ts';
import type { Handout } from '../../publishing/handouts.ts';
import { readCourse } from '../../../src/course/files/course-file.ts';
import { startersToPublish } from '../../publishing/edition.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import type { Walkthrough } from '../../../src/recording/walkthrough.ts';
import { problemIn, readWalkthrough } from '../../../src/course/content/walkthroughs.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { currentTests } from '../../../src/course/content/test-files.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';

/** Each subfolder of incidents/ with a README.md is an article. Its JSON files are scenarios that it can quote. */
const ARTICLE = /^(incidents\/[^/]+)\/README\.md$/;
const DIAGRAM = /^!\[(.+)\]\(\.\.\/\.\.\/(docs\/diagrams\/.+\.svg)\)$/gm;

export async function lessonOf(handout: Handout, step: Step): Promise<Lesson> {
  const course = readCourse(ROOT);
  const reference = new Reference(handout);
  const walkthrough = await walkthroughOf(handout, step);
  const markdown = handout.text(`steps/${step.folder}/README.md`);
  return {
    ...step,
    path: `steps/${fileOf(step)}`,
    markdown: withDiagram(handout, markdown, walkthrough !== undefined).replace(
      EXPERIMENT,
      '<div class="experiment"></div>',
    ),
    opening: openingOf(markdown, walkthrough !== undefined),
    task: taskOf(markdown),
    questions: questionsOf(ROOT, step),
    experiments: parseExperiments(markdown),
    takeaway: parseTakeaway(markdown, step),
    walkthrough,
    starter: reference.starter(step),
    starters: startersToPublish(handout, step, course && readManifest(course.folder)),
    isInCourse: (course ?? readManifest(ROOT)) !== undefined,
    solution: reference.solution(step),
    references: reference.versions(step),
    testsChecksum: checksum(
      Buffer.from([...currentTests(ROOT).sources.get(step.number)!.values(), JSON.stringify(step.run)].join()),
    ),
    plainSolution: reference.plainSolution(step),
    why: reference.why(step),
  };
}

export function articlesIn(handout: Handout): Article[] {
  const sizing = handout.has(SIZING_FILE) ? handout.text(SIZING_FILE) : '';
  return (OFFERS.incidents ? handout.names : [])
    .flatMap((name) => ARTICLE.exec(name)?.[1] ?? [])
    .map((id, index) => {
      const markdown = handout.text(`${id}/README.md`);
      const number = Number(/^# Incident (\d+)/m.exec(markdown)?.[1] ?? index + 1);
      const incident = /^## Diagnose$/m.test(markdown)
        ? parseIncident(`${id}/README.md`, markdown, number, sizing)
        : undefined;
      return { id, markdown, incident, title: /^# (.+)/m.exec(markdown)?.[1] ?? id };
    });
}

export function exampleTestsIn(handout: Handout): string[] {
  return ALL_STEPS.map(({ folder }) => `steps/${folder}/${EXAMPLES_FILE}`).filter((path) => handout.has(path));
}

export function scenarioFilesIn(handout: Handout): Files {
  const folders = articlesIn(handout).map(({ id }) => id);
  const isScenario = (name: string): boolean => name.endsWith('.json') && folders.includes(posix.dirname(name));
  return readAll(handout, handout.names.filter(isScenario));
}

/** The paragraph below the title. The problem's first one follows, unless a walkthrough can take over from there. */
function openingOf(markdown: string, hasWalkthrough: boolean): string {
  const introduction = /^# .+\n+([^#\n].*)/.exec(markdown)?.[1];
  if (introduction !== undefined && hasWalkthrough) return introduction;
  // The figure that the problem's last sentence announces is left out.
  return [introduction ?? [], problemIn(markdown)?.replace(/:$/, '.') ?? []].flat().join('\n\n');
}

/**
 * Subsections, the links to the tests, and the note about the rest of the lesson stay in the lesson. What follows
 * `<!-- more: TITLE -->` is folded, so that the task fits beside its example.
 */
function taskOf(markdown: string): string {
  const section = /^## Your task\n([^]*?)(?=^## |$(?![^]))/m.exec(markdown)?.[1] ?? '';
  const summary = section.replace(/^### [^]*/m, '[Read the whole task](#your-task).');
  return summary
    .replace(/^(\*\*The rest of this lesson|.*\[(full|The) tests\]).*/gm, '')
    .replace(/^<!-- more: (.+) -->$([^]*)/m, '<details>\n<summary>$1</summary>\n$2\n</details>');
}

/** The interactive walkthrough replaces a lesson's picture. A lesson without one embeds the picture. */
function withDiagram(handout: Handout, markdown: string, hasWalkthrough: boolean): string {
  return markdown.replace(DIAGRAM, (_, alt: string, file: string) => {
    if (hasWalkthrough) return '<div class="diagram"></div>';
    return handout.has(file) ? `![${alt}](data:image/svg+xml;base64,${handout.read(file).toString('base64')})` : '';
  });
}

/** The walkthrough in the deck's section for this step: slides/content/push.md for 02-push. */
async function walkthroughOf(handout: Handout, step: Step): Promise<Walkthrough | undefined> {
  const section = `slides/content/${idOf(step)}.md`;
  const [script] = handout.has(section) ? walkthroughsIn(handout.text(section)) : [];
  // A student edition has neither the deck nor the solution, but it has the data that was generated from them.
  if (script === undefined || !hasSolutions(ROOT, step.number)) return readWalkthrough(ROOT, step);
  // Only the recorded cards go into the page, so it does not matter whether the solution is released.
  return traceWalkthrough(
    script,
    (run) => loadCode(join(ROOT, 'solutions'), stepAt(run.step)),
    () => loadClusterCode(join(ROOT, 'solutions', fileOf(CLUSTER_STEP))),
  );
}
