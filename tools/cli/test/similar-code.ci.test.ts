import { engine } from '@lockstep/runs';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ReadConfig } from '@lockstep/grader';
import { expect, test } from 'vitest';
import { findMatches } from '../../grader/src/similarity/matches.ts';
import { GivenCode } from '../../grader/src/similarity/work.ts';
import { disguised, STYLES } from '../../grader/test/disguises.ts';
import { baselineOf } from '../src/grading/baseline.ts';
import { lockstep, makeFolder, ROOT } from './run-cli.ts';

const LABS = await engine.discoverLabs();

test.each(LABS)(
  "$id: our solutions don't match each other, and the worked one matches in any style",
  async (lab) => {
    const { known, given } = await baselineOf(lab, LABS, { config: {}, folder: '.' } as ReadConfig);
    const code = new GivenCode(given);
    const ours = known.map(({ files }) => code.subtractFrom(files).prints);
    expect(findMatches(ours, [], () => false).matches).toEqual([]);
    const copies = Object.values(STYLES).map(
      (style) => code.subtractFrom(disguised(known[0]?.files ?? new Map(), style)).prints,
    );
    const { matches } = findMatches(copies, ours, () => true);
    expect(matches.map(({ other, share }) => [known[other]?.title, share > 0.5])).toEqual(
      copies.map(() => ['our worked solution', true]),
    );
  },
);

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
