import { join } from 'node:path';
import { isStepCode } from '../../../../src/course/language/problem.ts';
import { inspectProject } from '../../../../src/learner/language/inspect-project.ts';
import { testLanguageRules } from '../../support/language-examples.ts';

testLanguageRules((root) => inspectProject(root, join(root, 'steps', 'tsconfig.json'), isStepCode));
