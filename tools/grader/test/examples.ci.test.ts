import { jobBase, ReferenceCache, type Engine } from '@lockstep/runs';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { applyBug, parseBug } from '@lockstep/test-harness/load';
import {
  buildReference,
  discoverLabs,
  readSubmission,
  REPO_ROOT,
  runIdentity,
  runJob,
} from '@lockstep/test-harness/runner';
import type { LabInfo } from '@lockstep/test-harness/runner';
import { inThisTurn } from '@lockstep/test-harness/vitest';
import { beforeAll, describe, expect, test } from 'vitest';
import { bundleOwnSources } from '../../../test-harness/runner/src/bundle/bundle.ts';
import { shareChildren } from '../../../test-harness/runner/src/process/child-keeper.ts';
import { compareWithExpected, expectedSchema, findSubmissions, gradeClass } from '../src/index.ts';
import type { Difference, Expected } from '../src/index.ts';
import { makeToyGrading } from './helpers.ts';

const EXAMPLES = join(REPO_ROOT, 'examples/submissions');
/** Typical student mistakes, as patches to the examples, by lab and submission. */
const BUGS = join(REPO_ROOT, 'examples/bugs');
/** Our own code can be bundled without a child process. */
const buildSources: Engine['buildSources'] = (sources, { entry }) =>
  bundleOwnSources(sources, entry, { name: sources.name, debug: false });
const engine: Engine = { discoverLabs, readSubmission, buildSources, buildReference, runIdentity, runJob };
const isFull = process.env['LOCKSTEP_FULL'] === '1';
/** These examples run until a watchdog stops them. The tests of hostile submissions cover that case. */
const LONG = ['never-yields', 'memory-hog'];

const classes = readdirSync(EXAMPLES).filter((name) => existsSync(join(EXAMPLES, name, 'expected.json')));
const expectedOf = (name: string): Expected =>
  expectedSchema.parse(JSON.parse(readFileSync(join(EXAMPLES, name, 'expected.json'), 'utf8')));
const examples = classes.flatMap((name) =>
  Object.keys(expectedOf(name).submissions).map((one) => `${name}/${one}`),
);
const whole = isFull ? inThisTurn(examples) : [];

/** One submission's expected scores, by lab. */
type OfOne = Expected['submissions'][string];

/** The first test that a submission is expected to pass in a lab, and the first that it's expected to fail. */
function shortened(own: OfOne): OfOne {
  const labs = Object.entries(own).map(([id, { passes = [], fails = {}, ...rest }]) => [
    id,
    { ...rest, passes: passes.slice(0, 1), fails: Object.fromEntries(Object.entries(fails).slice(0, 1)) },
  ]);
  return Object.fromEntries(labs) as OfOne;
}

/** The tests that the expectation names, which show the example's point. Default: the first with points. */
function testsFor(expected: OfOne, { id, parts }: LabInfo): string[] {
  const { fails = {}, passes = [] } = expected[id] ?? {};
  const named = [...Object.keys(fails), ...passes];
  return named.length > 0 ? named : [parts[0]?.tests.find(({ points }) => points > 0)?.id ?? ''];
}

beforeAll(() => shareChildren());

describe('the examples in examples/submissions', () => {
  // A full run grades this turn's examples on all tests, as `lockstep grade --expect` does.
  test.each(classes)('get what expected.json says: %s', async (name) => {
    const folder = join(EXAMPLES, name);
    const expected = expectedOf(name);
    const known = await discoverLabs();
    const { submissions, labs } = await findSubmissions(engine, [folder], known, undefined);
    const names = submissions.map((submission) => submission.name);
    expect(names.toSorted()).toEqual(Object.keys(expected.submissions).toSorted());
    const differences: Difference[] = [];
    // Run in sequence so that they can share child processes.
    for (const submission of submissions) {
      if (!isFull && LONG.includes(submission.name)) continue;
      const all = expected.submissions[submission.name] ?? {};
      const own = isFull ? all : shortened(all);
      const tests = Object.fromEntries(labs.map((lab) => [lab.id, { tests: testsFor(own, lab) }]));
      const chosen = whole.includes(`${name}/${submission.name}`) ? {} : { labs: tests };
      const grading = await makeToyGrading(labs, { seeds: 1, ...chosen });
      const { results } = await gradeClass(engine, known, [submission], grading, { jobs: 1 });
      const itself = { ...expected, submissions: { [submission.name]: own } };
      differences.push(...compareWithExpected(results, itself));
    }
    expect(differences).toEqual([]);
  });

  const bugs = readdirSync(BUGS, { recursive: true, encoding: 'utf8' }).filter((path) =>
    path.endsWith('.json'),
  );

  test.each(bugs)('are caught with a bug: %s', async (path) => {
    const bug = parseBug(readFileSync(join(BUGS, path), 'utf8'), path);
    const folder = dirname(path);
    const all = await discoverLabs();
    const lab = all.find(({ id }) => id === dirname(folder)) as LabInfo;
    const read = await readSubmission({ name: bug.id, path: join(EXAMPLES, folder) });
    if (!read.ok) throw new Error(String(read.message));
    const built = await buildSources({ ...read.sources, files: applyBug(bug, read.sources.files) }, lab);
    if (!built.ok) throw new Error(String(built.message));
    const runs = [{ test: bug.caughtBy ?? '', seed: '1' }];
    const reference = await new ReferenceCache(engine, all).load(lab);
    const { rows } = await runJob(
      { ...jobBase({ ...reference, bundle: built.bundle }), runs },
      () => undefined,
    );
    expect(bug.breaks).toContain(rows[0]?.verdict.status === 'fail' ? rows[0].verdict.property : 'nothing');
  });

  test('have only their intended bug: figure-8', async () => {
    const known = await discoverLabs();
    const labs = known.filter(({ id }) => id === 'raft');
    const mended: Engine = {
      ...engine,
      buildSources: ({ files, ...sources }, lab) => {
        const text = files.get('raft.ts') ?? '';
        const isCommitted = 'held > this.commit && this.termAt(held) === this.term';
        const whole = text.replace('held > this.commit', isCommitted);
        return buildSources({ ...sources, files: new Map([...files, ['raft.ts', whole]]) }, lab);
      },
    };
    const { submissions } = await findSubmissions(engine, [join(EXAMPLES, 'raft/figure-8')], known, labs);
    const tests = { labs: { raft: { tests: ['raft/E/figure-8-exact'] } } };
    const grading = await makeToyGrading(labs, { seeds: 1, ...(isFull ? {} : tests) });
    const { results } = await gradeClass(mended, known, submissions, grading, { jobs: 1 });
    expect(results.submissions.map(({ points, possible }) => points / possible)).toEqual([1]);
  });
});
