/** A package is used only through the files at its top, and only by the packages that say they need it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { listedPackages, PACKAGE_LIST, type ListedPackage } from '../../../src/cli/bootstrap/package-list.js';
import { filesIn } from '../../../src/course/content/material.ts';
import type { Finding, Import, Module } from './modules.ts';

/** Besides `index.ts`. */
const MAX_ENTRY_FILES = 5;
const AT_THE_TOP = /^packages\/[^/]+\/[^/]+$/;
const IN_TESTS = /^packages\/[^/]+\/test\//;
/** The talk is the classroom's, but instructors edit it, so it lies outside. */
const TALK = { folder: 'slides/', package: 'classroom' };

export function checkPackages(root: string, modules: readonly Module[]): Finding[] {
  const listed = listedPackages(root);
  const used = new Set(modules.flatMap(namesFromOtherPackages));
  const isWhole = listed.every(({ isPresent }) => isPresent);
  return [
    ...listed.flatMap((each, index) => checkListed(root, each, listed.slice(0, index))),
    ...modules.flatMap((module) => checkImports(module, listed)),
    ...modules.filter(({ where }) => AT_THE_TOP.test(where)).flatMap((each) => checkEntry(each, isWhole && used)),
  ];
}

function packageOf(path: string): string | undefined {
  return path.startsWith(TALK.folder) ? TALK.package : /^packages\/([^/]+)\//.exec(path)?.[1];
}

function checkListed(root: string, { name, needs, isPresent }: ListedPackage, above: ListedPackage[]): Finding[] {
  const where = `packages/${name}`;
  const findings = needs
    .filter((need) => !above.some((each) => each.name === need))
    .map((need) => ({
      where: PACKAGE_LIST as string,
      problem: `${name} needs ${need}, which must be listed above it`,
    }));
  if (!isPresent) return findings;
  const entries = filesIn(root, where).filter((file) => /\.(ts|js|css)$/.test(file) && file !== 'index.ts');
  if (entries.length > MAX_ENTRY_FILES) {
    findings.push({ where, problem: `has ${entries.length} entry files; the limit is ${MAX_ENTRY_FILES}` });
  }
  if (!existsSync(join(root, where, 'README.md'))) findings.push({ where, problem: 'has no README.md' });
  return findings;
}

function checkImports({ where, imports }: Module, listed: readonly ListedPackage[]): Finding[] {
  const own = packageOf(where);
  const needs = own === undefined ? [] : listed.find(({ name }) => name === own)?.needs;
  if (needs === undefined) return [{ where, problem: `is in a package that ${PACKAGE_LIST} does not list` }];
  function whyNot({ target }: Import): string | undefined {
    const other = target.startsWith(TALK.folder) ? undefined : packageOf(target);
    if (other === undefined) return undefined;
    if (own === undefined) return 'the workshop must work without its packages';
    if (other !== own && !needs!.includes(other)) return `${own} does not need ${other} in ${PACKAGE_LIST}`;
    // A test may reach into the packages that its own needs.
    if (IN_TESTS.test(where)) return undefined;
    if (IN_TESTS.test(target)) return 'a course withholds the tests';
    return other === own || AT_THE_TOP.test(target) ? undefined : `that file is private to ${other}`;
  }
  return imports.flatMap((each) => {
    const reason = whyNot(each);
    return reason === undefined
      ? []
      : [{ where: `${where}:${each.line}`, problem: `imports ${each.target}; ${reason}` }];
  });
}

function namesFromOtherPackages({ where, imports }: Module): string[] {
  return imports
    .filter(({ target }) => AT_THE_TOP.test(target) && !IN_TESTS.test(where))
    .flatMap(({ target, names = [] }) => names.map((name) => `${target} ${name}`));
}

/** `used` is false if a package that may have used the file was deleted. */
function checkEntry({ where, imports }: Module, used: ReadonlySet<string> | false): Finding[] {
  return imports.flatMap(({ names, line, isTypeOnly, isDynamic }) => {
    const found = (problem: string): Finding => ({ where: `${where}:${line}`, problem });
    if (where.endsWith('/index.ts')) {
      return isTypeOnly || isDynamic ? [] : [found('slows down every command; import this on demand')];
    }
    if (names === undefined) return [found('passes on a whole file; name what other packages need')];
    const unused = used ? names.filter((name) => !used.has(`${where} ${name}`)) : [];
    return unused.map((name) => found(`exports ${name}, which no other package imports`));
  });
}
