import { beforeEach, expect, test, vi } from 'vitest';
import { exportResults } from '../src/index.ts';
import { groupHeld } from '../src/settle/held.ts';
import {
  failsTwo,
  grade,
  LATE,
  ofBo,
  overrides,
  PUNCTUAL,
  runAs,
  set,
  toy,
  underPenalty,
  useNewClass,
} from './held-class.ts';

const [BEFORE, AFTER] = ['2026-10-01T12:00:00Z', '2026-10-02T12:00:00Z'];

useNewClass();

beforeEach(() => {
  toy.handIn('class/bo');
  underPenalty(`bo,${PUNCTUAL}`);
  runAs({ script: failsTwo });
  vi.setSystemTime(BEFORE);
});

test('points from before the deadline are in no export until the class is graded again', async () => {
  const exported = ({ results }: Awaited<ReturnType<typeof grade>>) =>
    /^bo,.*/m.exec(String(exportResults('csv', { results, env: {} }).content))?.[0].split(',');
  const early = await grade();
  vi.setSystemTime(AFTER);
  expect(ofBo(early)).toEqual(['not-due']);
  expect(exported(early)).not.toContain('10');
  expect(exported(await grade())).toContain('10');
});

test('the teacher is told to grade again, and is offered no line that accepts the work so far', async () => {
  const [group, ...others] = groupHeld((await grade()).results.submissions);
  expect([group?.advice, group?.accept, others]).toEqual([
    'Download the submissions again after the deadline, and grade them.',
    undefined,
    [],
  ]);
});

test("the deadline is shown in the class's time zone", async () => {
  set({ late: { ...LATE, zone: 'America/New_York' } });
  const [group] = groupHeld((await grade()).results.submissions);
  expect(group?.text).toBe('The deadline is 2026-10-01 23:59:00 America/New_York.');
});

test('full points are settled before the deadline', async () => {
  runAs({});
  expect(ofBo(await grade())).toBe(15);
});

test("after the class's deadline, only a student whose extension is running is held", async () => {
  underPenalty(`bo,${PUNCTUAL},3`);
  vi.setSystemTime(AFTER);
  const graded = await grade();
  expect(graded.results.submissions.map(({ status }) => status)).toEqual(['graded', 'not-graded']);
  expect(ofBo(graded)).toEqual(['not-due']);
});

test('a deadline that passes during the grading settles nothing', async () => {
  runAs({
    script: (run) => {
      vi.setSystemTime(AFTER);
      return failsTwo(run);
    },
  });
  expect(ofBo(await grade())).toEqual(['not-due']);
});

test.each(['total', 'toy'])('an override of %s settles the work so far', async (target) => {
  overrides(`bo,${target},12,he is done`);
  expect(ofBo(await grade())).toBe(12);
});

test('a submission that is graded by itself gets its score before the deadline', async () => {
  expect(ofBo(await grade({ paths: ['class/bo'] }))).toBe(10);
});

test("a correction in a class's results is held like the others", async () => {
  await grade();
  expect(ofBo(await grade({ paths: ['class/bo'] }))).toEqual(['not-due']);
});
