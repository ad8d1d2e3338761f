/* Lets students choose tests by the names and parts of MIT's course. */
import { msg, type Text } from '@lockstep/sentences';
import { testsOf } from '@lockstep/runs';
import type { CourseTest, LabInfo } from '@lockstep/test-harness/runner';
import { UsageError } from '../terminal/exit.ts';
import { suggest } from '../terminal/nearest.ts';
import type { TestChoice } from './choose.ts';

/** A choice of tests without MIT's words. */
export interface OurChoice {
  readonly choice: Pick<TestChoice, 'part' | 'pattern'>;
  /** The tests of MIT's that were chosen. Each lists only the counterparts that can run. */
  readonly named: readonly CourseTest[];
}

const COURSE_PART = /^[1-9][A-Z]?$/i;

/** Matches the name of one of MIT's tests. */
export const COURSE_NAME = /^Test[A-Z]\w*$/;

/**
 * Replaces MIT's names in a choice with the ids of their counterparts.
 *
 * @throws {@link UsageError} if a name matches nothing, or if no chosen test has a counterpart.
 */
export function inOurNames(lab: LabInfo, { part, pattern, run, within }: TestChoice): OurChoice {
  const [parts, patterns] = [part?.split(',') ?? [], pattern?.split(',') ?? []];
  const all = courseTestsOf(lab);
  const here = all.filter(
    (test) => lab.courseTests === undefined || test.package === (within?.name ?? test.package),
  );
  const find = (
    typed: string,
    isMeant: (test: CourseTest) => boolean,
    among: readonly string[],
  ): CourseTest[] => {
    const found = (here.some(isMeant) || run !== undefined ? here : all).filter(isMeant);
    if (found.length > 0) return found;
    throw new UsageError(
      msg`No test of MIT's in ${within?.name ?? lab.id} matches "${typed}". ${suggest(typed, among)}`,
    );
  };
  const names = here.map(({ name }) => name);
  const byPart = parts
    .filter((one) => COURSE_PART.test(one))
    .flatMap((one) =>
      find(one, (test) => test.part === one.toUpperCase(), [...new Set(all.map((test) => test.part))]),
    );
  const byName = [
    ...patterns
      .filter((one) => COURSE_NAME.test(one))
      .flatMap((one) => find(one, ({ name }) => name === one, names)),
    ...(run === undefined ? [] : find(run, matcherOf(run), names)),
  ];
  const isPlain = (part ?? pattern ?? run) === undefined;
  // A package inside another has no part to itself.
  const named =
    isPlain && within?.isNested === true && within.part === undefined ? here : [...byPart, ...byName];
  if (named.length === 0) {
    const own = isPlain ? within?.part : part;
    return {
      choice: { ...(own !== undefined && { part: own }), ...(pattern !== undefined && { pattern }) },
      named,
    };
  }
  const [first] = named;
  if (first !== undefined && named.every(({ tests }) => tests.length === 0))
    throw new UsageError(describeMissing({ ...first, name: named.map(({ name }) => name).join(', ') }));
  const ourParts = parts.filter((one) => !COURSE_PART.test(one));
  const ourPatterns = patterns.filter((one) => !COURSE_NAME.test(one));
  if (byName.length + ourPatterns.length === 0)
    return { choice: { pattern: [...idsInParts(lab, all, named, ourParts)].join() }, named };
  const inParts = parts.length === 0 ? undefined : idsInParts(lab, all, byPart, ourParts);
  const ids = byName.flatMap(({ tests }) => tests).filter((id) => inParts?.has(id) ?? true);
  const letters = inParts && [...new Set(inParts.values().map((id) => id.split('/')[1]))].join();
  const choice = {
    ...(letters && { part: letters }),
    pattern: [...ourPatterns, ...ids].join() || (run ?? pattern ?? ''),
  };
  return { choice, named: byName };
}

/** One of our parts counts whole if it stands only for the chosen tests. Then `--part 3A` is `--part A`. */
function idsInParts(
  lab: LabInfo,
  all: readonly CourseTest[],
  chosen: readonly CourseTest[],
  ourParts: readonly string[],
): Set<string> {
  const standsFor = (tests: readonly CourseTest[], id: string): boolean =>
    tests.some((one) => one.tests.includes(id));
  const ids = lab.parts.flatMap(({ id: letter, tests }) => {
    const own = tests.map(({ id }) => id);
    const matched = own.filter((id) => standsFor(all, id));
    const isWhole = matched.length > 0 && matched.every((id) => standsFor(chosen, id));
    return isWhole || ourParts.includes(letter) ? own : own.filter((id) => standsFor(chosen, id));
  });
  return new Set(ids);
}

/** In TypeScript, each of our tests names the tests of MIT's that it resembles. */
function courseTestsOf(lab: LabInfo): CourseTest[] {
  const ours = testsOf(lab);
  if (lab.courseTests === undefined)
    return ours.flatMap(({ id, course }) =>
      course.map((name) => ({ name, package: '', part: /\d[A-D]$/.exec(name)?.[0] ?? '', tests: [id] })),
    );
  return lab.courseTests.map((test) => {
    const tests = test.tests.filter((id) => ours.some((one) => one.id === id));
    if (tests.length > 0 || test.tests.length === 0) return { ...test, tests };
    const skipped = lab.skipped?.find(({ id }) => test.tests.includes(id));
    return { ...test, tests, note: skipped?.reason ?? "Your course doesn't use its counterpart." };
  });
}

/** Go splits a pattern at slashes, for subtests, and MIT's tests have none. */
function matcherOf(run: string): (test: CourseTest) => boolean {
  const [, flag, source = ''] = /^(\(\?i\))?(.*)$/s.exec(run.replace(/\/[^|]*/g, '')) ?? [];
  try {
    const pattern = new RegExp(source, flag === undefined ? '' : 'i');
    return ({ name }) => pattern.test(name);
  } catch {
    throw new UsageError(msg`The pattern "${run}" isn't a regular expression.`);
  }
}

/** Says why a test of MIT's doesn't run. */
export function describeMissing({ name, note = '' }: CourseTest): Text {
  return msg`There is no counterpart of ${name} here. ${note}`;
}
