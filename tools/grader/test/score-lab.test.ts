import { expect, test } from 'vitest';
import {
  findSubmissions,
  gradeClass,
  ReferenceShelf,
  renderFailurePage,
  scoreLab,
  studentsOnly,
  testsOf,
  type ScoringOptions,
} from '../src/index.ts';
import { makeToyGrading, ScriptedEngine, TOY, ToyClass, type Script } from './helpers.ts';

const failsTwo: Script = ({ test: id }) => (id === 'toy/A/two' ? 'fail' : 'pass');

test('gradeClass accepts a list of walls and a filter, and returns failures that can be rendered', async () => {
  const engine = new ScriptedEngine([TOY], failsTwo);
  const { submissions } = await findSubmissions(
    engine,
    [new ToyClass('ann', 'bob').in('class')],
    [TOY],
    [TOY],
  );
  const options = { jobs: 1, walls: ['limits'], select: studentsOnly(['bob'], []) };
  const { results, times, failures } = await gradeClass(
    engine,
    [TOY],
    submissions,
    await makeToyGrading([TOY]),
    options,
  );
  expect(times.walls).toEqual(['limits']);
  expect(results.submissions.map(({ name }) => name)).toEqual(['bob']);
  expect([...failures.keys()]).toEqual([results.submissions[0]?.labs[0]?.tests[1]?.failure?.artefact]);
  const pages = [...failures].map(([file, failure]) =>
    renderFailurePage(failure, { report: 'report.html', file }),
  );
  expect(pages).toEqual([
    expect.stringMatching(/Title of toy\/A\/two.*It broke.*lockstep replay failures\/bob/s),
  ]);
});

async function score(script: Script, more: Partial<ScoringOptions> = {}): ReturnType<typeof scoreLab> {
  const engine = new ScriptedEngine([TOY], script);
  const references = new ReferenceShelf(engine, [TOY]);
  const seeds = { seedsOf: () => 2, seedAt: (_: string, index: number) => String(index) };
  return scoreLab(engine, await references.load(TOY), {
    tests: testsOf(TOY),
    credit: 'all-seeds',
    references,
    ...seeds,
    ...more,
  });
}

test('scoreLab scores one implementation, and returns its rows and failures', async () => {
  const { scores, rows, failures } = await score(failsTwo, { parallel: 2 });
  expect(scores.map(({ points }) => points)).toEqual([10, 0]);
  expect([rows.length, failures.length]).toEqual([4, 1]);
  expect((await score(failsTwo, { isRecorded: () => false })).failures).toEqual([]);
});

test('scoreLab returns an internal error instead of throwing it', async () => {
  expect(await score(() => 'test-throws')).toMatchObject({ scores: [], internalError: 'a slip' });
});
