import { replacedTestsMatching, restoreTests } from '@lockstep/grader/config/replaced-tests';
import { testsOf } from '@lockstep/grader/runs/implementation';
import type { LabInfo, TestInfo } from '@lockstep/test-harness/runner';
import { UsageError } from './exit.ts';
import { suggest } from './nearest.ts';

/** The lab of this name. */
export function findLab(labs: readonly LabInfo[], name: string): LabInfo {
  const lab = labs.find(({ id }) => id === name);
  if (lab !== undefined) return lab;
  const ids = labs.map(({ id }) => id);
  throw new UsageError(`There is no lab "${name}". ${suggest(name, ids)}`);
}

/** The part before the first one that counts; see `Lab.firstSteps`. */
export const FIRST_STEPS = '0';

/** The lab as a choice of tests sees it: with its first steps when they are asked for. */
export function labFor(lab: LabInfo, { part, pattern }: TestChoice): LabInfo {
  const { firstSteps } = lab;
  const areFirst = [
    ...(part?.split(',').map((id) => id === FIRST_STEPS) ?? []),
    ...(pattern?.split(',').map((id) => id.startsWith(`${lab.id}/${FIRST_STEPS}/`)) ?? []),
  ];
  if (firstSteps === undefined || !areFirst.includes(true)) return lab;
  return { ...lab, parts: [firstSteps, ...(areFirst.includes(false) ? lab.parts : [])] };
}

/** The lab with the replaced tests that `--test` names, each back in its part. */
export function withNamedTests(lab: LabInfo, { pattern }: TestChoice): LabInfo {
  const named = pattern?.split(',').flatMap((one) => replacedTestsMatching(lab, (id) => matches(id, one)));
  return restoreTests(lab, named ?? []);
}

/** The ids of all that a lab itself can run. */
export function testIds({ parts, firstSteps, scenarios, searched = [], replaced = [] }: LabInfo): string[] {
  const tests = [...(firstSteps === undefined ? [] : [firstSteps]), ...parts].flatMap((part) => part.tests);
  return [...tests, ...replaced, ...scenarios, ...searched].map(({ id }) => id);
}

/** Which tests of a lab to run. Either can name several, with commas between them. */
export interface TestChoice {
  readonly part?: string;
  /** An id, a part of one, or a pattern with `*`. */
  readonly pattern?: string;
}

/** The tests of a lab that are meant, in the lab's order. */
export function chooseTests(given: LabInfo, choice: TestChoice): TestInfo[] {
  const { part, pattern } = choice;
  const lab = withNamedTests(given, choice);
  const wanted = part?.split(',').map((id) => partOf(lab, id));
  const inParts = testsOf(
    wanted === undefined ? lab : { ...lab, parts: lab.parts.filter((one) => wanted.includes(one)) },
  );
  if (pattern === undefined) return inParts;
  const chosen = new Set(pattern.split(',').flatMap((one) => matching(lab, inParts, one)));
  const { scenarios, searched = [] } = lab;
  return [...inParts, ...scenarios, ...searched].filter((test) => chosen.has(test));
}

/** Those of these tests that were written for no fault in particular. */
export function generalOf({ title }: LabInfo, tests: readonly TestInfo[]): TestInfo[] {
  const chosen = tests.filter(({ general }) => general === true);
  if (chosen.length === 0) throw new UsageError(`${title} has no general tests.`);
  return chosen;
}

function partOf({ title, parts }: LabInfo, id: string): LabInfo['parts'][number] {
  const wanted = id.toUpperCase();
  const part = parts.find((one) => one.id === wanted);
  if (part !== undefined) return part;
  const ids = parts.map((one) => one.id);
  throw new UsageError(`${title} has no part "${id}". ${suggest(wanted, ids)}`);
}

function matching(lab: LabInfo, tests: readonly TestInfo[], pattern: string): TestInfo[] {
  const { scenarios, searched = [] } = lab;
  const named = [...scenarios, ...searched].find(({ id }) => id === pattern);
  if (named !== undefined) return [named];
  const chosen = tests.filter(({ id }) => matches(id, pattern));
  if (chosen.length > 0) return chosen;
  // It looks like a whole id but isn't one, so it may be the start of one.
  const begun = tests.filter(
    ({ id }) => pattern !== '' && id.toLowerCase().startsWith(pattern.toLowerCase()),
  );
  if (begun.length > 0) return begun;
  const ids = tests.map(({ id }) => id);
  throw new UsageError(`${lab.title} has no test "${pattern}". ${suggest(pattern, ids)}`);
}

/** A whole id is that test alone; anything else is looked for inside of ids. */
function matches(id: string, pattern: string): boolean {
  if (pattern.split('/').length === 3 && !pattern.includes('*')) return id === pattern;
  const escaped = pattern.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replace(/\*/g, '.*');
  return new RegExp(escaped, 'i').test(id);
}
