import { msg } from '@lockstep/sentences';
import { describeSkipped, engine, testsOf } from '@lockstep/runs';
import { PACKAGE_LABS, type CoursePackage, type LabInfo, type TestInfo } from '@lockstep/test-harness/runner';
import { UsageError } from '../terminal/exit.ts';
import { suggest } from '../terminal/nearest.ts';
import { labOfAssignment } from './assignments.ts';
import { brokenLabs, refuseBroken } from './broken-labs.ts';
import { inOurNames } from './course-tests.ts';

/** Finds all labs that can be loaded, so that a mistake in one lab stops only the commands that need it. */
export async function usableLabs(): Promise<readonly LabInfo[]> {
  const labs = await engine.discoverLabs(undefined, (id, error) => brokenLabs.set(id, error));
  if (labs.length > 0) return labs;
  // The cause isn't in any one lab. It may be a full disk.
  brokenLabs.clear();
  return engine.discoverLabs();
}

/** Finds a lab by its id or MIT's name. Throws a {@link UsageError} with suggestions if there is none. */
export function findLab(labs: readonly LabInfo[], name: string): LabInfo {
  const lab = labs.find(({ id }) => id === name) ?? labs.find(({ id }) => id === PACKAGE_LABS.get(name)?.id);
  if (lab !== undefined) return lab;
  refuseBroken(PACKAGE_LABS.get(name)?.id ?? name);
  const owner = labOfAssignment(labs, name);
  if (owner !== undefined)
    throw new UsageError(msg`${name} is an assignment. Name its lab here: ${owner.id}.`);
  const parent = labs.find(({ id }) => name.startsWith(`${id}/`) && name !== `${id}/`);
  if (parent !== undefined)
    throw new UsageError(
      msg`"${name}" isn't a lab. To choose tests, use lockstep test ${parent.id} --test ${name}`,
    );
  const assignments = labs.flatMap(({ course }) => course?.assignments ?? []);
  const ids = [...labs.map(({ id }) => id), ...assignments.flatMap(({ assignment }) => assignment ?? [])];
  throw new UsageError(msg`There is no lab "${name}". ${suggest(name, ids)}`);
}

/** Finds a lab, or an assignment with only its own tests. */
export function findLabOrAssignment(labs: readonly LabInfo[], name: string): LabInfo {
  // An assignment with its lab's name has the same points, but lacks the lab's ungraded tests.
  return labs.find(({ id }) => id === name) ?? labOfAssignment(labs, name) ?? findLab(labs, name);
}

/** Finds the lab whose handout a name means. An assignment shares its lab's handout, with the same steps. */
export function findLabToRead(labs: readonly LabInfo[], name: string): LabInfo {
  return findLab(labs, findLabOrAssignment(labs, name).id);
}

/** The id of the ungraded first part; see `Lab.firstSteps`. */
export const FIRST_STEPS = '0';

/** Returns the lab with its first steps added, if the user chose them. */
export function labFor(lab: LabInfo, { part, pattern }: TestChoice): LabInfo {
  const { firstSteps } = lab;
  const isOfFirstSteps = (one: string): boolean => {
    const finds = ({ id }: TestInfo): boolean => matches(id, one);
    if (one.startsWith(`${lab.id}/${FIRST_STEPS}/`)) return true;
    return firstSteps?.tests.some(finds) === true && !testsOf(lab).some(finds);
  };
  const areFirst = [
    ...(part?.split(',').map((id) => id === FIRST_STEPS) ?? []),
    ...(pattern?.split(',').map(isOfFirstSteps) ?? []),
  ];
  if (firstSteps === undefined || !areFirst.includes(true)) return lab;
  return { ...lab, parts: [firstSteps, ...(areFirst.includes(false) ? lab.parts : [])] };
}

/** Lists all tests and scenarios that the lab can run without extra suites. */
export function allTests({ parts, firstSteps, scenarios, searched = [] }: LabInfo): TestInfo[] {
  const tests = [...(firstSteps === undefined ? [] : [firstSteps]), ...parts].flatMap((part) => part.tests);
  return [...tests, ...scenarios, ...searched];
}

/** Lists the ids of {@link allTests}. */
export function testIds(lab: LabInfo): string[] {
  return allTests(lab).map(({ id }) => id);
}

/** The tests to run. Both fields accept a comma-separated list. */
export interface TestChoice {
  readonly part?: string;
  /** An id, a substring of an id, or a pattern with `*`. */
  readonly pattern?: string;
  /** A pattern of `go test -run` for the names of MIT's tests. */
  readonly run?: string;
  /** The package of MIT's that the user has named or is in. */
  readonly within?: CoursePackage;
}

/** Returns the chosen tests, in the lab's order. */
export function chooseTests(lab: LabInfo, typed: TestChoice): TestInfo[] {
  const { choice } = inOurNames(lab, typed);
  const { part, pattern } = choice;
  const skipped = skippedOf(lab, choice);
  const wanted = part?.split(',').flatMap((id) => partOf(lab, id));
  const inParts = testsOf(
    wanted === undefined ? lab : { ...lab, parts: lab.parts.filter((one) => wanted.includes(one)) },
  );
  const unasked = (part === undefined && lab.course?.ungraded) || [];
  const usual = inParts.filter(({ id }) => !unasked.includes(id));
  const chosen = new Set(pattern?.split(',').flatMap((one) => matching(lab, inParts, one)) ?? usual);
  if (chosen.size === 0 && skipped.length > 0) throw new UsageError(describeSkipped(skipped)[0] ?? '');
  const { scenarios, searched = [] } = lab;
  return [...inParts, ...scenarios, ...searched].filter((test) => chosen.has(test));
}

/** Returns the chosen tests that don't apply to the submission's language. Only graded tests are chosen by default. */
export function skippedOf(
  { skipped = [] }: LabInfo,
  { part, pattern }: TestChoice,
): NonNullable<LabInfo['skipped']> {
  return skipped.filter(({ id }) => {
    const own = id.split('/')[1] ?? '';
    const isInPart = part?.toUpperCase().split(',').includes(own) ?? own.length === 1;
    if (pattern === undefined) return isInPart;
    return pattern
      .split(',')
      .some((one) => one === id || (isInPart && (matches(id, one) || startsWith(id, one))));
  });
}

/** Keeps the general tests, which don't target a particular bug. */
export function generalOf({ title }: LabInfo, tests: readonly TestInfo[]): TestInfo[] {
  const chosen = tests.filter(({ general }) => general === true);
  if (chosen.length === 0) throw new UsageError(msg`${title} has no general tests.`);
  return chosen;
}

function partOf(lab: LabInfo, id: string): LabInfo['parts'] {
  const [title, parts] = [lab.course?.assignment ?? lab.title, lab.parts];
  const wanted = id.toUpperCase();
  const part = parts.find((one) => one.id === wanted);
  if (part !== undefined) return [part];
  if (skippedOf(lab, { part: id }).length > 0) return [];
  const ids = parts.map((one) => one.id);
  throw new UsageError(msg`${title} has no part "${id}". ${suggest(wanted, ids)}`);
}

function matching(lab: LabInfo, tests: readonly TestInfo[], pattern: string): TestInfo[] {
  const { scenarios, searched = [] } = lab;
  const named = [...scenarios, ...searched].find(({ id }) => id === pattern);
  if (named !== undefined) return [named];
  const chosen = tests.filter(({ id }) => matches(id, pattern));
  if (chosen.length > 0) return chosen;
  // The pattern looks like a full test id but matches none, so try it as a prefix.
  const begun = tests.filter(({ id }) => startsWith(id, pattern));
  if (begun.length > 0 || skippedOf(lab, { pattern }).length > 0) return begun;
  const ids = tests.map(({ id }) => id);
  throw new UsageError(
    msg`${lab.course?.assignment ?? lab.title} has no test "${pattern}". ${suggest(pattern, ids)}`,
  );
}

function startsWith(id: string, pattern: string): boolean {
  return pattern !== '' && id.toLowerCase().startsWith(pattern.toLowerCase());
}

/** A full id must match exactly. Any other pattern may match anywhere in the id. */
function matches(id: string, pattern: string): boolean {
  if (pattern.split('/').length === 3 && !pattern.includes('*')) return id === pattern;
  const escaped = pattern.split('*').map(RegExp.escape).join('.*');
  return new RegExp(escaped, 'i').test(id);
}
