/** Answers a request with its problems. An error ends the process, which tells the parent that the API failed. */
import { isStepCode } from '../../course/language/problem.ts';
import { inspectProject } from './inspect-project.ts';

export interface LanguageRequest {
  readonly root: string;
  readonly tsconfig: string;
}

process.on('message', ({ root, tsconfig }: LanguageRequest) => {
  process.send!(inspectProject(root, tsconfig, isStepCode));
});
