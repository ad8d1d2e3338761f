import { engine } from '@lockstep/runs';
import type { Files } from '@lockstep/handouts/files';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ReadConfig } from '@lockstep/grader';
import { expect, test } from 'vitest';
import { compareClass, type ClassCode } from '../../grader/src/similarity/compare-class.ts';
import { findMatches } from '../../grader/src/similarity/matches.ts';
import { GivenCode } from '../../grader/src/similarity/work.ts';
import { disguised, STYLES } from '../../grader/test/disguises.ts';
import { RAFT_STEPS } from '../../site/test/student.ts';
import { baselineOf } from '../src/grading/baseline.ts';
import { findLab } from '../src/labs/choose.ts';
import { recordSolution, stagesOf, workedUpTo } from '../src/labs/worked-parts.ts';
import MAPREDUCE_1_5_0 from './fixtures/released-solution-36863eb7.json' with { type: 'json' };
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

const LABS = await engine.discoverLabs();

test.each(LABS)(
  "$id: our solutions don't match each other, and the worked one matches in any style",
  async (lab) => {
    const { known, given } = await baselineOf(lab, LABS, { config: {}, folder: '.' } as ReadConfig);
    const code = new GivenCode(given);
    const ours = known.map(({ files }) => code.subtractFrom(files).prints);
    const areWorked = (...pair: number[]): boolean =>
      pair.every((i) => String(known[i]?.title).includes('worked'));
    expect(findMatches(ours, [], areWorked).matches).toEqual([]);
    const copies = Object.values(STYLES).map(
      (style) => code.subtractFrom(disguised(known[0]?.files ?? new Map(), style)).prints,
    );
    const { matches } = findMatches(copies, ours, () => true);
    expect(matches.map(({ other, share }) => [String(known[other]?.title), share > 0.5])).toEqual(
      copies.map(() => ['our worked solution', true]),
    );
  },
);

/** Compares a class, in a course that may have released the solution up to a part. */
async function matchesIn(
  lab: string,
  work: readonly (Files | undefined)[],
  released?: string,
): Promise<string[]> {
  const course = makeFolder({
    'labs/README.md': '',
    'package.json': JSON.stringify({ lockstep: { solutions: { [lab]: released } } }),
  });
  const read = { config: { similarity: { course } }, folder: '.' } as ReadConfig;
  const submissions = work.map((_, i) => ({ name: String(i), labs: [{ lab }] }));
  const { pairs } = compareClass({
    results: { submissions } as ClassCode['results'],
    roster: [],
    code: { read: (name) => new Map(Object.entries(work[Number(name)] ?? {})) },
    baselines: new Map([[lab, await baselineOf(findLab(LABS, lab), LABS, read)]]),
  });
  return pairs.map(({ other, share }) => `${String(other)}: ${share}`);
}

test.each(LABS)('$id: a copy of part A or B matches only our solution of that part', async (lab) => {
  for (const part of ['A', 'B'])
    expect(await matchesIn(lab.id, [workedUpTo(lab, part).at(-1)])).toEqual([
      `our worked solution up to part ${part}: 1`,
    ]);
});

test("another part A on the starter and the handout's samples matches nothing", async () => {
  const files = { ...workedUpTo(findLab(LABS, 'raft'))[0] };
  for (const [path, old, text] of (['0.2', '1', '2', '3'] as const).flatMap((step) => RAFT_STEPS[step])) {
    expect(files[path]).toContain(old);
    files[path] = files[path]?.replace(old, text) ?? '';
  }
  expect(await matchesIn('raft', [files])).toEqual([]);
});

test('a copy of a released solution is noticed after the solution has been rewritten', async () => {
  // Paxos's solution stands in for a complete rewrite of Raft's.
  const [raft, paxos] = [findLab(LABS, 'raft'), findLab(LABS, 'paxos')];
  const [before, after] = [makeFolder(), makeFolder()];
  cpSync(raft.folder, before, { recursive: true, filter: (path) => !path.endsWith('.br') });
  recordSolution({ ...raft, folder: before }, '1.99.0');
  cpSync(paxos.folder, after, { recursive: true });
  cpSync(join(before, 'steps/past-solutions.json.br'), join(after, 'steps/past-solutions.json.br'));

  const { known } = await baselineOf({ ...paxos, folder: after }, LABS, {
    config: {},
    folder: '.',
  } as ReadConfig);
  const copy = new Map(Object.entries(workedUpTo(raft, 'A').at(-1) ?? {}));
  const code = new GivenCode([]);
  const ours = known.map(({ files }) => code.subtractFrom(files).prints);
  const { matches } = findMatches([code.subtractFrom(copy).prints], ours, () => false);
  expect(matches.map(({ other, share }) => [String(known[other]?.title), share])).toEqual([
    ['our worked solution from 1.99.0 up to part A', 1],
  ]);
});

test('a copy of an example is noticed after the example has been removed', async () => {
  const removed = stagesOf(findLab(LABS, 'raft')).find(({ example }) => example !== undefined);
  expect(await matchesIn('raft', [removed?.files])).toEqual([
    'our solution in the example prevote-whole-log: 1',
  ]);
});

test('a solution that was released under 1.5.0 is no match, but its unreleased parts are', async () => {
  expect(await matchesIn('mapreduce', [MAPREDUCE_1_5_0, MAPREDUCE_1_5_0], 'C')).toEqual([]);
  expect(await matchesIn('mapreduce', [MAPREDUCE_1_5_0], 'B')).toEqual([
    expect.stringMatching(/^our worked solution( from [\d.]+)?:/),
  ]);
});

test('the terminal names a whole ring in one line, and gives no all-clear for starters', async () => {
  const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
  const names = 'abcdefghijkl'.split('');
  const copy = read('examples/submissions/raft/figure-8/raft.ts');
  const cwd = makeFolder({
    ...Object.fromEntries(
      names.map((name, i) => [`ring/${name}/raft.ts`, `${copy}oops(${'-1 * '.repeat(i)}`]),
    ),
    'idle/ann/raft.ts': read('labs/raft/starter/raft.ts'),
    'idle/bob/raft.ts': read('labs/raft/starter/raft.ts'),
    'grading.yaml':
      'version: lockstep-grading/1\nseeds: 1\nlabs: { raft: { tests: [raft/A/initial-election] } }\n',
  });
  const grade = async (folder: string): Promise<string> =>
    (
      await lockstep(['grade', folder, '--config', 'grading.yaml', '--out', `${folder}-out`, '--jobs', '1'], {
        cwd,
      })
    ).out;
  expect(await grade('ring')).toContain(`${names.join(', ')} and our solution in the example figure-8 share`);
  const idle = await grade('idle');
  expect(idle).toContain('little besides starter or ignored code: ann, bob');
  expect(idle).not.toContain('No similar code');
});
