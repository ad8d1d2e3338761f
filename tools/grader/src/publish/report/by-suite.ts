import type { Results, SubmissionResult } from '../../formats/results.ts';

type Lab = Results['labs'][number];

/** Splits a class by its tests, because Go has its own in some labs. Ungraded rows join the first group. */
export function bySuite(results: Results, lab: Lab): { results: Results; lab: Lab }[] {
  const testsOf = ({ labs }: SubmissionResult): Lab['tests'] | undefined => {
    const own = labs.find((one) => one.lab === lab.id);
    return own?.status === 'graded' ? (own.ownTests ?? lab.tests) : undefined;
  };
  const nameOf = (tests: Lab['tests']): string => tests.map(({ id }) => id).join();
  const [first = lab.tests, ...others] = results.submissions
    .map(testsOf)
    .filter((tests) => tests !== undefined);
  return [...new Map([first, ...others].map((tests) => [nameOf(tests), tests]))].map(([name, tests]) => ({
    lab: { ...lab, tests },
    results: {
      ...results,
      submissions: results.submissions.filter((row) => nameOf(testsOf(row) ?? first) === name),
    },
  }));
}
