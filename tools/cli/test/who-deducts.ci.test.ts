/* A teacher says in mid-term who deducts for lateness. Ann's work earns 10 points, and is six hours late. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { textsInZip } from '../../grader/test/helpers.ts';
import { cli, term } from './teacher/quick-courses.ts';

term.useTerm();

const SETTINGS = term.TERM.replace(/termLateHours.*\n/, '');
const GRADE = 'grade class --config grading.yaml --jobs 1 --assignment lab3a';
const EXPORT = 'results export canvas --from results/lab3a --roster roster.csv';

function deductBy(who: string, settings = SETTINGS): void {
  cli.writeFiles(term.cwd, { 'grading.yaml': settings.replace('maxPenalty: 50', `$&, deductedBy: ${who}`) });
}

async function succeed(line: string): Promise<{ out: string; err: string }> {
  const { status, out, err } = await term.run(line);
  expect(status, err).toBe(0);
  return { out, err };
}

beforeEach(() => cli.writeFiles(term.cwd, { 'grading.yaml': SETTINGS }));

test('the line can be added and changed without a new course or a confirmation', async () => {
  await succeed('course course --config grading.yaml');
  await succeed(GRADE);
  const { out, err } = await succeed(EXPORT);
  expect(out).toMatch(/Points Possible.*\nBob,bob,S,7\s*$/);
  expect(err).toMatch(/again: Ann [^]*"deductedBy: lockstep"/);

  deductBy('lockstep');
  expect((await succeed(EXPORT)).out).toContain('Ann,ann,S,8.8');

  for (const [who, points] of [
    ['platform', 10],
    ['lockstep', 8.8],
  ] as const) {
    deductBy(who);
    expect((await term.run(EXPORT)).err).toMatch(new RegExp(`deductedBy: \\w+ → ${who}[^]*Grade the class`));
    await succeed(GRADE);
    expect((await succeed(EXPORT)).out).toContain(`Ann,ann,S,${points}`);
  }
});

test('if the platform deducts, work needs no time, and its page says that the penalty is still to come', async () => {
  deductBy('platform');
  cli.writeFiles(term.cwd, { 'a.csv': 'id,handed in\n' });
  await succeed(GRADE);
  expect(term.rowsOf('lab3a')?.[0]).toMatchObject({ name: 'ann', status: 'graded', points: 10 });
  await succeed('results export pages --from results/lab3a --student ann --to pages.zip');
  expect(textsInZip(readFileSync(join(term.cwd, 'pages.zip'))).join()).toContain('before any late penalty');
});

test("the platform can't deduct if students have free late hours for the term", async () => {
  deductBy('platform', term.TERM);
  expect(await term.run(GRADE)).toMatchObject({ status: 2, err: expect.stringContaining('free late days') });
});
