import { resultsSchema, timesSchema, type Results } from '@lockstep/grader';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { idleRaft, lockstep, makeFolder } from './run-cli.ts';

/** One test is enough to check how a class is graded. */
const GRADING =
  'version: lockstep-grading/1\nseeds: 1\nlabs: { raft: { tests: [raft/A/initial-election] } }\n';

const CLASS = {
  'grading.yaml': GRADING,
  'class/ann/raft.ts': idleRaft("throw new Error('not today');"),
  'class/bob/notes.txt': 'I have lost it',
  'class/éva 😀/raft.ts': 'export default (;\n',
  'class/expected.json': JSON.stringify({
    version: 'lockstep-expected/1',
    submissions: {
      ann: { raft: { points: 'none', reason: 'not today' } },
      bob: { raft: { points: 0, status: 'missing' } },
      'éva 😀': { raft: { points: 0, status: 'refused', reason: 'raft.ts:1' } },
    },
  }),
};

function readResults(cwd: string, out = '.lockstep/grade'): Results {
  return resultsSchema.parse(JSON.parse(readFileSync(join(cwd, out, 'results.json'), 'utf8')));
}

describe('lockstep grade', () => {
  test('grades everybody, explains every oddity, and gives the same bytes again', async () => {
    const cwd = makeFolder(CLASS);
    const args = ['grade', 'class', '--config', 'grading.yaml', '--expect', 'class/expected.json'];
    const { status, out, err } = await lockstep([...args, '--jobs', '1'], { cwd });
    expect(err).toContain('All scores match the expected ones.');
    expect(status).toBe(0);
    expect(out).toContain('There is no raft.ts, but the submission has "notes.txt".');
    expect(out).toMatch(/raft\.ts:1.*Unexpected/);
    expect(out + err).not.toMatch(/^\s+at /m);
    const results = readResults(cwd);
    expect(results.submissions.map(({ name, points }) => [name, points])).toEqual([
      ['ann', 0],
      ['bob', 0],
      ['éva 😀', 0],
    ]);
    const folder = join(cwd, '.lockstep/grade');
    const times = JSON.parse(readFileSync(join(folder, 'times.json'), 'utf8')) as unknown;
    expect(timesSchema.safeParse(times).success).toBe(true);

    const report = readFileSync(join(folder, 'report.html'), 'utf8');
    expect(report).not.toMatch(/(src|href)="(https?:)?\/\//);
    const links = [...report.matchAll(/href="([^"#]+)"/g)].map(([, link = '']) => decodeURI(link));
    expect(links.length).toBeGreaterThan(0);
    for (const link of links) expect(existsSync(join(folder, link)), link).toBe(true);

    const again = await lockstep([...args, '--fresh', '--jobs', '3', '--json'], { cwd });
    expect(JSON.parse(again.out)).toEqual(results);
    expect(again.out).toBe(readFileSync(join(folder, 'results.json'), 'utf8'));
  });

  test('prints each note once, with the students that it applies to', async () => {
    const bad = 'export default (;';
    const ids = ['ann', 'bob', 'cai', 'dan'];
    const cwd = makeFolder({
      ...Object.fromEntries([...ids, 'eve'].map((id) => [`class/${id}/raft.ts`, bad])),
      'roster.csv': 'id,name\neve,Eve Fox\n',
      'grading.yaml': `${GRADING}roster: { file: roster.csv }\n`,
    });
    const { out } = await lockstep(['grade', 'class', '--config', 'grading.yaml'], { cwd });
    expect(out).toMatch(/^eve +Eve Fox +0 of \d+ /m);
    expect(out).toContain('\nann, bob, cai and 1 more: Not on the roster.\n');
  });

  test('ends with status 1 when a score is not as expected, and says which', async () => {
    const cwd = makeFolder({
      'ann/raft.ts': 'nonsense(;',
      'expected.json': JSON.stringify({
        version: 'lockstep-expected/1',
        submissions: { ann: { raft: { points: 'all' } } },
      }),
    });
    const { status, err } = await lockstep(['grade', 'ann', '--expect', 'expected.json'], { cwd });
    expect(err).toContain('These scores differ from the expected ones:');
    expect(err).toMatch(/ann +raft +all points +0 of \d+ points/);
    expect(status).toBe(1);
  });

  test('writes the results so far when interrupted', async () => {
    const cwd = makeFolder({
      'class/ann/raft.ts': 'nonsense(;',
      'class/bob/raft.ts': idleRaft('for (;;) { }'),
    });
    let isInterrupted = false;
    const { status } = await lockstep(['grade', 'class', '--seeds', '1'], {
      cwd,
      onOutput: (text, interrupt) => {
        if (isInterrupted || !text.includes('ann: 0')) return;
        isInterrupted = true;
        interrupt();
      },
    });
    expect(status).toBe(130);
    expect(readResults(cwd).submissions.map(({ status: of }) => of)).toEqual(['graded', 'not-graded']);
  });
});
