/** Assembles the exported library. Both editions call this, so it reads and writes nothing by itself. */
import { strToU8 } from 'fflate';
import { APPLICATIONS_STEP, STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { decode } from '../../../src/platform/text/encoding.ts';
import { listText } from '../../../src/platform/text/list.ts';
import type { LearnerSettings } from './learner-settings.ts';
import { settingsFile, settingsSection } from './settings-text.ts';
import { ALLOWED_PACKAGE, stepFiles, usesAllowedPackage, type Contents } from './step-files.ts';
import { sharedFiles, TEMPLATE_FOLDER, type WorkshopSource } from './workshop-source.ts';

/** The placeholder for the package name in the template. */
export const TEMPLATE_NAME = 'my-gossip';
const APPLICATION_FILES = ['applications.ts', 'likes.ts'];
/** npm omits these files from a package, so they are generated. */
const DOTFILES = { '.gitignore': 'node_modules/\ndist/\n.env\n', '.npmrc': 'update-notifier=false\n' };
/** A part of the README that only some exports have. */
const CONDITIONAL = /<!-- if (\w+) -->([^]*?)<!-- end -->/g;

export interface LibraryPlan {
  /** The name of its folder. */
  readonly name: string;
  /** The numbers of the steps to export as the learner wrote them. */
  readonly own: ReadonlySet<number>;
  /** Whether to add step 10 and its demo. */
  readonly hasApplications: boolean;
  /** Whether the caller adds `run.svg`. */
  readonly hasAnimation: boolean;
  readonly settings: LearnerSettings;
  /** The versions of the workshop, and of the one package that a step may import. */
  readonly versions: { readonly workshop: string; readonly chalk: string };
}

export function libraryFiles(source: WorkshopSource, plan: LibraryPlan): Contents {
  const { own, hasApplications, hasAnimation, settings, versions } = plan;
  const steps = hasApplications ? [...STEPS, APPLICATIONS_STEP] : STEPS;
  const code = stepFiles(source, own, steps);
  const textOf = (path: string): string => decode(source.read(path)!);
  const texts: Record<string, string> = { ...DOTFILES };
  for (const path of sharedFiles(source)) texts[path] = textOf(path);
  for (const name of source.list(TEMPLATE_FOLDER)) {
    if (!hasApplications && APPLICATION_FILES.includes(name)) continue;
    texts[name] = adaptTemplate(textOf(`${TEMPLATE_FOLDER}/${name}`), packageName(plan.name));
  }

  const hasDependency = usesAllowedPackage(source, code);
  const { exports, ...manifest } = JSON.parse(texts['package.json']!) as { exports: Record<string, string> };
  if (!hasApplications) delete exports['./applications'];
  const dependencies = hasDependency ? { [ALLOWED_PACKAGE]: `^${versions.chalk}` } : undefined;
  texts['package.json'] = `${JSON.stringify({ ...manifest, exports, dependencies }, null, 2)}\n`;
  texts['settings.ts'] = settingsFile(texts['settings.ts']!, settings);

  const has: Record<string, boolean> = {
    counter: hasApplications,
    animation: hasAnimation,
    standalone: !hasDependency,
  };
  texts['README.md'] = texts['README.md']!.replace(CONDITIONAL, (_, name: string, text: string) =>
    has[name] ? text : '',
  )
    .replace('{{release}}', versions.workshop)
    .replace('{{whose}}', attribution(own, steps))
    .replace('{{settings}}', () => settingsSection(settings))
    .replace(/\n{3,}/g, '\n\n');
  return new Map([...code, ...Object.entries(texts).map(([path, text]) => [path, strToU8(text)] as const)]);
}

/** Sets the package name, and adjusts relative paths: the template moves up to the root of the repository. */
function adaptTemplate(text: string, name: string): string {
  return text.replaceAll(/(['"])\.\.\/\.\.\/\.\.(?=['"/])/g, '$1.').replaceAll(TEMPLATE_NAME, name);
}

/** Turns the folder name into a valid npm package name. */
function packageName(folderName: string): string {
  const name = folderName.normalize('NFKD').toLowerCase();
  return (
    name
      .replace(/\p{M}+/gu, '')
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .slice(0, 100) || TEMPLATE_NAME
  );
}

/** Says who wrote the steps. */
function attribution(own: ReadonlySet<number>, steps: readonly Step[]): string {
  if (STEPS.every(({ number }) => !own.has(number))) {
    const applications = own.size > 0 ? `I wrote the code in \`${APPLICATIONS_STEP.folder}\`. ` : '';
    return `The protocol in \`steps/\` is the reference solution of the *Rumor Has It* workshop. ${applications}`;
  }
  const claim = 'I wrote the protocol in `steps/` during the *Rumor Has It* workshop. ';
  const others = steps.filter(({ number }) => !own.has(number)).map(({ folder }) => `\`${folder}\``);
  if (others.length === 0) return claim;
  return `${claim}The code in ${listText(others)} comes from the workshop. `;
}
