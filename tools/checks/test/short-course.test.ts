import { engine } from '@lockstep/runs';
import { diffOf } from '@lockstep/handouts/worked-solution';
import { readStops } from '@lockstep/site';
import { discoverLabs, REPO_ROOT } from '@lockstep/test-harness/runner';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findLab } from '../../cli/src/labs/choose.ts';
import { lockstep, makeFolder } from '../../cli/test/run-cli.ts';
import { changedBy } from '../../site/src/functions.ts';
import { checkPasses, checkPrevious } from '../src/solutions/check.ts';
import { readLessons } from '../src/solutions/lessons.ts';
import { Trials } from '../src/solutions/trials.ts';

const labs = await discoverLabs();
const stops = readStops(join(REPO_ROOT, 'docs/short-course.md'));

test('the short course visits six systems, at the same places in both languages', () => {
  expect(new Set(stops.map(({ lab }) => lab)).size).toBe(6);
  expect(readStops(join(REPO_ROOT, 'docs/zh-CN/short-course.md'))).toMatchObject(
    stops.map(({ lab, step, path, name }) => ({ lab, step, path, name })),
  );
});

test('the run that opens the stop of shardkv shows its failure', { tags: 'ci' }, async () => {
  const command = /`npx lockstep (test [^`]*)`/.exec(
    stops.find(({ lab }) => lab === 'shardkv')?.text ?? '',
  )?.[1];
  const cwd = makeFolder();
  symlinkSync(join(REPO_ROOT, 'labs'), join(cwd, 'labs'));
  const { out } = await lockstep(command?.split(' ') ?? [], { cwd });
  expect(out).toMatch(/was executed again after shard \d+ reached group/);
});

test(
  "the run that opens the stop of raft shows its failure, but not the paper's rule",
  { tags: 'ci' },
  async () => {
    const cwd = makeFolder();
    const begun = await lockstep('new raft short/raft --step 5b'.split(' '), { cwd });
    expect(begun.out).not.toContain('--patch');
    const { out } = await lockstep('test raft --impl short/raft --step 5b'.split(' '), { cwd });
    expect(out).toMatch(/became leader of term \d+ without the entry/);
    expect(out).not.toMatch(/The rule|last\s+term/);
  },
);

// Another test compares the course page's sample with the command's output.
test.each(['docs', 'docs/zh-CN'])(
  'the last stop in %s quotes the figures of `compare kv dynamo`',
  (folder) => {
    const sample = readFileSync(join(REPO_ROOT, folder, 'course.md'), 'utf8').replace(/ +/g, ' ');
    const { text = '' } = readStops(join(REPO_ROOT, folder, 'short-course.md')).at(-1) ?? {};
    const rows = (text.match(/^\| [^|].*/gm) ?? []).map((row) => row.replace(/[| ]+/g, ' ').trim());
    expect(rows).toHaveLength(4);
    for (const row of rows) expect(sample).toContain(`${row}\n`);
  },
);

describe.each(stops)('the stop at step $step of $lab', ({ lab: id, step, text, path, name }) => {
  const lab = findLab(labs, id);
  const lesson = readLessons(lab).lessons.find((one) => one.id === step && one.kind === 'required');
  if (lesson === undefined) throw new Error(`${id} has no required step ${step}`);

  test('changes at most two files', () => {
    const diff = diffOf(lesson.before, lesson.after);
    expect(diff.match(/^\+\+\+ /gm)?.length).toBeLessThanOrEqual(2);
  });

  test('opens at a function that our step changes, and names only code that is given', () => {
    expect(changedBy(lesson)).toContainEqual({ path, name, nth: 0 });
    const given = Object.entries(lesson.before).flat().join('\n');
    const names = text.split('`').filter((code, i) => i % 2 === 1 && !code.startsWith('npx '));
    expect(names.filter((code) => !given.includes(code))).toEqual([]);
  });

  test('begins with a lesson or a run to watch', () => {
    const [first] = text.trim().split('\n\n');
    expect(first).toMatch(/^\*\*First, watch\*\*[^]*(site\.md#lessons|`npx lockstep )/);
  });

  test('fails as given, and passes with our step', { tags: 'ci' }, async () => {
    const trials = new Trials(engine, labs, lab);
    onTestFinished(() => trials.close());
    const claims = [await checkPrevious(trials, lesson), await checkPasses(trials, lesson, lesson.tests, 1)];
    expect(claims.flat().filter(({ holds }) => !holds)).toEqual([]);
  });
});
